#!/usr/bin/env python3
"""catalog.py [COLUMNS]: copies standard input, with a name in place of each sentence of tests/cases/report/catalog.txt.

"All 20 trials recovered" becomes "{all_recovered: 20}". If the text was wrapped to COLUMNS, a paragraph that has such a
sentence is put on one line, so that the output does not depend on the sentence's length.
"""
import os
import re
import sys

CATALOG = os.path.join(os.path.dirname(__file__), "../../cases/report/catalog.txt")
VALUES = {"%d": r"(\d(?:[\d.,]*\d)?)", "%s": r"(\S+?(?: \S+?){0,5}?)"}


def read_catalog():
    with open(CATALOG, encoding="utf-8") as file:
        rows = [line.rstrip("\n").split(None, 1) for line in file if line[0] not in "#\n"]
    return {name: "".join(VALUES.get(part, re.escape(part)) for part in re.split("(%d|%s)", words))
            for name, words in rows}


def continues(before, line, columns):
    """A wrapped line is aligned with the text above it, and its first word did not fit there."""
    indent = len(re.match(r"(.*  )?([*!] )?", before)[0])
    word = re.match(rf" {{{indent}}}(\S+)", line)
    return word and 0 < len(before) <= columns < len(before) + 1 + len(word[1])


def paragraphs(text, columns):
    found = []
    for line in text.split("\n"):
        if found and continues(found[-1][-1], line, columns):
            found[-1].append(line)
        else:
            found.append([line])
    return found


def with_names(lines, catalog):
    text = words = " ".join([lines[0], *map(str.lstrip, lines[1:])])
    for name, pattern in catalog.items():
        text = pattern.sub(lambda m: "{%s: %s}" % (name, ", ".join(m.groups())) if m.groups() else "{%s}" % name, text)
    return "\n".join(lines) if text == words else text


def main():
    catalog = {name: re.compile(pattern) for name, pattern in read_catalog().items()}
    columns = int(sys.argv[1]) if sys.argv[1:] else 0
    sys.stdout.write("\n".join(with_names(lines, catalog) for lines in paragraphs(sys.stdin.read(), columns)))


main()
