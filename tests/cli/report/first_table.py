"""The first table and the headline of three reports, for first_table.bats.

The argument is the path of the reports, without .txt, .html and .xlsx.
"""

import html
import re
import sys

import openpyxl


def visible(workbook):
    return [sheet.title for sheet in workbook if sheet.sheet_state == "visible"]


def figures(row):
    """The times of a row, rounded to two decimals and without their signs."""
    cells = [f"{cell:.2f}" if isinstance(cell, float) else str(cell) for cell in row[1:]]
    return [abs(float(x)) for cell in cells for x in re.findall(r"\d+\.\d\d", cell)]


def plain(markup):
    return html.unescape(re.sub(r"<[^>]*>", "", markup))


def table_of_sheet(rows):
    for at, row in enumerate(rows):
        if row[0] == "set-ups":
            body = []
            for below in rows[at + 1:]:
                if below[row.index("trials")] is None:
                    break
                body.append(below)
            return row, body
    return [], []


def table_of_page(markup):
    body = re.search(r'class="scroll spanned".*?<tbody>(.*?)</tbody>', markup, re.S)
    rows = body[1].split("<tr>")[1:] if body else []
    return [[plain(cell) for cell in re.findall(r"<t[hd][^>]*>(.*?)</t[hd]>", row)] for row in rows]


with open(sys.argv[1] + ".txt", encoding="utf-8") as file:
    text = file.read()
with open(sys.argv[1] + ".html", encoding="utf-8") as file:
    page = file.read()
book = openpyxl.load_workbook(sys.argv[1] + ".xlsx", data_only=True)

headline = " ".join(cell.value for cell in book["Summary"]["A"] if cell.value and cell.font.sz >= 16)
page_headline = plain(re.search(r"<h1.*?</h1>", page, re.S)[0])
sheet_heads, sheet_rows = table_of_sheet([list(row) for row in book["Summary"].iter_rows(values_only=True)])
page_rows = table_of_page(page)
sheet_text = " ".join(cell.value for row in book["Summary"].iter_rows() for cell in row
                      if isinstance(cell.value, str) and not book["Summary"].row_dimensions[cell.row].hidden)
text_rows = [re.split(r"  +", line) for line in text.split("\n") if re.search(r"\d failures? +\d", line)]
