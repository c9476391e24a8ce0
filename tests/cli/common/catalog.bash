# shellcheck shell=bash
# catalog [COLUMNS]: a filter that puts {NAME: VALUES} in place of the sentences of tests/cases/report/catalog.txt.
# Text for the terminal is wrapped, so give its width.
catalog() { python3 "${BASH_SOURCE[0]%/*}/catalog.py" "$@"; }

# messages: a filter that puts [NAME VALUES] in place of the messages of tests/cases/drills/messages.sed.
messages() { sed 's/^/| /' | sed -E -f "${BASH_SOURCE[0]%/*}/../../cases/drills/messages.sed" | sed 's/^| //'; }
