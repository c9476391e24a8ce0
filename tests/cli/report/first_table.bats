#!/usr/bin/env bats
# What summary, page and workbook begin with: the table of the set-ups, the headline, and the time that it names.
load report_common.bash

setup_file() {
    cd "$BATS_TEST_DIRNAME/../../.." || exit 1
    drill drills.sqlite --studies 2 --trials 10 --warmup 0
}

setup() {
    cd "$BATS_TEST_DIRNAME/../../.." || exit 1
    tmp=$BATS_TEST_TMPDIR
}

# reports DB [OPTION...]: writes $tmp/a.txt, a.html and a.xlsx
reports() {
    rejoin summary "$@" > "$tmp/a.txt"
    rejoin page "$@" -q -o "$tmp/a.html"
    rejoin workbook "$@" -q -o "$tmp/a.xlsx"
    cat "$tmp/a.txt"
}

# check: runs the Python on standard input, with the names of first_table.py
check() {
    { echo "from first_table import *"; cat; } | PYTHONPATH=tests/cli/report python -B -W ignore - "$tmp/a"
}

@test "several drills give one row for each size, the same in summary, page and workbook" {
    reports "$BATS_FILE_TMPDIR/drills.sqlite"
    python -W ignore tests/cli/report/workbook.py "$BATS_FILE_TMPDIR/drills.sqlite" "$tmp/a.xlsx"
    check << 'END'
assert [row[:3] for row in sheet_rows] == [["3 master-eligible", 1, 20], ["4 master-eligible", 1, 20], ["5 master-eligible", 2, 20]], sheet_rows
for sheet_row, page_row, text_row in zip(sheet_rows, page_rows, text_rows, strict=True):
    assert figures(sheet_row) == figures(page_row), (sheet_row, page_row)
    assert len(figures(text_row)) >= 4 and set(figures(text_row)) <= set(figures(page_row)), (text_row, page_row)
assert text.startswith(headline[:40]) and page_headline == headline, (headline, page_headline)
assert not headline.startswith("In 60 trials") and "In 60 trials, at most" in text, headline
assert len(book["Summary"]._charts) == 2
END
}

@test "three trials of each give every sheet and a full table, and say how little that is" {
    rejoin workbook "$BATS_FILE_TMPDIR/drills.sqlite" -q -o "$tmp/many.xlsx"
    reports tests/cases/recorded/demo.sqlite
    check << 'END'
many = openpyxl.load_workbook(sys.argv[1][:-1] + "many.xlsx")
assert visible(book) == visible(many) and len(visible(book)) <= 10, visible(book)
assert sheet_heads.count("median") == 2 and sheet_heads.count("worst") == 2 and "p95" not in sheet_heads, sheet_heads
assert len(sheet_rows) == 3 and all(len(figures(row)) >= 4 for row in sheet_rows), sheet_rows
assert all(book[name]._charts for name in ("Summary", "Distributions", "Breakdown", "Timeline"))
assert "a p95 needs 20" in " ".join(text.split()).lower()
END
}

@test "a sweep has the same table, with a row for each value" {
    python tests/cli/common/make-drill.py "$tmp/sweep.sqlite" --sizes 3 --heap 256m,1g --trials 8
    reports "$tmp/sweep.sqlite"
    check << 'END'
assert [row[0] for row in sheet_rows] == [row[0] for row in page_rows] == ["heap 256m", "heap 1g"], sheet_rows
assert sheet_rows[0].count("baseline") == 2 and "baseline" not in sheet_rows[1], sheet_rows
END
}

@test "one set-up, and any drill that failed, begin with the verdict" {
    python tests/cli/common/make-drill.py "$tmp/one.sqlite" --sizes 3 --trials 6
    reports "$tmp/one.sqlite"
    check << 'END'
assert headline.startswith("In 6 trials, at most") and not sheet_rows and not page_rows, headline
assert "Differences" not in book.sheetnames
END
    python tests/cli/common/make-drill.py "$tmp/failed.sqlite" --sizes 3,5 --trials 6 --censored 1
    reports "$tmp/failed.sqlite"
    check << 'END'
assert headline == page_headline == text.split("\n")[0] == "2 of 12 trials did not recover", headline
assert [row[sheet_heads.index("not recovered")] for row in sheet_rows] == [1, 1], sheet_rows
END
}

@test "the headline has the table's figure, and an error that reaches both ends of it" {
    python tests/cli/common/make-drill.py "$tmp/one.sqlite" --sizes 3 --trials 1 --warmup 0
    sqlite3 "$tmp/one.sqlite" "UPDATE metric SET lo_us = 1215000, hi_us = 1261000 WHERE metric = 'lasting'"
    python3 tests/seal/reseal.py "$tmp/one.sqlite"
    reports "$tmp/one.sqlite"
    grep -Fx 'In 1 trial, at most 1.24 s without a lasting master (± 0.03 s)' "$tmp/a.txt"
    grep -F ' 1.238 ' "$tmp/a.txt"
    grep -F 'at most <span class="nb">1.24 s</span> without' "$tmp/a.html"
}

@test "a changed recording begins with a warning, and has not passed" {
    cp tests/cases/recorded/demo.sqlite "$tmp/changed.sqlite"
    reports "$tmp/changed.sqlite"
    grep -F '* Passed: ' "$tmp/a.txt"
    sqlite3 "$tmp/changed.sqlite" "UPDATE study SET approver = 'somebody else'"
    reports "$tmp/changed.sqlite"
    check << 'END'
first = book["Summary"]["A1"].value
assert first.startswith("!") and " ".join(text.split()).startswith(" ".join(first.split())), first
assert first[3:] in plain(page[:page.index("<h1")])
said = [cell.value for cell in book["Summary"]["A"]]
assert "Not verified" in said and "Passed" not in said and "Passed" not in text and ">Passed<" not in page, said
END
}

@test "timeline and phases end when the cluster works again, as the headline does" {
    xz -dc data/studies/failures/recordings/machine-publish.sqlite.xz > "$tmp/machine.sqlite"
    rejoin page "$tmp/machine.sqlite" --trial 3 -q -o "$tmp/a.html"
    rejoin workbook "$tmp/machine.sqlite" --trial 3 -q -o "$tmp/a.xlsx"
    grep -qF '>55.1 s until the cluster worked again</text>' "$tmp/a.html"
    grep -qF '>38.8 s without a lasting master</text>' "$tmp/a.html"
    grep -qF 'From the fault until the cluster works again' "$tmp/a.html"
    unzip -p "$tmp/a.xlsx" 'xl/charts/chart*.xml' | grep -qF '55.1 s until the cluster worked again'
}

@test "no visible phase has the name of another time, and programs still find the old names" {
    reports "$BATS_FILE_TMPDIR/drills.sqlite"
    check << 'END'
def heads(name):
    return [str(head).replace("\u00a0", " ") for row in book[name].iter_rows(values_only=True) if row[0] == "set-up" for head in row]
taken = {"agreement [s]", "rejoin [s]", "redundancy [s]"}
assert "boot [s]" in heads("Breakdown") and not taken & set(heads("Breakdown")), heads("Breakdown")
assert taken | {"election [s]", "group"} <= set(heads("Phases"))
assert {"trials", "median [s]", "worst [s]", "recovered", "group"} <= set(heads("Summary"))
for name in ("Compare", "Phases", "Elections", "Lasting master", "Rejoin", "Chart data"):
    assert book[name].sheet_state == "hidden", name
END
}

# bats test_tags=slow
@test "the formulas over several drills give the values written beside them" {
    command -v soffice || skip "LibreOffice is missing"
    rejoin workbook "$BATS_FILE_TMPDIR/drills.sqlite" -q -o "$tmp/a.xlsx"
    unzip -p "$tmp/a.xlsx" xl/worksheets/sheet1.xml | grep -qF 't_compared=3'
    python tests/cli/report/recalculate.py "$tmp/a.xlsx" "$tmp"
}
