"""usage: fill_index.py INDEX_URL MB

Adds about so many megabytes of random text to an index. Every run writes the same documents with the same ids.
"""
import base64
import json
import random
import sys
import urllib.request


def post(url, body=b""):
    request = urllib.request.Request(url, body, {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=300) as response:
        return json.load(response)


def document(number):
    """Returns the lines of a bulk request for 10 kB."""
    text = base64.b64encode(random.Random(number).randbytes(7500))
    return b'{"index": {"_id": "%d"}}\n{"text": "%s"}\n' % (number, text)


def main(url, size_mb):
    for mb in range(size_mb):
        response = post(f"{url}/_bulk", b"".join(document(100 * mb + i) for i in range(100)))
        errors = [item["index"]["error"] for item in response["items"] if "error" in item["index"]]
        assert not errors, errors[0]
        # Flush after each tenth, or the translog would fill a small disk.
        if (mb + 1) * 10 // size_mb > mb * 10 // size_mb:
            post(f"{url}/_flush")


main(sys.argv[1], int(sys.argv[2]))
