"""phases.py WORKBOOK: no phase on the sheet Breakdown is negative. Prints boot and admission of each set-up."""
import sys

import openpyxl

rows = openpyxl.load_workbook(sys.argv[1], data_only=True)["Breakdown"].iter_rows(values_only=True)
head = next(row for row in rows if any(str(cell).startswith("admission") for cell in row))
names = [str(cell).split()[0] for cell in head]
n_set_ups = 0
for row in rows:
    seconds = [(name, cell) for name, cell in zip(names, row) if isinstance(cell, (int, float))]
    if not seconds:
        break
    assert all(cell >= 0 for _, cell in seconds), seconds
    print(f"{dict(seconds)['boot']:.3f} {dict(seconds)['admission']:.3f}")
    n_set_ups += 1
assert n_set_ups
