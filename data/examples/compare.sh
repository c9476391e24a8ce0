#!/usr/bin/env bash
# Drills each variant of a cluster once per round, in random order, and writes a workbook that compares the variants.
# It ends with the baseline applied. Use it only for variants that a study cannot apply; see docs/more-studies.md.
set -euo pipefail

usage='usage: compare.sh [--metric METRIC] [--rounds N] [--yes] VARIANT...

Run it in a directory with the plan drill.yml, and with a script apply.sh that
applies the variant in its argument. Name the baseline first.

  --metric METRIC  the time that the headline is about (default: failover,
                   or rebuild if the plan has factors.until)
  --rounds N       how often to drill each variant (default: 6)
  --yes            do not ask for confirmation'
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

confirm() {
    local answer
    [[ -t 0 ]] || refuse "this changes the cluster and stops nodes, and there is no terminal to ask for confirmation; add --yes"
    echo "This applies ${#variants[@]} variants with apply.sh, and stops nodes in $((n_rounds * ${#variants[@]})) drills of drill.yml." >&2
    read -r -p "It ends by applying '${variants[0]}'. Continue? [y/N] " answer || answer=
    [[ ${answer,,} == y || ${answer,,} == yes ]] && return 0
    echo 'compare.sh: cancelled; nothing was changed' >&2
    exit 4
}

apply_variant() {
    in_force=
    bash apply.sh "$1" && in_force=$1
}

# True if the last drill has left a node down or its lock. A drill that was killed has no final seal, and a refused one has no file.
needs_heal() {
    [[ -e $last_db ]] || return 1
    rejoin verify --quiet "$last_db" > /dev/null 2>&1 || return 0
    rejoin metrics --quiet "$last_db" | grep '^rejoin_nodes_left_down.* [1-9][0-9]*$' > /dev/null && return 0
    rejoin summary --quiet "$last_db" --format json | jq -e '.studies[0].incidents.mark_left' > /dev/null
}

# Fails if the user has to finish this. apply.sh may remove a node, so it must not run while another one is down.
restore_baseline() {
    local command
    command="bash apply.sh $(printf %q "${variants[0]}")"
    if needs_heal; then
        echo "compare.sh: the last drill has left a node down or its lock, so the cluster stays as it is; to restore it, run:"
        printf '  rejoin heal %q\n  %s\n' "$last_db" "$command"
        return 1
    fi
    [[ $has_changed && $in_force != "${variants[0]}" ]] || return 0
    echo "compare.sh: applying the baseline, ${variants[0]}"
    apply_variant "${variants[0]}" && return 0
    echo "compare.sh: the baseline could not be applied; fix the cause, and run: $command"
    return 1
} >&2

# Runs if the script exits before the last round has ended.
stop_early() {
    local status=$?
    set +e
    trap : INT TERM HUP PIPE # A signal may still end apply.sh, which is then reported.
    echo "compare.sh: stopped $why_stopped; the recordings are in $dir" >&2
    restore_baseline || status=5
    propose_whole_report
    exit "$status"
}

# Copies a summary up to the end of its first tables and their notes, which say whether a difference may be chance.
# Only a table has several spaces between two words.
first_tables() {
    awk -v RS= '{ is_table = /[^ \n]  +[^ ]/; is_note = /^ *[*!] / }
        had_table && !is_table && !is_note { is_done = 1 }
        !is_done { print $0 "\n"; had_table = had_table || is_table }'
}

# A study takes hours, so find every mistake in the arguments before it begins.
variants=() report_options=() n_rounds=6 is_confirmed=
while (($#)); do
    case $1 in
    -h | --help) echo "$usage" && exit ;;
    --yes) is_confirmed=yes ;;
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
[[ $is_confirmed ]] || confirm

dir=study-$(date +%Y%m%d-%H%M%S)
mkdir "$dir"
has_changed='' in_force='' last_db='' why_stopped='after a failure'
trap 'why_stopped="by a signal"; exit 130' INT TERM HUP PIPE
trap stop_early EXIT

for ((round = 1; round <= n_rounds; round++)); do
    mapfile -t shuffled < <(shuf -e -- "${variants[@]}")
    for variant in "${shuffled[@]}"; do
        db=$dir/$variant-round$round.sqlite
        rejoin check drill.yml --connect # Change only a healthy cluster.
        echo "Round $round of $n_rounds: applying $variant"
        has_changed=yes
        apply_variant "$variant"
        last_db=$db
        # Exit code 1 can mean a missed RTO, a slow rebuild or a failed cluster, so the recording decides.
        rejoin run drill.yml --yes --db "$db" --set "study.name=$variant" || [ $? -eq 1 ]
        case $(rejoin summary "$db" --format json | jq -r '.studies[0].verdict') in
        passed | recovered | undecided) ;;
        objective_missed) jq -en "$only_too_slow" <(rejoin gate "$db" --format json) > /dev/null ;;
        *) false ;;
        esac
        if needs_heal; then exit 5; fi
    done
done
trap - EXIT
trap : INT TERM HUP
status=0
restore_baseline || status=5
trap - INT TERM HUP PIPE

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
((status == 0)) || exit "$status"
