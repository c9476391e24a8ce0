#!/usr/bin/env python3
"""shown.py FILE: what a reader sees first, as text: of a page its header and what happened, of a
workbook the names of its sheets and the first one."""
import re
import sys
from html import unescape


def page(path):
    with open(path, encoding="utf-8") as file:
        html = file.read()
    first = re.search(r"<header>.*?</header>", html, re.S)[0]
    first += "".join(re.findall(r'<section id="events".*?</section>', html, re.S))
    first = re.sub(r"<details.*?</details>|<svg.*?</svg>", "", first, flags=re.S)
    first = re.sub(r"</(?:p|h\d|li|tr|summary|caption)>", "\n", first)
    first = re.sub(r"</t[dh]>", " | ", first)
    for line in unescape(re.sub(r"<[^>]*>", "", first)).splitlines():
        if line.strip(" |"):
            print(" ".join(line.split()).strip(" |"))


def workbook(path):
    import openpyxl  # only the tests' Python has it

    book = openpyxl.load_workbook(path, read_only=True)
    print("sheets:", ", ".join(s.title for s in book if s.sheet_state == "visible"))
    for row in book.worksheets[0].iter_rows():
        cells = [c for c in row if c.value is not None]
        if cells:
            print(" | ".join(str(c.value) for c in cells if c.data_type != "f"))


(workbook if sys.argv[1].endswith(".xlsx") else page)(sys.argv[1])
