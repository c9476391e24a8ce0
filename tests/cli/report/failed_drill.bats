#!/usr/bin/env bats
# The reports of a failed drill lead to its cause: the sheets Failures and Timeline, and the next step.
# bats file_tags=thorough
load report_common.bash

setup() { cd "$BATS_TEST_TMPDIR" || exit 1; }

# check: runs the Python on standard input, with the names of variants.py and these
check() {
    cat - /dev/fd/4 4<&0 << 'END' | PYTHONPATH=$BATS_TEST_DIRNAME python -B -W ignore -
from variants import *

def took(trial, metric, seconds):
    return f"UPDATE metric SET lo_us = {seconds}e6, hi_us = {seconds}e6 + 2000 WHERE trial_id = {trial} AND metric = '{metric}';"

def workbook(*words):
    rejoin("workbook", "-q", *words, "-o", "book.xlsx")
    return openpyxl.load_workbook("book.xlsx", data_only=True)

def timeline_trial(book):
    return int(book["Timeline"]["A1"].value.split()[3].rstrip(","))

def failures(book):
    heads, *rows = [row for row in book["Failures"].values if row[1] is not None]
    print(heads, *rows, sep="\n")
    return {row[1]: dict(zip((str(head).replace("\u00a0[s]", "") for head in heads), row)) for row in rows}
END
}

@test "after a missed objective, Failures has the times, and the timeline is that of the slowest trial" {
    check << 'END'
file = drill(options=["--trials", "7"], sql=took(2, "lasting", 12) + took(5, "lasting", 41) + took(6, "lasting", 20))
book = workbook(file)
rows = failures(book)
assert {trial: round(row["stable master"]) for trial, row in rows.items()} == {2: 12, 5: 41, 6: 20}
assert "took 41.0 s, but the objective is 10 s" in rows[5]["problem"] and rows[5]["rejoin"] > 0
assert timeline_trial(book) == 5 and "timeline of trial 5" in " ".join(first_sheet(file))
assert timeline_trial(workbook(file, "--trial", "3")) == 3
rejoin("page", "-q", file, "-o", "page.html")
assert "Trial 5 is the worst failed trial" in pathlib.Path("page.html").read_text()
END
}

@test "a node that did not come back is worse than a slow failover, also in a later drill" {
    check << 'END'
book = workbook(drill(sql=took(1, "lasting", 41)), drill(options=["--censored", "1"]))
worst = failures(book)[timeline_trial(book)]
assert worst["outcome"] == "no rejoin" and worst["rejoin"].startswith("≥ ")
assert book["Timeline"]._charts[0].y_axis.scaling.max > 10  # The chart shows the wait, and not only the election.
END
}

@test "only a requirement that was missed leads to the trials beyond its limit" {
    check << 'END'
def requiring(text):
    sql = f"UPDATE study SET plan_json = json_set(plan_json, '$.study.require', json_array('{text}'));"
    sql += took(2, "rejoin", 70) + took(3, "rejoin", 90)
    return workbook(drill(sql=sql))

book = requiring("rejoin.max<60s")
assert list(failures(book)) == [2, 3] and timeline_trial(book) == 3
for text in "rejoin.min<60s", "n>=20":
    assert "Failures" not in requiring(text)
END
}

@test "a trial that was aborted or could not begin leaves the timeline to a typical trial" {
    check << 'END'
book = workbook(drill(options=["--failed", "1", "--aborted", "1"]))
assert len(failures(book)) == 2 and timeline_trial(book) not in failures(book)
END
}

@test "the next step and the timeline lead to the same trial, even if it is a warm-up" {
    check << 'END'
file = drill(options=["--censored", "1"], sql="UPDATE trial SET warmup = 1 WHERE outcome = 'no_rejoin';")
book = workbook(file)
trial = timeline_trial(book)
assert f"why trial {trial} did not recover. Start with the Failures sheet." in " ".join(first_sheet(file))
assert trial in failures(book)
END
}
