"""documented.py LIST: runs each command of the list, and fails if its output lacks one of the names."""

import csv
import pathlib
import re
import subprocess
import sys
import zipfile

import openpyxl

SIM_LAYOUT = pathlib.Path(__file__).resolve().parents[2] / "fake/sim_layout.py"


def names_of_workbook(path):
    heads = next(openpyxl.load_workbook(path, read_only=True)["Data"].values)
    return [*heads, *re.findall(' name="(.*?)"', zipfile.ZipFile(path).read("xl/workbook.xml").decode())]


def names_of(words):
    server = [sys.executable, SIM_LAYOUT, "layout.json"] if words[0] == "capacity" else []
    # An exit code can be a verdict. A command that fails prints none of the names.
    text = subprocess.run([*server, "rejoin", *words], stdout=subprocess.PIPE, text=True).stdout
    if words[0] == "workbook":
        return names_of_workbook(words[1].replace("sqlite", "xlsx"))
    if "csv" in words:
        return next(csv.reader(text.splitlines()))
    return re.findall(r'"(\w+)":' if "json" in words else r"(?m)^(\w+)\{", text)


with open(sys.argv[1]) as file:
    lines = [line.strip().split("; ") for line in file if not line.startswith("#")]
gone = {command: set(names.split(", ")) - set(names_of(command.split())) for command, names in lines}
assert not any(gone.values()), {command: names for command, names in gone.items() if names}
