#!/usr/bin/env bats
# rejoin capacity: its results, formats and exit codes. tests/cases/drills/lost_nodes.txt tests the placement itself.
# shellcheck disable=SC2154,SC2030,SC2031 # run sets output and stderr
bats_require_minimum_version 1.5.0

# Each of the three nodes holds 20 GB on a disk of 100 GB.
setup() {
    layout='{nodes: {n1: {}, n2: {}, n3: {}}, indices: {logs: {size: 10}},
             placement: {logs: [["n1", "n2"], ["n2", "n3"], ["n3", "n1"]]}}'
}

# capacity CODE CHANGE [OPTION...]: CHANGE is a jq filter for the layout
capacity() {
    run --separate-stderr "$BATS_TEST_DIRNAME/../../fake/sim_layout.py" <(jq -n "$layout | $2") rejoin capacity "${@:3}"
    printf '%s\n' "$2" "$output" "$stderr"
    [ "$status" -eq "$1" ]
}

# results CODE RESULTS CHANGE [OPTION...]: RESULTS has each row's result, or one word if they are all the same
results() {
    capacity "$1" "$3" --format json "${@:4}"
    [ "$(jq -r '.nodes | if map(.result) | unique | length == 1 then .[0].result
        else map("\(.node)=\(.result)") | join(" ") end' <<< "$output")" = "$2" ]
}

worst_row() { jq -e ".nodes[0] | $1" <<< "$output"; }
row_of() { jq -e ".nodes[] | select(.node == \"$1\") | $2" <<< "$output"; }
every_row() { jq -e ".nodes | all($1)" <<< "$output"; }

@test "each format has one row for every data node outside the frozen tier, worst first" {
    layout=$(cat "$BATS_TEST_DIRNAME/../../released/inputs/layout.json")
    capacity 1 .
    diff - <(echo "$output") << 'END'
lost node  tier           size  result     fullest disk        minimum time  reason
warm-2     warm         7.0 GB  data_loss                                    2.0 GB would be lost with warm-2, which holds the only copy of a shard of index single; a shard copy of index old cannot be rebuilt, because every suitable node already has a copy
hot-2      hot+content   20 GB  no_room    about 94% on hot-1         8 min  hot-1 needs 2.8 GB more to stay below the low watermark (85%), so the rebuild can get stuck
hot-3      hot+content   20 GB  no_room    about 94% on hot-1         8 min  hot-1 needs 2.8 GB more to stay below the low watermark (85%), so the rebuild can get stuck
warm-1     warm         5.0 GB  no_node                                      a shard copy of index old cannot be rebuilt, because every suitable node already has a copy; the cluster stays yellow until the node is replaced
hot-1      hot+content   20 GB  fits       about 30% on hot-2         8 min  the other nodes have room
END
    capacity 1 . --format csv
    diff - <(head -n 3 <<< "${output//$'\r'/}") << 'END'
node,tier,size_bytes,result,reason,fullest_node,fullest_disk_percent,minimum_time_s,lost_bytes,no_room_bytes,no_node_bytes,needed_bytes,shard_limit_reached
warm-2,warm,7000000000,data_loss,"2.0 GB would be lost with warm-2, which holds the only copy of a shard of index single; a shard copy of index old cannot be rebuilt, because every suitable node already has a copy",,,,2000000000,0,5000000000,0,false
hot-2,hot+content,20000000000,no_room,"hot-1 needs 2.8 GB more to stay below the low watermark (85%), so the rebuild can get stuck",hot-1,94,536,0,10000000000,0,2800000000,false
END
    capacity 1 . --format json
    jq -e '.cluster == "sim" and .health == "green" and ([.nodes[].no_node_bytes] | add) == 10e9' <<< "$output"
}

@test "the exit code follows the worst result, and red health" {
    results 0 fits '.nodes[].other = 55'
    results 1 no_room '.nodes[].other = 56'
    worst_row '.no_room_bytes == 20e9 and .needed_bytes == 2e9'
    results 0 no_node '.placement.logs = [["n1", "n2", "n3"]]'
    [ -z "$stderr" ]
    results 0 no_node '.placement.logs = [["n1", "n2", "n3", null]]'
    [[ $stderr == *"warning: health is already yellow"* ]]
    results 3 fits '.placement.logs += [[null, null]]'
    [[ $stderr == *"error: health is red"* ]]
    results 1 no_room '.placement.logs += [[null, null]] | .nodes[].other = 56'
    [[ $stderr == *"warning: health is red"* ]]
    results 0 fits '.placement = {}'
}

@test "a search replica is no copy, except in a search-only index" {
    layout+=' | .version = "3.3.0" | .nodes.s1.roles = "search"'
    results 1 'n3=data_loss n1=fits n2=fits' '.placement.logs += [["n3", "?s1"]]'
    results 0 fits '.placement.logs += [["n3", "n1", "?s1"]]'
    results 0 fits '.placement.logs += [["?n3", "?n1"]]'
    # Nor does it stand in for the replica of an index that expands.
    results 0 fits '.placement.logs = [["n1", "n2", "?s1"]] | .indices.logs.settings.auto_expand_replicas = "0-1"'
    row_of n1 '.minimum_time_s > 0'
}

@test "--allow data_loss judges the other copies, and still shows the loss" {
    layout+=' | .placement.logs += [["n3"]]'
    results 1 'n3=data_loss n1=fits n2=fits' .
    results 0 fits . --allow data_loss
    results 1 'n3=no_room n2=no_room n1=fits' '.nodes.n1.other = 56' --allow data_loss
    worst_row '.lost_bytes == 10e9 and (.reason | test("^10 GB would be lost.*; n1 needs"))'
    results 1 data_loss '.nodes = {n1: {}} | .placement.logs = [["n1"]]'
}

@test "the loss of a vote that the quorum needs is no_master" {
    results 1 'n1=no_master n2=no_node' '.nodes = {n1: {}, n2: {}} | .placement.logs = [["n1", "n2"]]'
    worst_row '.reason | test("^the cluster would have no master without n1") and (contains("yellow") | not)'
    row_of n2 '.reason | endswith("the cluster stays yellow until the node is replaced")'
    results 0 no_node '.nodes.n3.roles = "master" | .placement.logs = [["n1", "n2"]]'
    results 1 'n1=no_master n2=fits n3=fits' '(.nodes.n2, .nodes.n3).roles = "data"'
    worst_row '.minimum_time_s == null'
}

# bats test_tags=thorough
@test "no_master counts the voters that are left, and the nodes that can be elected" {
    results 0 fits '.nodes.n4 = {}'
    results 1 'n1=no_master n2=no_master n3=fits' '.nodes.n3.roles = "data" | .voters = ["n1", "n2", "gone"]'
    results 0 fits '.nodes.n4 = {} | .voters = ["n1", "n2", "n3", "n4", "gone"]'
    results 1 'n1=no_master n2=fits n3=fits' '(.nodes.n2, .nodes.n3).roles = "master voting_only data"'
    worst_row '.reason | endswith("no other node can be elected")'
    results 0 fits '.nodes.n3.roles = "master voting_only data"'
    results 1 'n1=no_master n2=fits n3=fits' '.version = "2.19.1" | .nodes[].roles = "data" | .nodes.n1.roles += " cluster_manager"'
    results 1 'n4=no_master n1=fits n2=fits n3=fits' '.nodes[].roles = "data" | .nodes.n4 = {} | .master = "n4"'
    results 0 fits '.voters = null'
    results 3 'n1=unknown n2=unknown n3=fits' '.voters = null | .nodes.n3.roles = "data"'
    results 1 'n1=no_master n2=fits n3=fits' '.voters = null | (.nodes.n2, .nodes.n3).roles = "data"'
}

# bats test_tags=thorough
@test "no_master ranks between data_loss and no_room, and --allow takes both losses" {
    results 0 fits '.nodes = {n1: {}} | .placement = {}'
    results 0 fits '.nodes = {n1: {}} | .placement.logs = [["n1"]]' --allow data_loss
    worst_row '.reason | startswith("10 GB would be lost") and (contains("master") | not)'
    layout+=' | (.nodes.n2, .nodes.n3).roles = "data"'
    results 1 'n1=no_master n2=no_room n3=no_room' '.nodes[].other = 56'
    results 1 no_room '.nodes[].other = 56' --allow no_master
    layout+=' | .placement.logs += [["n1"]]'
    results 1 'n1=data_loss n2=fits n3=fits' .
    worst_row '(.reason | test("^10 GB would be lost.*no master")) and .minimum_time_s == null'
    results 1 'n1=no_master n2=fits n3=fits' . --allow data_loss
    results 1 'n1=data_loss n2=fits n3=fits' . --allow no_master
    worst_row '.reason | test("^the cluster would have no master.*10 GB would be lost")'
    results 0 fits . --allow data_loss,no_master
    results 0 fits . --allow no_master --allow data_loss
    row_of n1 '.minimum_time_s == null'
}

# bats test_tags=thorough
@test "the reason and the last field say if no index could be created" {
    results 0 fits '.max_shards = 3'
    every_row '.shard_limit_reached and (.reason | contains("6 open shards, and cluster.max_shards_per_node allows only 6"))'
    results 0 fits '.indices.logs.size = 0.001 | .placement.logs = [.placement.logs[] | limit(334; repeat(.))]'
    every_row '.shard_limit_reached'
    layout+=' | .max_shards = 4 | .indices.more.size = 1 | .placement.more = [["n1", "n2"]]'
    for change in '.placement.more = []' '.indices.more.state = "close"' \
        '.indices.more.settings = {"store.type": "snapshot", "store.snapshot.partial": "true"}'; do
        results 0 fits "$change"
        every_row '.shard_limit_reached == false and (.reason | contains("max_shards") | not)'
    done
    results 3 fits '.placement.more = [[null, null]] | .nodes.frozen.roles = "data_frozen"'
    every_row '.shard_limit_reached'
    layout+=' | .max_shards = 5 | .placement.more = [["n1", "n2", "n3"]] | .placement.one = [["n1"]] |
        .indices.one = {size: 1, settings: {"store.type": "snapshot"}}'
    results 0 fits '.indices.more.settings.auto_expand_replicas = "0-all"'
    every_row '.shard_limit_reached == false'
    results 0 no_node .
    every_row '.shard_limit_reached'
    capacity 3 'del(.max_shards) | .managed = true' --format json
    every_row '.shard_limit_reached == null'
}

# bats test_tags=thorough
@test "no result hides a second fact" {
    results 1 data_loss '.placement.logs += [["n1"], ["n2"], ["n3"]] | .nodes[].other = 46'
    every_row '.reason | test("^10 GB would be lost.* need 2.0 GB more")'
    results 1 data_loss '.placement.logs += [["n1", null], ["n2", null], ["n3", null]]'
    every_row '.reason | contains("ignore unassigned or initializing copies")'
    results 1 no_room '.placement.logs[0] += [null] | .nodes[].other = 56'
    every_row '.reason | contains("ignore unassigned or initializing copies")'
    results 0 no_node '.placement.logs = [["n1", "n2", "n3", null]]'
    every_row '.reason | endswith("replacing the node may not restore green health")'
    results 0 fits '.nodes[] = {other: 40, fs: {mount: "/data (/dev/sda)"}}'
    every_row '.reason | endswith("share one disk, which would get all 20 GB")'
    results 0 fits '(.nodes.n1, .nodes.n2) = {other: 20, fs: {mount: "/data (/dev/sda)"}}'
    row_of n1 '.reason | endswith("share its disk with n1")'
}

# bats test_tags=thorough
@test "where the master counts shards, a narrow fit says that it can get stuck" {
    local is_narrow='.reason | contains("can still get stuck")'
    for version in 2.19.1 3.3.0 7.17.28; do
        results 0 fits ".version = \"$version\" | .nodes[].other = 50"
        every_row "$is_narrow"
    done
    results 0 fits '.version = "2.19.1" | .nodes[].other = 25 | .settings["disk.watermark.low"] = "60%"'
    every_row "$is_narrow"
    for change in '.nodes[].other = 49' '.version = "8.19.0"' '.settings["disk.threshold_enabled"] = "false"'; do
        results 0 fits ".version = \"2.19.1\" | .nodes[].other = 50 | $change"
        every_row "$is_narrow | not"
    done
}

# bats test_tags=thorough
@test "same_shard.host counts only if it can keep a lost copy from a node" {
    layout+=' | .nodes[].file["same_shard.host"] = "true"'
    results 0 fits .
    results 0 fits '.nodes.m = {roles: "master", ip: "192.0.2.1", file: .nodes.n1.file}'
    layout+=' | .nodes.n2.ip = "192.0.2.1" | .placement.logs = [["n1", "n3"], ["n2", "n3"]]'
    results 0 'n3=no_node n1=fits n2=fits' .
    worst_row '.no_node_bytes == 20e9 and (.reason | contains("same_shard.host rules out the remaining nodes"))'
    results 0 fits '.settings["same_shard.host"] = "false"'
    results 3 'n3=unknown n1=fits n2=fits n4=fits' '.nodes.n4.file = .nodes.n1.file'
    results 3 'n3=unknown n1=fits n2=fits' '.nodes.n2 += {ip: null, host: "host1"}'
    results 3 unknown '.managed = true |
        .settings = {"same_shard.host": "true", "disk.threshold_enabled": "true", "disk.watermark.low": "85%"}'
}

# bats test_tags=thorough
@test "total_shards_per_node counts only if a node could reach it with the lost copies" {
    local limit moving='[["n1", "n3", "n4"], ["n2>n4", "n3"], ["n2", "n3"]]'
    layout+=' | .indices.logs.size = 1'
    for limit in .settings.total_shards_per_node '.indices.logs.settings["routing.allocation.total_shards_per_node"]'; do
        results 0 fits "$limit = \"-1\""
        results 0 fits "$limit = \"3\""
        results 1 no_room "$limit = \"3\" | .nodes[].other = 83"
        results 0 no_node "$limit = \"2\""
        worst_row '.no_node_bytes == 2e9 and (.reason | test("would exceed .*total_shards_per_node"))'
        # Each node has one free place, but needs two.
        results 0 no_node "$limit = \"5\" | .placement.logs += .placement.logs"
        worst_row '.no_node_bytes == 2e9'
        # There are enough places, but the limit rules out some nodes.
        results 3 'n1=unknown n2=unknown n3=unknown n4=fits' "$limit = \"2\" | .nodes.n4 = {}"
        # The copy that leaves n2 frees a place there.
        capacity 3 "$limit = \"2\" | .nodes.n4 = {} | .placement.logs = $moving" --format json
        row_of n1 '.result == "unknown"'
    done
    # An index's limit does not count the copies of other indices, and the cluster's does.
    layout+=' | .indices.more.size = 1 | .placement.more = .placement.logs'
    results 0 fits '.indices.logs.settings["routing.allocation.total_shards_per_node"] = "3"'
    results 0 no_node '.settings.total_shards_per_node = "5"'
    # One index has no place left, so it does not matter that the limit of another may bind.
    results 0 no_node '.nodes.n4 = {} | .placement.more = [["n1", "n2"], ["n3", "n4"]] | .placement.logs = [["n1", "n2"]] |
        .indices[].settings["routing.allocation.total_shards_per_node"] = "1" | .placement.logs += [["n3"]] |
        .indices.logs.settings["store.type"] = "snapshot"'
}

# bats test_tags=thorough
@test "filters on attributes that the cluster hides make every row unknown" {
    layout+=' | .settings = {"disk.threshold_enabled": "true", "disk.watermark.low": "85%"} |
        (.nodes.w1, .nodes.w2, .nodes.w3) = {roles: "data", box: "warm"} | .placement.old = [["w1", "w2"], ["w2", "w3"]] |
        .indices.old = {size: 1, settings: {"routing.allocation.require.box": "warm"}}'
    results 0 fits .
    results 3 unknown '.managed = true'
    every_row '.reason | contains("node attributes that the cluster does not report")'
    results 0 fits '.managed = true | del(.indices.old.settings)'
    results 3 unknown '.managed = true | del(.indices.old.settings) | .settings["exclude.box"] = "warm"'
    results 0 'w2=no_node w1=no_node w3=no_node n1=fits n2=fits n3=fits' 'del(.nodes[].box)'
}

# bats test_tags=thorough
@test "the virtual disk of a warm node is not known" {
    layout+=' | .version = "3.3.0" | .nodes.n1.roles = "master data warm"'
    results 0 fits '.nodes.n1.fs.type = "ext4"'
    results 0 fits '.nodes.w = {roles: "warm", fs: {type: "warm"}}'
    results 3 'n2=unknown n3=unknown n1=fits' '.nodes.n1.fs.type = "warm"'
    worst_row '.fullest_disk_percent == null and (.reason | startswith("the free space on n1 is not known"))'
}

# bats test_tags=thorough
@test "with desired nodes, a tier keeps its indices after it has lost its last node" {
    layout+=' | .nodes[].roles = "master data_hot" | .nodes.cold.roles = "data_cold" | .placement.old = [["cold"]] |
        .indices.old = {size: 70, tier: "data_cold,data_warm,data_hot", settings: {"store.type": "snapshot"}}'
    results 1 'cold=no_room n1=fits n2=fits n3=fits' .
    results 0 'cold=no_node n1=fits n2=fits n3=fits' '.desired = (.nodes | map_values(.roles))'
    worst_row '.reason | endswith("stays red until the node is replaced")'
    results 1 'cold=no_room n1=fits n2=fits n3=fits' '.desired = {n1: "master data_hot", "+warm": "data_warm"}'
}

# bats test_tags=thorough
@test "a rule that is not modelled makes fits unknown, unless it rules out no node that suits a lost copy" {
    results 3 'n1=unknown n3=unknown n2=fits' '.settings["exclude._name"] = "n9, n2"'
    results 1 no_room '.settings["exclude._name"] = "n2" | .nodes[].other = 56'
    results 0 fits '.nodes.w.roles = "data_warm" | .indices.logs.tier = "data_hot" | .settings["exclude._name"] = "w"'
    results 3 unknown '.settings.enable = "primaries"'
    results 0 fits '.indices.logs.settings["routing.allocation.include.name"] = "n*"'
    results 3 'n1=unknown n3=unknown n2=fits' '.indices.logs.settings["routing.allocation.exclude.name"] = "n2"'
    results 3 'n1=unknown n3=unknown n2=fits' '.settings["exclude.name"] = "n2"'
    results 3 'n1=unknown n3=unknown n2=fits' '.settings["exclude._host"] = "192.0.2.2"'
    results 3 unknown '.indices.logs.settings["routing.allocation.require._name"] = "nowhere"'
    results 0 fits '.settings = {"exclude._name": "none_excluded", "exclude._host": "old", "exclude._id": "x",
        "include._ip": "192.0.2.*", "exclude.box": "old"}'
}

# bats test_tags=thorough
@test "copies that are not active make fits unknown only where they need room" {
    results 3 unknown '.placement.logs[0] += [null]'
    results 3 unknown '.placement.logs[0] += ["+n3"]'
    results 0 no_node '.placement.logs[0] += ["n3", null]'
    results 1 'n1=data_loss n3=unknown n2=unknown' '.placement.logs[0][1] = "+n2"'
    results 1 'w1=data_loss w2=unknown n1=fits n2=fits n3=fits' '.nodes[].roles = "master data_hot" |
        .indices.logs.tier = "data_hot" | (.nodes.w1, .nodes.w2).roles = "data_warm" |
        .indices.old = {size: 1, tier: "data_warm"} | .placement.old = [["w1", null]]'
}

# bats test_tags=thorough
@test "a running move takes room on its target, but only once" {
    results 0 fits '.placement.logs[0][1] = "n2>n3" | .nodes[].other = 55'
    worst_row '.node == "n1" and .fullest_disk_percent == 85 and .minimum_time_s == 298'
    layout+=' | .nodes[].roles = "master data_warm" | .nodes[].other = 55 | .indices.logs.tier = "data_warm" |
        .nodes.hot.roles = "data_hot" | .indices.old = {size: 5, tier: "data_warm", settings: {"store.type": "snapshot"}}'
    results 0 fits '.placement.old = [["hot"]]'
    results 1 'n1=no_room n2=no_room n3=fits hot=fits' '.placement.old = [["hot>n3"]]'
}

# bats test_tags=thorough
@test "hidden settings leave the watermark unknown, but an unknown time changes no result" {
    results 3 unknown '.managed = true'
    worst_row '.fullest_disk_percent == 30 and .no_room_bytes == null'
    results 1 no_room '.managed = true | .nodes[].other = 71'
    results 3 unknown '.refused = ["/_cluster/settings"]'
    worst_row '.minimum_time_s == null'
    layout+=' | .managed = true | .settings = {"disk.threshold_enabled": "true", "disk.watermark.low": "20gb"}'
    results 0 fits .
    worst_row '.minimum_time_s == null'
    results 3 unknown '.settings["awareness.attributes"] = "zone"'
    results 3 unknown '.settings["exclude._ip"] = "192.0.2.9"'
}

@test "missing statistics never give fits, and do not hide a loss of data" {
    results 3 'n1=unknown n3=unknown n2=fits' '.silent["/_nodes/stats/fs"] = "n2"'
    worst_row '.fullest_disk_percent == null'
    results 3 unknown '.refused = ["/_nodes/stats"]'
    results 1 'n2=data_loss n1=unknown n3=unknown' '.silent["/_nodes/stats"] = "n2" | .placement.logs += [["n2"]]'
    worst_row '.size_bytes == null and .lost_bytes == null and .minimum_time_s == null'
    [[ $stderr == *"node n2 did not report its shard sizes" ]]
    results 0 fits '.nodes.m.roles = "master" | .silent["/_nodes/stats"] = "m"'
}

# bats test_tags=thorough
@test "behind one endpoint, the master's file counts, unless the cluster stores the setting" {
    layout+=' | .master = "n2"'
    results 0 fits '.nodes.n1.file = {"disk.watermark.low": "25%", enable: "none", "exclude._name": "n3"}'
    results 1 no_room '.nodes.n2.file["disk.watermark.low"] = "25%"'
    results 1 no_room '.nodes.n2.file["disk.watermark.low"] = "25%" | .version = "2.19.1"'
    results 0 fits '.nodes.n2.file["disk.watermark.low"] = "25%" | .settings["disk.watermark.low"] = "30%"'
    # These disks would be 88% full, which only the default headroom permits.
    layout+=' | .nodes[] = {disk: 4000, other: 3490}'
    results 0 fits '.nodes.n1.file["disk.watermark.low"] = "85%"'
    results 1 no_room '.nodes.n2.file["disk.watermark.low"] = "85%"'
    results 1 no_room '.nodes.n1.file["disk.watermark.low"] = "89%" | .version = "7.17.28"'
}

# bats test_tags=thorough
@test "the minimum time does not depend on which nodes have room" {
    layout+=' | (.nodes.n4, .nodes.n5) = {} | .placement.logs = [range(4) | ["n1", "n2"]]'
    results 0 fits .
    worst_row '.node == "n1" and .minimum_time_s == 536'
    results 0 fits '(.nodes.n4, .nodes.n5).other = 80'
    worst_row '.node == "n1" and .minimum_time_s == 536'
}

@test "names stay text" {
    layout+=' | .nodes["=1+1\u001b[2J\nx"] = {}'
    capacity 0 . --format csv
    [[ ${#lines[@]} -eq 5 && ${lines[4]} == "'=1+1"* && $output != *$'\e'* ]]
    capacity 0 .
    [[ ${#lines[@]} -eq 5 && $output != *$'\e'* ]]
}

@test "without a usable cluster or command line, it prints no rows" {
    capacity 3 '.master = null'
    [[ -z $output && $stderr == *"has no master"* ]]
    capacity 3 '.silent["/_nodes/settings"] = "n2"'
    [[ -z $output && $stderr == *"node n2 did not report its roles"* ]]
    capacity 3 '.refused = ["/_cluster/state/metadata"]'
    [[ -z $output && $stderr == *"GET /_cluster/state/metadata"*403* ]]
    capacity 3 '.nodes[].roles = "master data_frozen"'
    [[ -z $output && $stderr == *"no data node outside the frozen tier" ]]
    capacity 2 . --allow data_loss,no_room
    [[ $stderr == *"--allow: expected data_loss or no_master, got 'no_room'"* ]]
    capacity 2 . --allow ''
    capacity 2 . --set cluster.routing.allocation.enable=all
    capacity 0 . --set cluster.tls.insecure=false
}
