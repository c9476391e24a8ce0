#!/usr/bin/env bash
# Drills each variant of a cluster once per round, in random order, and writes a workbook that compares the variants.
# It stops nodes without asking, and does not restore the cluster. Use it only for variants that a study cannot apply; see
# docs/study.md.
set -euo pipefail

usage='usage: compare.sh [--metric METRIC] [--rounds N] VARIANT...

Run it in a directory with the plan drill.yml, and with a script apply.sh that
applies the variant in its argument. Name the baseline first.

  --metric METRIC  the time that the headline is about (default: failover,
                   or rebuild if the plan has factors.until)
  --rounds N       how often to drill each variant (default: 6)'
only_too_slow='all(input.results[]; .require == "objective met" or (.require | test("^ *rebuild[.]"))
    or .verdict == "pass" or (.verdict == "undecided" and .needs))'

refuse() {
    echo "compare.sh: $*" >&2
    exit 2
}

# rejoin checks its options before it opens a recording, and exits with 2 if one is wrong.
check_report_options() {
    local error
    error=$(rejoin summary /dev/null "${report_options[@]}" 2>&1) || [ $? -ne 2 ] || refuse "${error%%$'\n'*}"
}

# The first file is the baseline, so the command names the variants in their order.
propose_whole_report() {
    local variant patterns=()
    for variant in "${variants[@]}"; do
        set -- study-*/"$variant"-round*.sqlite
        [[ ! -e $1 ]] || patterns+=("study-*/$(printf %q "$variant")-round*.sqlite")
    done
    ((${#patterns[@]})) || return 0
    echo "compare.sh: to report on all attempts, run: rejoin workbook ${patterns[*]} -o comparison.xlsx" "${report_options[@]}"
} >&2

say_stopped() {
    echo "compare.sh: stopped $1; the recordings are in $dir" >&2
    propose_whole_report
}

# Copies a summary up to the end of its first tables and their notes, which say whether a difference may be chance.
# Only a table has several spaces between two words.
first_tables() {
    awk -v RS= '{ is_table = /[^ \n]  +[^ ]/; is_note = /^ *[*!] / }
        had_table && !is_table && !is_note { is_done = 1 }
        !is_done { print $0 "\n"; had_table = had_table || is_table }'
}

# A study takes hours, so find every mistake in the arguments before it begins.
variants=() report_options=() n_rounds=6
while (($#)); do
    case $1 in
    -h | --help) echo "$usage" && exit ;;
    --metric | --rounds)
        (($# > 1)) || refuse "$1 needs a value"
        set -- "$1=$2" "${@:3}"
        continue
        ;;
    --metric=*) report_options=(--metric "${1#*=}") ;;
    --rounds=*) n_rounds=${1#*=} ;;
    --*) refuse "unknown option '$1'; see --help" ;;
    '' | *[[:space:]/]*) refuse "expected a variant's name without spaces or slashes, got '$1'" ;;
    *)
        [[ " ${variants[*]} " != *" $1 "* ]] || refuse "the variant '$1' is given twice"
        variants+=("$1")
        ;;
    esac
    shift
done
((${#variants[@]})) || refuse "name the variants to compare; see --help"
[[ $n_rounds =~ ^[1-9][0-9]*$ ]] || refuse "--rounds: expected a positive whole number, got '$n_rounds'"
for program in rejoin jq; do command -v "$program" > /dev/null || refuse "$program is not in PATH; install it"; done
for file in drill.yml apply.sh; do [[ -e $file ]] || refuse "$file is not in the current directory; see --help"; done
check_report_options

dir=study-$(date +%Y%m%d-%H%M%S)
mkdir "$dir"
trap 'say_stopped "by a signal"; exit 130' INT TERM HUP
trap 'say_stopped "after a failure"' ERR

for ((round = 1; round <= n_rounds; round++)); do
    mapfile -t shuffled < <(shuf -e -- "${variants[@]}")
    for variant in "${shuffled[@]}"; do
        db=$dir/$variant-round$round.sqlite
        rejoin check drill.yml --connect # Change only a healthy cluster.
        echo "Round $round of $n_rounds: applying $variant"
        bash apply.sh "$variant"
        # Exit code 1 can mean a missed RTO, a slow rebuild or a failed cluster, so the recording decides.
        rejoin run drill.yml --yes --db "$db" --set "study.name=$variant" || [ $? -eq 1 ]
        case $(rejoin summary "$db" --format json | jq -r '.studies[0].verdict') in
        passed | recovered | undecided) ;;
        objective_missed) jq -en "$only_too_slow" <(rejoin gate "$db" --format json) > /dev/null ;;
        *) false ;;
        esac
    done
done

files=()
for variant in "${variants[@]}"; do files+=("$dir/$variant"-round[1-9]*.sqlite); done
printf '\nResult of the study:\n\n'
rejoin summary "${files[@]}" "${report_options[@]}" | first_tables
rejoin workbook "${files[@]}" "${report_options[@]}" -o "$dir/comparison.xlsx"
attempts=(study-*/)
if ((${#attempts[@]} > 1)); then
    echo 'compare.sh: that workbook omits the earlier attempts in this directory, and any failures in them' >&2
    propose_whole_report
fi
