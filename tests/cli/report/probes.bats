#!/usr/bin/env bats
# Searches, alerts and checks in the reports and the gate. add_probes.py puts known answers into a synthetic drill.
# bats file_tags=thorough
load report_common.bash

setup_file() {
    cd "$BATS_TEST_DIRNAME/../../.." || exit 1
    drill one.sqlite --sizes 3 --trials 1 --warmup 0
    drill three.sqlite --sizes 3 --trials 3 --warmup 0
    drill faults.sqlite --sizes 3 --faults stop,kill,noop --trials 2 --warmup 0
    drill drills.sqlite --sizes 3 --studies 2 --trials 1 --warmup 0
}

setup() {
    cd "$BATS_TEST_DIRNAME/../../.." || exit 1
    tmp=$BATS_TEST_TMPDIR
    db=$tmp/a.sqlite
}

# given DRILL SCRIPT: $db is that drill, with the probes of the script; $tmp/text is its summary on one line.
given() {
    cp "$BATS_FILE_TMPDIR/$1.sqlite" "$db"
    python -B tests/cli/report/add_probes.py "$db" <<< "$2"
    rejoin summary "$db" | tee /dev/stderr | tr -s ' \n' ' ' > "$tmp/text"
}

says() {
    grep -qF -- "$1" "$tmp/text"
}

never_says() {
    ! grep -qiF -- "$1" "$tmp/text"
}

# gate CODE REQUIREMENT [WORDS [OPTION...]]: that exit code, with the words in the output.
gate() {
    local status=0
    rejoin gate "$db" --require "$2" --format md "${@:4}" > "$tmp/gate" || status=$?
    cat "$tmp/gate"
    [ "$status" -eq "$1" ]
    grep -qF -- "${3:-}" "$tmp/gate"
}

@test "one trial: the first alert comes after, before or with the end of the outage, or during one without an end" {
    given one 'alerted(1, 100); outage(1, 92.4, 92.6)'
    says "The first alert fired 100 s after the fault (7 s after the failover ended). Alert: NodeDown."
    gate 1 'first_alert.max<60s'
    gate 0 'first_alert.max<2m'
    given one 'alerted(1, 25); outage(1, 92.4, 92.6)'
    says "The first alert fired 25 s after the fault (68 s before the failover ended)"
    rejoin summary "$db" --from fault_done | grep -F "The first alert fired 25 s after the fault. "
    given one 'alerted(1, 93); outage(1, 92.4, 92.6)'
    says "93 s after the fault, about when the failover ended."
    given one 'alerted(1, 25); outage(1, 120)'
    says "25 s after the fault, during the outage."
}

@test "no alert is said only of a time in which the monitoring answered, and an old alert does not count" {
    given one 'silent(1); fire(1, "Watchdog", -1)'
    says "! No new alert fired in 180 s."
    says "Watchdog 1 of 1 before it"
    gate 1 'first_alert.max<60s' "no alert was seen in 1 trial"
    gate 6 'first_alert.max<5m' "when the trial finished"

    given one 'probe(1, "alerts", (21, "unknown", "HTTP status 503"), (60, "ok")); metric(1, "first_alert", 20)'
    says "The monitoring system did not respond for 40 of 180 s, so an alert may have been missed. First error: HTTP status 503."
    never_says "no alert fired"
    gate 6 'first_alert.max<60s' "probe data is incomplete"

    given one 'probe(1, "alerts", (-1, "unknown", "HTTP status 401"))'
    says "The monitoring system did not respond for 180 s, so it is unknown whether an alert fired. First error: HTTP status 401."
    gate 6 'first_alert.max<60s'

    given one 'probe(1, "alerts"); incident(1, "alerts_unresolved", "NodeDown still fires")'
    says "Alerts from the previous trial were still firing when the fault was injected"
    never_says "no alert fired"

    given one 'alerted(1, 12); db.execute("UPDATE trial SET outcome = ?", ("disturbed",))'
    says "None of the trials that monitored alerts could be measured"
    gate 1 'first_alert.max<60s' '| undecided | first\_alert.max\<60s | unknown in 1 trial |'
}

@test "a trial that could not tell keeps the others from passing the gate" {
    given three 'alerted(1, 11); alerted(2, 14); probe(3, "alerts", (-1, "unknown"))'
    says "In 2 of 3 trials, the first alert fired"
    says "did not respond for 180 s in 1 of 3 trials"
    gate 6 'first_alert.max<60s' "probe data is incomplete in 1 trial" --junit "$tmp/gate.xml"
    grep -F '<failure type="undecided"' "$tmp/gate.xml"
    gate 1 'first_alert.max<5s'
}

@test "several set-ups: the sentences name those that went unnoticed, and trials without a fault stand apart" {
    given faults '
for trial, fault in db.execute("SELECT trial_id, fault FROM trial JOIN arm USING (arm_id)").fetchall():
    {"stop": lambda: alerted(trial, 12), "kill": lambda: silent(trial), "noop": lambda: probe(trial, "alerts")}[fault]()'
    says "In 2 of 4 trials (kill), no alert fired in 180 s."
    says "In 2 of 4 trials, the first alert fired"
    says "No alert fired in 360 s without a fault."
    gate 0 'first_alert.max<60s' "" --where fault=stop,noop
    gate 1 'first_alert.max<60s'
}

@test "searches are complete, slow, partial or failed" {
    given three 'for t in 1, 2, 3: probe(t, "search", last=398)'
    says "All 1,200 searches were complete; the slowest took 0.31 s."
    gate 0 'partial_searches=0'
    gate 6 'failed_checks=0' "no trial observed a check"
    gate 6 'first_alert.max<60s' "no trial observed alerts"

    given three '
probe(1, "search", (1, "slow"), (4, "partial"), (14, "ok"), last=398)
probe(2, "search", (1, "failed"), (2, "ok"), last=398)
probe(3, "search", last=398)'
    says "Of 1,200 searches, 1 failed, 10 were partial and 3 were slow; the slowest took 0.31 s."
    says "Searches failed or were partial in 2 of 3 trials."
    gate 1 'partial_searches=0'
    gate 0 'partial_searches<=10'
    gate 1 'failed_searches=0'
    gate 1 'slow_searches<3'
}

@test "each check has its sentence and can be required by name" {
    given three '
for t in 1, 2, 3:
    probe(t, "shop", *[(1, "failed", "HTTP status 503"), (13, "ok")] * (t < 3))
    probe(t, "shop2", *[(5, "unknown"), (14, "ok")] * (t == 3))
    once(t, "pipeline", "ok")'
    says "The check 'shop' failed for 12 s in 2 of 3 trials. First error: HTTP status 503."
    says "The check 'shop2' gave no result for 10 of 180 s in 1 of 3 trials."
    says "The check 'pipeline' passed after all 3 trials."
    gate 1 'failed_checks=0'
    gate 1 'failed_checks.shop=0'
    gate 6 'failed_checks.shop2=0' "probe data is incomplete in 1 trial"
    gate 0 'failed_checks.pipeline=0'
    gate 6 'failed_checks.sho=0' "no trial observed the check 'sho'"
    refuses 2 "expected the name of a check" rejoin gate "$db" --require 'failed_checks.=0'

    given one 'probe(1, "a", (-1, "failed"), (0, "ok")); probe(1, "b", (170, "failed")); once(1, "c", "failed", "exit 1")'
    says "The check 'a' failed before the fault."
    says "The check 'b' failed, and was still failing at the end."
    says "The check 'c' failed after the trial. First error: exit 1."
}

@test "many checks share sentences" {
    given one 'for i in range(9): once(1, f"c{i}", "failed" if i < 5 else "ok")'
    says "The check 'c2' failed after the trial. ! 2 more checks failed or gave no result. * 4 other checks never failed."
}

@test "a required probe decides the verdict, the gate and the list" {
    given one 'probe(1, "shop", required=True)'
    says "Passed: 1 trial "
    given one 'probe(1, "shop", (1, "failed"), (13, "ok"), required=True); incident(1, "probe_failed", "check shop failed: exit 1")'
    [[ $(< "$tmp/text") == "The required check 'shop' did not pass in 1 trial "* ]]
    says "Trial 1: check shop failed: exit 1."
    says "Failed: the required check"
    gate 1 'lasting.max<30s' "required probes pass"
    rejoin list "$db" --format csv | grep -F "check shop failed"
}

@test "if only some drills have probes, the sentences say so and the gate does not pass" {
    given drills 'alerted(1, 12); probe(1, "search"); metric(1, "search_failed", 0, 0)'
    [ "$(grep -o "This covers only 1 of 2 trials." "$tmp/text" | wc -l)" -eq 2 ]
    gate 6 'failed_searches=0' "no trial observed searches"
    gate 6 'failed_searches=0' "1 trial did not observe searches" --pool
    gate 6 'search_failed.max=0s' "1 trial did not observe searches" --pool
    gate 6 'first_alert.max<60s' "1 trial did not observe alerts" --pool
}

@test "hundreds of alerts with odd names stay text, and the reports stay small" {
    given one '
alerted(1, 2, "=1+1 <b>x</b> |\x1b[2J\u202e" + "y" * 5000)
fire(1, "</title><script>alert(1)</script>", 3, path="=cmd|\x07\n<img src=x>" + "z" * 5000)
for i in range(500): fire(1, f"Alert{i}", 4 + i % 100)
probe(1, "search", *((t, ("ok", "slow")[t % 2]) for t in range(170)), (170, "unknown", "<i>?</i>"))
probe(1, "=<u>", (1, "failed", "@SUM(A1) <i>\x1b[1m"), (5, "ok"), required=True)
incident(1, "probe_failed", "check =<u> failed: <i>\x1b[1m")'
    says "and 500 more."
    says "492 more alerts are not shown"
    rejoin summary "$db" --format md > "$tmp/a.md"
    rejoin summary "$db" --format json > "$tmp/a.json"
    rejoin page "$db" -q -o "$tmp/a.html"
    rejoin workbook "$db" -q -o "$tmp/a.xlsx"
    gate 1 'failed_checks=0' "" --junit "$tmp/a.xml"
    python tests/cli/report/page_check.py "$tmp/a.html"
    python -W ignore - "$tmp" << 'EOF'
import json, re, sys, xml.dom.minidom, zipfile
import jsonschema, openpyxl

def read(name):
    return open(f"{sys.argv[1]}/{name}", encoding="utf-8").read()

for name in "text", "a.md", "a.html", "a.xml":
    assert not re.search("[\x07\x1b\u202e]|y{100}|z{200}", read(name)), name
for name in "a.md", "a.html", "a.xml":
    assert not re.search(r"(?<!\\)<(b>x|i>|u>|img|script>alert)", read(name)), name
xml.dom.minidom.parseString(read("a.xml"))
page = read("a.html")
assert len(read("text")) < 5000 and len(page) < 400_000
assert all(f'class="m p-{look}"' in page for look in ("fine", "slow", "failed", "unknown", "firing"))
assert "Only the first 8 of 502 alerts are shown." in page
assert page.index("The first alert fired") < page.index("<nav")

summary = json.loads(read("a.json"))
jsonschema.validate(summary, json.load(open("report/render/summary/summary.schema.json")))
search, alerts, check = summary["probes"]
assert search["answers"] == {"ok": 86, "slow": 85, "partial": 0, "failed": 0, "unknown": 11}, search
assert search["trials_unknown"] == 1 and search["unknown_s"] == 11
assert len(alerts["alerts"]["names"]) == 502 and alerts["alerts"]["first"] == {"n": 1, "min": 1.5, "max": 1.5, "lo": 1, "hi": 2}
assert check["name"] == "=<u>" and check["required"] and check["times"]["failed"]["max"] == 4

book = openpyxl.load_workbook(sys.argv[1] + "/a.xlsx")
cells = [cell for sheet in book for row in sheet.iter_rows() for cell in row if isinstance(cell.value, str)]
odd = [cell for cell in cells if cell.value.startswith(("=1+1", "=<u>", "@SUM"))]
assert {cell.parent.title for cell in odd} >= {"Probes", "Timeline"} and all(cell.data_type == "s" for cell in odd)
assert any("The first alert fired" in str(cell.value) for cell in book["Summary"]["A"][:12])
assert len(book["Timeline"]._charts) == 2
with zipfile.ZipFile(sys.argv[1] + "/a.xlsx") as parts:
    assert not any(re.search(rb"<c:f>[^<]*1\+1", parts.read(name)) for name in parts.namelist())
EOF
}

@test "a recording without probes has no word of them" {
    rejoin summary "$BATS_FILE_TMPDIR/three.sqlite" --format json > "$tmp/text"
    never_says '"probes"'
    rejoin page "$BATS_FILE_TMPDIR/three.sqlite" -q -o "$tmp/text.html"
    mv "$tmp/text.html" "$tmp/text"
    says "Who was master"
    never_says "Who would have noticed"
    never_says ".p-fine"
}
