#!/usr/bin/env python3
"""needs.py DIR: holds what help and docs say about the trials that a figure needs against outputs.

The last set-up in DIR/md and DIR/csv has one trial, so it tells for each figure how many are needed.
"""
import csv
import re
import sys

HERE = sys.argv[1]


def read(path):
    with open(path, encoding="utf-8", newline="") as file:
        return file.read()


def stated(text, figure):
    """The first number after the name of the figure: 6 in 'p25 and p75 need 6'."""
    words = re.findall(r"\w+", text)
    return next(int(word) for word in words[words.index(figure):] if word.isdigit())


def cells(line):
    return [cell.strip() for cell in line.strip("| \n").split("|")]


def rows(text, caption):
    """The lines of the Markdown table after the caption."""
    return [cells(line) for line in text.split(caption)[1].lstrip("\n").split("\n\n")[0].splitlines()]


head, *_, last = rows(read(HERE + "/md"), "All times, in seconds")
in_tables, intervals = {}, {}
for name, cell in zip(head, last):
    name = name.split()[0]
    if cell.startswith("n ≥ "):
        if name == "95%":
            intervals[figure] = int(cell[4:])
        elif name != "±":
            figure = name
            in_tables[figure] = int(cell[4:])
assert len(in_tables) == 8 and len(intervals) == 2, (in_tables, intervals)

one = list(csv.DictReader(read(HERE + "/csv").splitlines()))[-1]
in_csv = {figure: int(one[{"median": "p50"}.get(figure, figure) + "_needs"] or 1) for figure in in_tables}

tables, data = re.split(r"\bCSV\s+and\s+JSON\b", read(HERE + "/help").split("Options:")[0])
for figure, needs in in_tables.items():
    assert stated(tables, figure) == needs, (figure, needs, tables)
    if in_csv[figure] != needs:
        assert stated(data, figure) == in_csv[figure], (figure, in_csv[figure], data)

page = rows(read("docs/report-details.md"), "## Trials needed for each figure")
said = {figure: row for row in page for figure in re.split(", ", row[0])}
said["mean"], said["sd"] = [said["mean"], said["standard deviation"]]
for figure, needs in in_tables.items():
    assert int(said[figure][1]) == needs, (figure, needs, said[figure])
for figure, needs in intervals.items():
    assert int(said[figure][2]) == needs, (figure, needs, said[figure])

data_page = read("report/README.md").split("too few trials. Then its")[1]
for figure, needs in in_csv.items():
    if needs > 1:
        assert stated(data_page, figure) == needs, (figure, needs)

# Prometheus gets the median and p95 as the tables do.
for figure in ("median", "p95"):
    assert stated(read(HERE + "/help-metrics"), figure) == in_tables[figure], figure
    samples = [line for line in read(HERE + "/metrics").splitlines() if f'figure="{figure}"' in line]
    assert len(samples) == 3 and all('master_eligible="3"' in sample for sample in samples), samples
    value, lower, upper = (float(sample.split()[-1]) for sample in samples)
    assert lower < value < upper, samples
