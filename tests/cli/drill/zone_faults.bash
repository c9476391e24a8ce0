# shellcheck shell=bash
# A simulated cluster with zones, on which each driver can do its faults.
# shellcheck disable=SC2154,SC2034 # sim_start's and bats's; the tests read code
bats_require_minimum_version 1.5.0
tests=$(realpath "${BASH_SOURCE[0]%/*}/../..")
load "$tests/cli/common/catalog.bash"
load "$tests/cli/common/sim_common.bash"

teardown() {
    [ -z "${drill_pid:-}" ] || kill -KILL "$drill_pid"
    [ -z "${api_pid:-}" ] || kill "$api_pid"
    sim_end
}

options=(--yes --db d.sqlite --set pause.hold=100ms --set limits.quorum_loss=100ms --set factors.target=zone)

# The fault kill runs kubectl. This one ends the pod's node, and has its container started again, once the file
# held is gone.
fake_kubectl() {
    mkdir bin "$sim/restarts"
    cat > bin/kubectl << 'END'
#!/bin/sh
case $1 in
config) exec echo staging ;;
wait) exit 0 ;;
esac
# exec OPTION... POD -- sh -c SCRIPT
for script; do :; done
case $script in "kill -0 "*) exit 0 ;; esac
while [ "$2" != -- ]; do shift; done
rm "$SIM/up-$1"
(while [ -e "$SIM/pid-$1" ] || [ -e "$SIM/held" ]; do sleep 0.1; done; sleep 1; touch "$SIM/restarts/$$" "$SIM/up-$1") > /dev/null 2>&1 &
exit 137
END
    chmod +x bin/kubectl
    export PATH=$PWD/bin:$PATH SIM=$sim
}

# cluster LAYOUT DRIVER. In the layout tiebreaker, the master's zone is north, with n1 and d1.
cluster() {
    local fake=$tests/fake layout=$1.json
    [[ $layout == /* ]] || layout=$tests/cases/zones/$layout
    sim_start "$BATS_TEST_TMPDIR/sim" "$layout"
    case $2 in
    docker) python3 "$fake/sim_engine.py" "$sim" api {n1=n1,n2=n2,tie=tie,d1=d1,d2=d2}@127.0.0.1 3>&- & ;;
    kubernetes)
        fake_kubectl
        python3 "$fake/sim_kube.py" "$sim" "$PWD/api" 3>&- &
        ;;
    esac
    [ "$2" = command ] || { api_pid=$! && wait_for test -S api; }
    python3 - "$sim" "$2" "$PWD/api" << 'EOF'
import json, sys
sim, driver, socket = sys.argv[1:]
plan = json.load(open(f"{sim}/plan.yml"))
if driver == "command":
    commands = plan["cluster"]["command"]
    commands["kill"] = commands["vanish"] = commands["stop"]
    for do, undo, file in (("pause", "resume", "paused"), ("cut", "mend", "cut"), ("freeze", "thaw", "hung")):
        commands[do], commands[undo] = ["touch", f"{sim}/{file}-{{node}}"], ["rm", "-f", f"{sim}/{file}-{{node}}"]
else:
    plan["cluster"] = {"driver": driver, "sizes": plan["cluster"]["sizes"], driver: {"host": "unix://" + socket}}
    if driver == "docker":
        plan["cluster"]["docker"]["containers"] = {name: name for name in ("n1", "n2", "tie", "d1", "d2")}
json.dump(plan, open(f"{sim}/plan.yml", "w"))
EOF
    n_nodes=$(find "$sim" -name 'up-*' | wc -l)
}

# drill CODE FAULT [OPTION...]
drill() {
    rm -f d.sqlite*
    run rejoin run "$sim/plan.yml" "${options[@]}" --set "factors.fault=$2" "${@:3}"
    echo "$output"
    [ "$status" -eq "$1" ]
}

sql() { sqlite3 -readonly d.sqlite "$1"; }
summary_has() { rejoin summary d.sqlite | tr -s ' \n' ' ' | catalog | tee /dev/stderr | grep -qF "$1"; }
n_silenced() { find "$sim" -name 'paused-*' -o -name 'cut-*' -o -name 'hung-*' | wc -l; }
n_hit() { echo $((n_nodes - $(find "$sim" -name 'up-*' | wc -l) + $(n_silenced))); }
are_hit() { [ "$(n_hit)" -eq "$1" ]; }

is_healed() {
    are_hit 0
    [ "$(sql 'SELECT count(*) FROM open_step')" -eq 0 ]
    rejoin verify d.sqlite
}

# survives FAULT: the master's zone of two nodes goes at once, and comes back.
survives() {
    echo "${2:-2}" > "$sim/gather"
    drill 0 "$1"
    [[ $output == *"  zone "[ns]o??"h "*" elected: recovered, the other zones had a master"* ]]
    [[ $1 != partition || $output == *"had a master, "*" elected "*" as master"* ]]
    [[ $(sql "SELECT taken FROM loss") == '["n'[12]'","d'[12]'"]' ]]
    summary_has "{zone_with_master: north, 2, 1, 1}" || summary_has "{zone_with_master: south, 2, 1, 1}"
    is_healed
}

# signalled SIGNAL FAULT [OPTION...]: rejoin gets the signal while a zone of two nodes is down.
signalled() {
    rm -f d.sqlite*
    rejoin run "$sim/plan.yml" "${options[@]}" --set "factors.fault=$2" --set pause.hold=1h "${@:3}" > said 2>&1 3>&- &
    drill_pid=$!
    wait_for "${is_down:-is_zone_down}"
    kill "-$1" "$drill_pid"
    code=0
    wait "$drill_pid" 2> /dev/null || code=$?
    drill_pid=
    rm -f "$sim/held"
    cat said
}
is_zone_down() { are_hit 2; }
