#!/usr/bin/env bats
# Drills of one kind: which drill clears a failure, and which drills share a trend.
# bats file_tags=thorough
load report_common.bash

setup() { cd "$BATS_TEST_TMPDIR" || exit 1; }

# check: runs the Python on standard input, with the names of variants.py and those below
check() {
    {
        cat << 'END'
import csv
from variants import *
KILL = "UPDATE arm SET fault = 'kill', factors = json_set(factors, '$.fault', 'kill');"
ZONE = "UPDATE arm SET target = 'zone', factors = json_set(factors, '$.target', 'zone');"
NO_RTO = "UPDATE study SET rto_us = NULL;"
def pause(length, key="for"):
    return f"UPDATE arm SET fault = 'pause', factors = json_set(factors, '$.fault', 'pause', '$.{key}', '{length}');"
def require(text):
    return f"UPDATE study SET plan_json = json_set(plan_json, '$.study.require', json_array('{text}'));"
def now(*files):
    return next(csv.DictReader(rejoin("list", "--clusters", "--format=csv", *files).splitlines()))["now"]
def summary(*files):
    return " ".join(rejoin("summary", *files).split())
END
        cat
    } | PYTHONPATH=$BATS_TEST_DIRNAME python -B -W ignore -
}

@test "a pass with another target or length clears no failure" {
    check << 'END'
assert "A drill with stop (target: zone) missed its RTO on " in now(drill(late_s=50, sql=ZONE), drill())
assert not now(drill(late_s=50, sql=ZONE), drill(sql=ZONE))
missed = drill(late_s=50, sql=pause("40s", "pause"))
assert "A drill with pause for 40s missed its RTO on " in now(missed, drill(sql=pause("5s")))
assert not now(missed, drill(sql=pause("40s")))
END
}

@test "only a passed objective on the same metric clears a missed one, but a recovery clears a failed cluster" {
    check << 'END'
missed = drill(late_s=50)
assert "missed its RTO" in now(missed, drill(sql=NO_RTO))
assert "missed its RTO" in now(missed, drill(sql=NO_RTO + require("rejoin.max<1h")))
assert not now(missed, drill(sql=NO_RTO + require("lasting.max<10s")))
missed = drill(name="before", sql=require("rejoin.max<1ms"))
other, same = drill(name="after"), drill(name="after", sql=require("rejoin.max<1h"))
assert "missed 'rejoin.max<1ms'" in now(missed, other) and "Failed: " in summary(missed, other)
assert not now(missed, same) and "Failed: " not in summary(missed, same)
failed = drill(options=["--lost-writes", "3"])
assert "A drill with stop failed on " in now(failed, drill(sql=KILL))
assert not now(failed, drill(sql=NO_RTO))
END
}

@test "a drill of another kind, size or cluster hides no slowdown, and causes none" {
    check << 'END'
steady = [drill(hours_apart=24) for _ in range(4)]
slower = steady + [drill(hours_apart=24, late_s=5) for _ in range(4)]
for words, other in [("with stop", {"sql": KILL}), ("with stop", {"sql": ZONE}), ("with stop", {"options": ["--faults", "stop,kill"], "late_s": 5}),
                     ("at 3 master-eligible nodes", {"size": 5}), ('on "shop"', {"name": "logs", "cluster": "logs"})]:
    assert f"without a stable master {words} has been longer" in summary(*slower, drill(hours_apart=24, **other))
assert "has been longer" not in summary(*steady, *[drill(hours_apart=24, late_s=5, sql=KILL) for _ in range(4)])
END
}
