#!/usr/bin/env bash
# apply.sh SIZE, such as 100mb: replaces the index rejoin-capacity with one that has so much data in its primaries
set -euo pipefail
[[ $1 =~ ^[1-9][0-9]*mb$ ]] || { echo "expected a size such as 100mb, got '$1'" >&2; exit 2; }
request() { curl -fsS -X "$1" "localhost:9201/rejoin-capacity$2" -H 'Content-Type: application/json' "${@:3}"; }

request DELETE '?ignore_unavailable=true' > /dev/null
request PUT '?wait_for_active_shards=all' -d '{"mappings": {"enabled": false}, "settings":
    {"number_of_shards": 6, "number_of_replicas": 1, "unassigned.node_left.delayed_timeout": 0}}' > /dev/null
for _ in $(seq "${1%mb}"); do # 100 documents of 10 kB each
    head -c 750000 /dev/urandom | base64 -w 10000 | awk '{ print "{\"index\": {}}\n{\"text\": \"" $0 "\"}" }' |
        request POST '/_bulk?filter_path=errors' --data-binary @- | grep '"errors":false' > /dev/null ||
        { echo 'could not index the documents' >&2; exit 1; }
done
request POST /_flush > /dev/null
request POST /_refresh > /dev/null
