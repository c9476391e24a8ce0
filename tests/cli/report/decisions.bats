#!/usr/bin/env bats
# A study in which a variant misses the RTO ends in a decision. The RTO of these studies is 10 s.
# bats file_tags=thorough

setup() { cd "$BATS_TEST_TMPDIR" || exit 1; }

# check: runs the Python on standard input, with the names of variants.py and studies.py
check() {
    { echo "import re; from variants import *; from studies import *"; cat; } | PYTHONPATH=$BATS_TEST_DIRNAME python -B -W ignore -
}

@test "the headline names the cure, and every report gives the verdict once" {
    check << 'END'
file = study(faults="stop,kill", sql=late("slow", 50))
assert re.fullmatch(r'"keep-alives" met the RTO of 10 s with [\d.]+ s to spare\. "slow" missed it by up to 4\d\.\d s\.', lead(file))
summary = text_of("summary", file)
assert summary.count("ailed") == 1 and " ! " not in summary
assert 'verdict is Failed (objective) only because of "slow". The cluster was restored.' in summary
for report in first_screens(file):
    assert 'only because of "slow"' in report and 'brief interruptions can cause elections' in report
    assert report.count("verdict is") == 1 and "Failed |" not in report and "worst failed trial" not in report
assert [row["verdict"] for row in Summary(file).rows] == 2 * ["objective_missed", "passed"]
assert subprocess.run(["rejoin", "gate", file], capture_output=True).returncode == 1
END
}

@test "a variant is no cure if it misses the RTO with one fault, or is too close to tell" {
    check << 'END'
file = study(faults="stop,kill", sql=late("slow", 90) + slow("kill"))
assert re.fullmatch(r'No variant met the RTO of 10 s\. "keep-alives" came closest, and missed it by up to 4\d\.\d s\.', lead(file))
assert "! Failed: no variant has passed. The cluster was restored." in text_of("summary", file)
assert "brief interruptions" not in text_of("summary", file)

close = "UPDATE metric SET lo_us = 9900000, hi_us = 10100000 WHERE metric = 'lasting' AND lo_us < 10000000;"
assert lead(study(sql=late("slow", 50) + close)).endswith('It is undecided for "keep-alives".')
END
}

@test "several variants are listed, and a setting's value is given with its name" {
    check << 'END'
file = study({f"{n}mb": {RATE: f"{n}mb"} for n in (40, 80, 200)}, by_hook=False, sql=late("40mb", 50))
assert lead(file).startswith(f'{RATE} "80mb" and "200mb" met the RTO of 10 s with ')
assert '"40mb" missed it' in lead(file)
assert "brief interruptions" not in text_of("summary", file)
END
}

@test "other headlines stay: without a miss, and if something worse has happened" {
    check << 'END'
assert "RTO" not in lead(study(sql=late("slow", 5)))
assert "brief interruptions" in text_of("summary", study(sql=late("slow", 5)))
assert lead(study(sql=late("slow", 50) + LEFT_OPEN)).startswith("The cluster was not restored")
END
}

@test "the variants of a local cluster get a decision too" {
    check << 'END'
sql = """UPDATE arm SET master_eligible = 3, factors = json_set(factors, '$.master_eligible', 3, '$.variant', iif(arm_id = 1, 'plain', 'tuned'));
         UPDATE cluster SET master_eligible = 3,
             settings = iif(cluster_id = 1, '{}', '{"cluster.fault_detection.leader_check.timeout": "1s"}');"""
file = drill(driver="local", options=["--sizes", "3,4", "--nodes", "4"], sql=sql + late("3-master-eligible", 50))
assert lead(file).startswith('"tuned" met the RTO of 10 s with ')
summary = text_of("summary", file)
assert summary.count("ailed") == 1 and "restored" not in summary
assert 'With the failure detection of "tuned", brief interruptions can cause elections.' in summary
END
}

@test "each variant has its own write gap" {
    check << 'END'
gaps = """DELETE FROM metric WHERE metric = 'write_gap';
          INSERT INTO metric (trial_id, metric, origin, observer, lo_us, hi_us, censored)
          SELECT trial_id, 'write_gap', '', '', 20000000 / cluster_id, 20000000 / cluster_id, 0 FROM trial;"""
assert 'acknowledged writes: 20.0 s with "slow"; 10.0 s with "keep-alives".' in text_of("summary", study(sql=gaps))
END
}
