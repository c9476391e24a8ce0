#!/usr/bin/env bats
# Reports on a drill that puts an existing cluster into variants or sizes. variants.bats compares separate drills.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
load report_common.bash
load ../common/sim_common.bash

setup() { cd "$BATS_TEST_TMPDIR" || exit 1; }
teardown() { [ -z "${sim:-}" ] || sim_end; }

# check: runs the Python on standard input, with the names of variants.py and studies.py
check() {
    { echo "import re; from variants import *; from studies import *"; cat; } | PYTHONPATH=$BATS_TEST_DIRNAME python -B -W ignore -
}

@test "a variant is called by its name, and the first one is the baseline of each fault" {
    check << 'END'
file = study(faults="stop,kill", sql=late("slow", 5))
summary = Summary(file)
assert summary.labels == ["stop, slow", "stop, keep-alives", "kill, slow", "kill, keep-alives"]
assert [row["baseline"] for row in summary.rows] == [row["factors"] | {"variant": "slow"} for row in summary.rows]
assert 'shorter with "keep-alives" than with "slow"' in summary.headline
assert "differ in" not in summary.findings and "look alike" not in summary.findings
assert re.search(r"\(--by variant\).* stable master \(stop\) slow ", text_of("compare", file))
assert len(json.loads(rejoin("summary", file, "--format", "json"))["studies"][0]["clusters"]) == 1
for report in reports(file):
    assert "(as found)" not in report and "variant slow" not in report
END
}

@test "a setting's variants are called by their values, and several settings make one variant" {
    check << 'END'
summary = Summary(study(RATES, by_hook=False, sql=late("40mb", 5)))
assert summary.labels == ["40mb", "200mb"]
assert f"shorter with {RATE} 200mb than with 40mb." in summary.headline

variants = {f"a {a}, b {b}": {"x.a": a, "x.b": b} for a in "21" for b in "43"}
file = study(variants, by_hook=False)
summary = Summary(file)
assert summary.labels == list(variants)
assert {row["baseline"]["variant"] for row in summary.rows} == {"a 2, b 4"}
assert "variant x.a x.b a 2, b 4 2 4 a 2, b 3 2 3" in text_of("summary", file)
assert re.findall(r"(a ., b .) [\d.]+ baseline", text_of("compare", file, "--by", "x.a")) == 3 * ["a 2, b 4", "a 2, b 3"]
END
}

@test "a variant that misses the RTO has its own verdict" {
    check << 'END'
file = study(sql=late("slow", 50))
summary = Summary(file)
assert [row["verdict"] for row in summary.rows] == ["objective_missed", "passed"]
assert summary.headline.startswith('"keep-alives" met the RTO')
assert 'Next, apply a variant that passed: "keep-alives".' in text_of("summary", file)
assert "Next, look at the timeline" in text_of("summary", study(sql=late("slow", 50) + ";" + late("keep-alives", 50)))
END
}

@test "each report lists once how the variants differ, also for repetitions of the study" {
    check << 'END'
file = study(held_bytes=[10**8, 10**9])
assert [report.count("How the variants differ") for report in reports(file)] == [1, 0, 1, 1]
assert f"slow keep-alives {KEEP_IDLE} not set 5 amount of data 100 MB 1.0 GB" in text_of("summary", file)
assert "How the variants differ" not in text_of("summary", file, "--where", "variant=slow")
assert text_of("summary", study(), study()).count("How the variants differ") == 1
END
}

@test "variants that look alike get a warning beside the headline" {
    check << 'END'
warning = ('The variants "a" and "c" look alike in settings, heap and amount of data. '
           "rejoin cannot see JVM options, kernels, disks or networks")
file = study({"a": {}, "b": {"heap": "512 MiB"}, "c": {}}, held_bytes=[10**9, 10**9, 11 * 10**8])
for report in reports(file):
    assert report.count(warning) == 1
assert rejoin("summary", file).split("\n\n")[1].startswith("  ! The variants")
assert any(warning in row for row in first_sheet(file)[:4])
findings = json.loads(rejoin("summary", file, "--format", "json"))["findings"]
assert [finding["severity"] for finding in findings if warning in finding["text"]] == ["caution"]
assert "look alike" not in text_of("summary", file, "--where", "variant=a,b")
assert "look alike" not in text_of("summary", study({"a": {}, "b": {}}, held_bytes=[10**8, 10**9]))
END
}

@test "study.metric chooses the headline, unless --metric or another drill disagrees" {
    check << 'END'
file = study(metric="green")
for report in reports(file):
    assert "the time to full recovery shows no significant difference" in report
assert "redundancy" in Summary(file).rows[1]["differences"]
assert "the rejoin time shows" in lead(file, "--metric", "rejoin")
assert "full recovery" in lead(file, study(metric="redundancy"))
for other in None, "rejoin":
    assert "time without a stable master" in lead(file, study(metric=other))
assert "No trial measured: write gap." in text_of("summary", study(metric="write_gap"))
assert lead(drill(sql="UPDATE study SET plan_json = json_set(plan_json, '$.study.metric', 'rejoin')")).startswith("Longest rejoin")
END
}

@test "a cluster that is not restored fails the study, but no node is said to be down" {
    check << 'END'
file = study(sql=LEFT_OPEN)
assert lead(file) == 'The cluster was not restored, so the variant "keep-alives" may still be in force'
assert f"Next, restore the cluster: rejoin heal {file}" in text_of("summary", file)
assert json.loads(rejoin("summary", file, "--format", "json"))["studies"][0]["verdict"] == "node_left_down"
assert re.search(r"^rejoin_nodes_left_down.* 1$", rejoin("metrics", file), re.MULTILINE)
assert "The cluster was not restored" in text_of("gate", file, check=False)
for words in ["list", file], ["list", file, "--clusters"], ["summary", file, study()]:
    assert "Failed (not restored)" in text_of(*words, check=False)
for report in reports(file):
    assert not re.search("n1 (was|may)|unknown state|not every node|runbook was", report)

file = study(sql=LEFT_OPEN + "UPDATE step SET undone_us = NULL WHERE trial_id = 12;")
assert re.fullmatch(r"n\d was left stopped, and the cluster was not restored, so the variant .* in force", lead(file))
END
}

@test "the findings say who changed the cluster, and how the study left it" {
    check << 'END'
findings = Summary(study(sql=incident("foreign_change", "somebody else set x to 1")
                         + incident("foreign_change", "somebody else set x to 2", trial=3)
                         + incident("not_as_found", "changed since the run began: x from 1 to 2")
                         + incident("undone_by_hand", "ops declared that the cluster may stay as it is")
                         + incident("seal_reopened", "opened by heal"))).findings
assert "Outside the trials, somebody else set x to 1." in findings
assert "Trial 3 does not count, because somebody else set x to 2." in findings
assert "The study did not leave the cluster exactly as it was; changed since the run began: x from 1 to 2." in findings
assert "ops declared that the cluster may stay as it is." in findings
assert "The sealed drill was reopened to heal the cluster." in findings
assert "Measurement incidents" not in findings
END
}

@test "run, verify, the archive and audit.py agree on a study that was drilled and not restored" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set 'factors.variant=[a, b]' --set trials=1 --set warmup=0 \
        --set study.metric=rejoin --set "hooks={apply: 'true', restore: 'false'}"
    echo "$output"
    [ "$status" -eq 5 ]
    rejoin merge -q all.sqlite d.sqlite "$BATS_TEST_DIRNAME/../../released/1.9.0.sqlite"
    rejoin export -q d.sqlite --to views
    [ "$(grep -c ',apply,' views/v_application.csv)" -eq 2 ]
    for name in d all; do
        rejoin archive -q $name.sqlite
        run rejoin verify $name.tar.gz
        echo "$output"
        [ "$status" -eq 0 ]
        [[ $output == *"Failed: the cluster was not restored."* ]]
        [[ $output == *'The variants "a" and "b" look alike'* ]]
        [[ $output == *'is a study, '*'"b" recovered (no objective). The cluster was not restored.'* ]]
        mapfile -t heads < <(sqlite3 $name.sqlite 'SELECT lower(hex(coalesce(last_sign_off, head))) FROM study_seal')
        run python "$BATS_TEST_DIRNAME/../../../report/archive/audit.py" $name.tar.gz "${heads[@]}"
        echo "$output"
        [ "$status" -eq 0 ]
        [[ $output == *"Failed (not restored): the cluster was not restored."* ]]
    done

    rejoin heal d.sqlite --done all
    run rejoin verify d.sqlite
    [ "$status" -eq 0 ]
    [[ $output == *"The slowest rejoin took"* ]]
    [[ $output != *"not restored"* ]]
    [[ $(rejoin summary d.sqlite | tr -s ' \n' ' ') == *"(not restored by rejoin)"* ]]
}

@test "sizes of an existing cluster are reported like local ones" {
    check << 'END'
file = study_of_sizes(sql="UPDATE effective_setting SET value = '1s' WHERE cluster_id = 3;"
                      + incident("vote_moved", "the voting configuration now contains n4 instead of n1", trial=2))
labels = [f"{size} master-eligible" for size in (3, 4, 5)]
summary = Summary(file)
assert summary.labels == labels and summary.headline.startswith("Use 3 master-eligible nodes.")
assert len(json.loads(rejoin("summary", file, "--format", "json"))["studies"][0]["clusters"]) == 3
for report in reports(file):
    assert not re.search("as found|variants differ|The variants|clusters differ|held data|share a machine|seed host|The voting conf", report)
END
}

@test "a zone that one size has put at risk is not said to be at risk still" {
    check << 'END'
risk = incident("zone_at_risk", "the voting configuration now contains n4 instead of n1", trial=2)
assert "instead of n1. That may no longer be true" in text_of("summary", study_of_sizes(sql=risk))
assert "no longer be true" not in text_of("summary", study({"a": {}, "b": {}}, sql=risk))
END
}

@test "if only some masters held data, no difference is claimed in the rejoin time" {
    check << 'END'
slower = """UPDATE metric SET lo_us = lo_us + 50000000, hi_us = hi_us + 50000000
            WHERE metric = 'rejoin' AND trial_id IN (SELECT trial_id FROM trial WHERE cluster_id = 3);"""
dedicated = """UPDATE node SET roles = '["master"]' WHERE cluster_id = 3;"""
warning = "The master held data in 12 of 18 trials, so the time not green and the rejoin time cannot be compared."
claim = re.compile(r"Rejoin: (\d\.\d|[^.:])*(longer|slower|shorter)")
alike, mixed = study_of_sizes(sql=slower), study_of_sizes(sql=slower + dedicated)
assert claim.search(text_of("summary", alike)) and "times as long" in text_of("compare", alike)
assert "times as long" not in text_of("compare", mixed)
for report in *reports(mixed), text_of("summary", mixed, "--metric", "rejoin"):
    assert report.count(warning) == 1 and not claim.search(report)
assert Summary(mixed).rows[2]["differences"]["rejoin"]["shift"] > 40
assert "held data" not in text_of("summary", mixed, "--where", "size=3,4")
local = "UPDATE study SET plan_json = json_set(plan_json, '$.cluster.driver', 'local');"
assert "held data" not in text_of("summary", study_of_sizes(sql=slower + dedicated + local))
END
}

@test "the report on sizes names a shared machine, and lookups that timed out" {
    check << 'END'
shared = "The nodes appear to share a machine."
for options in {"driver": "docker"}, {"host": "es.example"}, {"host": "127.0.0.' || node_id || '"}, {"host": "[::1]"}:
    assert shared in text_of("summary", study_of_sizes(**options))
assert shared not in text_of("summary", study_of_sizes(host="[fd00::' || ordinal || ']"))

file = study_of_sizes("docker", sql=logged(1, "timed out after [5s] resolving host [es04]")
    + logged(2, "timed out after [5s/5000ms] ([discovery.seed_resolver.timeout]=[5s]) resolving host [es05]")
    + logged(3, "failed to resolve host [es04]"))
for report in reports(file):
    assert report.count(shared) == report.count("In 2 trials, the lookup of a seed host such as es04 timed out") == 1
warm_up = logged(1, "timed out after [5s] resolving host [es04]") + "UPDATE trial SET warmup = 1 WHERE trial_id = 1;"
assert "seed host" not in text_of("summary", study_of_sizes("docker", sql=warm_up))
END
}

@test "a spare that is still stopped is a node left down" {
    check << 'END'
file = study_of_sizes(sql=LEFT_OPEN)
assert lead(file) == "The cluster was not restored, so it may still be locked"
assert "Failed (not restored)" in text_of("list", file) and "Failed (not restored)" in verdicts(file)[1]

file = study_of_sizes(sql=LEFT_OPEN + """INSERT INTO step (session_id, node_id, action, role, intent_us)
    SELECT 1, node_id, 'stop', 'ends', 1 FROM node WHERE cluster_id = 3 AND name = 'n5';""")
assert lead(file) == "n5 was left stopped"
assert "Failed (node left down)" in text_of("list", file) and "Failed (node left down)" in verdicts(file)[1]
END
}

@test "a study that a foreign change has stopped is inconclusive until it is resumed" {
    check << 'END'
why = "something else has started the spare n5 again"
stopped = incident("foreign_change", why) + f"""UPDATE study SET finished_utc_us = NULL;
    UPDATE session SET ended_by = 'failed', trials = 6, reason = '{why}';"""
again = """CREATE TEMP TABLE again AS SELECT * FROM session;
    UPDATE again SET session_id = 2, ended_by = 'interrupted', reason = 'interrupted', trials = %s;
    INSERT INTO session SELECT * FROM again;"""
for file in study_of_sizes(sql=stopped), study(sql=stopped), study_of_sizes(sql=stopped + again % "NULL"):
    verdict, audit = verdicts(file)
    assert verdict == "inconclusive" and "Inconclusive: the study stopped" in audit
    assert lead(file) == "The study stopped, because something else changed the cluster"
    assert f"Outside the trials, {why}." in text_of("summary", file)
verdict, audit = verdicts(study_of_sizes(sql=stopped + again % 6))
assert verdict == "not_finished" and "Not finished" in audit
END
}
