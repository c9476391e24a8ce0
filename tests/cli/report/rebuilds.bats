#!/usr/bin/env bats
# Reports on drills with factors.until: rebuilt. stories.txt has their first screens.
# bats file_tags=thorough
bats_require_minimum_version 1.5.0
load report_common.bash

setup() { cd "$BATS_TEST_TMPDIR" || exit 1; }

# check: runs the Python on standard input, with the names of variants.py and rebuilds.py
check() {
    { echo "import re; from variants import *; from rebuilds import *"; cat; } |
        PYTHONPATH=$BATS_TEST_DIRNAME python -B -W ignore -
}

@test "a rebuild that was given up fails the drill and every maximum, whatever the outcome and the plan's schema are" {
    check << 'END'
for schema, outcome in zip(itertools.cycle([4, 3, 2, 1]), ["recovered", "recovered", "no_rejoin", "disturbed", "aborted", None]):
    file = drill(None, Wait(97, outcome, True), schema=schema, require=["rebuild.max<2h", "failed<=1", "failed=0"])
    verdict, results = gate(file)
    assert verdict == "cluster_failed"
    assert [results[text] for text in ("rebuild.max<2h", "failed<=1", "failed=0", "shards rebuilt")] == ["fail", "pass", "fail", "fail"]
    assert gate(file, "--require=n>0")[1]["shards rebuilt"] == "fail"
    assert re.search(r'^rejoin_rebuild_seconds.*"worst"} \+Inf$', rejoin("metrics", file), re.M)
    for words in ["summary", "--full"], ["summary", "--metric=rebuild"], ["list"], ["list", "--trials"], ["list", "--clusters"]:
        text = rejoin(*words, file)
        assert "not rebuilt" in text and not re.search(r"96\.9|\binf\b|1 (trial )?recovered", text), text
END
}

@test "it ranks after every finished rebuild, and changes no other statistic" {
    check << 'END'
def rows(*times):
    variants.hours = itertools.count(1)
    return {row["metric"]: row for row in json.loads(rejoin("summary", drill(str(times[0] == 100), *times), "--format=json"))["rows"]}
failed, passed = rows(GIVEN_UP, 200, 300), rows(100, 200, 300)
assert [failed["rebuild"][figure] for figure in ("min", "p50", "max")] == [200, 300, None]
assert failed["rejoin"] == passed["rejoin"]
files = [drill(None, GIVEN_UP if name == "full" else 900 + i, name=name) for i, name in enumerate(3 * ["full", "roomy", "roomy", "full"])]
assert lead(*files).startswith('The rebuild time is shorter with "roomy"')
assert rejoin("compare", *files[:2]).split("* ")[1].startswith("Rebuild")
rejoin("page", "-q", *files, "-o", "page.html")
assert not re.search(r"\b(inf|nan)\b", open("page.html").read())
END
}

@test "a longer wait in a trial that was cut short misses the maximum, and a shorter one decides nothing" {
    check << 'END'
for outcome in "aborted", "instrument_error", "disturbed", None:
    file = drill(None, Wait(2000, outcome), 300, require=["rebuild.max<30m", "rebuild.max<1h"])
    assert list(gate(file)[1].values())[:2] == ["fail", "pass"]
assert gate(drill(None, Wait(20, None)))[1]["rebuild.max<30m"] == "undecided"
END
}

@test "rebuilds share no row with plain restarts, and other drills show nothing of them" {
    check << 'END'
plain = variants.drill(sql=NO_ELECTION + "UPDATE arm SET target = 'data'")
assert "a data node was stopped, and then" in " ".join(rejoin("summary", plain).split())
for words in ["summary", "--full"], ["list", "--trials"], ["list", "--clusters"], ["metrics"]:
    assert not re.search("rebuild|rebuilt", rejoin(*words, plain).lower())
files = [plain, drill(None, 200)]
assert lead(*files).startswith("Rebuild time: 200 s")
assert Summary(*files, "--by", "fault").labels == ["no rebuild", "until rebuilt"]
assert subprocess.run(["rejoin", "summary", "--pool", *files]).returncode == 2
END
}

@test "the first sheet has a named node, its election, and a write probe that missed it" {
    check << 'END'
sheet = "\n".join(first_sheet(drill(None, 200, is_master=True, late_s=50, sql="""
    UPDATE arm SET factors = json_set(factors, '$.node', 'n2'); UPDATE rebuild SET had_write_copy = 0""")))
for words in "stop, node n2 | 1 | 200", "objective was missed", "no copy of the write probe's index", "n2 | 28 GB | 12 | 1 min | 42% on n3":
    assert words in sheet, words
END
}

@test "Data only gains trailing columns, and the page allows for a rebuild that was given up" {
    check << 'END'
def data(file):
    rejoin("workbook", "-q", file, "-o", "book.xlsx")
    return list(openpyxl.load_workbook("book.xlsx")["Data"].values)
plain = data(variants.drill(sql=NO_ELECTION, options=["--lost-writes", "0"]))[0]
heads, *rows = data(drill("many", 200, GIVEN_UP, 300, 250, Wait(97, None, True), 400, 500, 600))
assert heads[:-4] == plain
assert [(row[-4], row[-1]) for row in rows[:2]] == [(200, "rebuilt"), (None, "not rebuilt")]
END
    rejoin page many.sqlite
    python "$BATS_TEST_DIRNAME/page_check.py" many.html
    grep -q '>2 not rebuilt<' many.html
    rejoin export many.sqlite --to out --view v_rebuild
    grep -q '^1,shop,n2,200' out/v_rebuild.csv
    grep -q '^2,shop,n2,,.*cannot allocate' out/v_rebuild.csv
}

# bats test_tags=slow
@test "the formulas allow for a rebuild that was given up" {
    command -v soffice || skip "LibreOffice is missing"
    check <<< 'drill("many", 200, GIVEN_UP, 300, 250, Wait(97, None, True), 400, 500, 600)'
    rejoin workbook -q many.sqlite -o book.xlsx
    python "$BATS_TEST_DIRNAME/recalculate.py" book.xlsx "$PWD"
}

@test "compare.sh leads with the rebuild, goes on after a slow one, and stops after one that was given up" {
    check <<< 'for name, time in ("quick", 200), ("slow", 2000), ("full", GIVEN_UP): drill(name, time, name=name)'
    touch drill.yml apply.sh
    mkdir bin
    cat > bin/rejoin << END
#!/bin/sh
case \$1 in
check) ;;
run) cp "\${7#*=}.sqlite" "\$5" ;;
*) exec "$(command -v rejoin)" "\$@" ;;
esac
END
    chmod +x bin/rejoin
    cp "$BATS_TEST_DIRNAME/../../../data/examples/compare.sh" .
    PATH=$PWD/bin:$PATH run -0 bash compare.sh --rounds 1 quick slow
    [[ $output == *"Median rebuild time: 200 s"*"42% on n3"* ]]
    rm -r study-*
    PATH=$PWD/bin:$PATH run -1 bash compare.sh --rounds 1 full
    [[ $output == *"stopped after a failure"* ]]
}
