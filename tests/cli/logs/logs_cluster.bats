#!/usr/bin/env bats
# rejoin logs: what happened to the cluster, apart from what one node saw, and the causes that stand in the log.

load logs_common.bash

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
}

T=2026-01-01T00

timed_out() { # TIME NODE
    entry c.c.Coordinator "$1" "$2" '[3] consecutive checks of the master node [{a}{id}] were unsuccessful ([0] rejected, [3] timed out), restarting discovery; [last unsuccessful check: [a][internal:coordination/fault_detection/leader_check] request_id [41] timed out after [10000ms]]'
}

waits() { # TIME NODE LENGTH VERSION LIST
    entry c.c.C.CoordinatorPublication "$1" "$2" "after [$3] publication of cluster state version [$4] is still waiting for $5"
}

# The master a is cut off at 00:00. c wins, and waits twice for a.
write_cut() {
    local silent='{a}{id} [SENT_PUBLISH_REQUEST]' why='reason: followers check retry count exceeded'
    { removes 00:32,000 a "{b}{id}{process} $why" 5 11
      waits 00:42,000 a 10s 11 '{c}{id} [SENT_PUBLISH_REQUEST], {a}{id} [WAITING_FOR_QUORUM]'
      changed $T:01:02,000 a a '' 5 'becoming candidate: Publication.onCompletion(false)'
      complains $T:01:12,000 a 11 5
      complains $T:11:02,000 a 11 5
      VERSION=16 changed $T:11:03,000 a '' c 6; } > a.log
    { timed_out 00:32,000 b
      changed $T:00:32,000 b a '' 5
      VERSION=11 changed $T:00:33,000 b '' c 6
      removed 01:34,000 b a 6 13; } > b.log
    { timed_out 00:32,500 c
      changed $T:00:32,500 c a '' 5
      VERSION=11 won $T:00:32,800 c 6
      waits 00:42,800 c 10s 11 "$silent"
      VERSION=11 changed $T:01:03,800 c '' c 6
      waits 01:13,900 c 10s 12 "$silent"
      waits 01:33,900 c 30s 12 "$silent"
      removes 01:34,000 c "{a}{id}{process} $why" 6 13
      removed 01:34,500 c a 6 13
      entry c.c.NodeLeftExecutor 01:44,000 c 'node-left: [{a}{id}{process}] with reason [followers check retry count exceeded]'; } > c.log
}

@test "a silent master stops the cluster from the first failed check until it is removed" {
    write_cut
    answer a.log b.log c.log
    [[ $output == *"1 election. There was no master for 31.3 s."*"accepted no updates for at least 92.0 s."* ]]
    [[ $output == *"92.0 s or more  31.300 s"* && $output != *"Outside of elections"* ]]
    # a could not commit that b left, and a itself is in the table
    [[ $output != *"left the cluster"* ]]
    answer b.log
    [[ $output == *"There was no master for 1.0 s."*"accepted no updates for at least 92.0 s."* ]]
    # with more states in between, the cluster has worked before the removal
    sed 's/version: 13/version: 19/' b.log > later.log
    json later.log
    [[ $output == *'"not_working_at_least_ms":31000'* ]]
}

@test "a node that was cut off only proves its own absence" {
    write_cut
    answer a.log
    [[ $output == *"1 election. These logs do not show"*"a itself had no master for at least 601.0 s"* ]]
    [[ $output != *"accepted no updates"* ]]
    json a.log
    [[ $output == *'"elections":[]'*'"at_least_ms":0,"at_most_ms":null'*'"node_at_least_ms":601000'* ]]
    [[ $output == *'"cluster_wide":false'*'"without_master_ms":601000'* ]]
    rejoin logs --timezone UTC a.log --db a.sqlite
    rejoin verify a.sqlite
    # it has missed no state, so there was no master
    sed 's/version: 16/version: 12/' a.log > all.log
    json all.log
    [[ $output == *'"not_working_at_least_ms":601000'*'"open":[]'*'"cluster_wide":true'* ]]
}

@test "an outage without an end is the cluster's if too few voters are left" {
    for node in a b; do
        { changed $T:00:00,000 $node c '' 5; complains $T:05:00,000 $node; } > $node.log
    done
    answer a.log b.log
    [[ $output == *"There was no master for 295.0 s or more."*"accepted no updates for at least 295.0 s."* ]]
    [[ $output == *"! The cluster had no master from 2026-01-01 00:00:00 to the end of these logs (at least 295.0 s)."* ]]
    # or if the master is down
    { changed 2025-12-31T23:00:00,000 c '' c 5; says $T:00:00,000 c 'stopping ...'; } > c.log
    json a.log c.log --clock-error 0ms
    [[ $output == *'"at_least_ms":300000'*'"state":"lost"'* ]]
    # two of five are too few, and a node without a vote does not count
    cat a.log b.log | sed 's/at least 2/at least 3/; s/id-c]/id-c, id-d, id-e]/' > five.log
    cat a.log b.log | sed 's/id-b, /id-d, /' > no-vote.log
    # nor does one that knows other voters
    { cat a.log; sed 's/id-c]/id-d]/' b.log; } > stale.log
    for file in five.log no-vote.log stale.log; do
        json $file
        [[ $output == *'"at_least_ms":0'*'"node_at_least_ms":300000'* ]]
    done
}

@test "a node that starts only proves its own absence" {
    local start='version[9], pid[1], build[x]'
    # the first node of a new cluster
    { says $T:00:00,000 a "$start"
      says $T:00:20,000 a 'master not discovered yet, this node has not previously joined a bootstrapped cluster'
      VERSION=1 won $T:01:40,000 a 2
      VERSION=1 changed $T:01:40,000 a '' a 2; } > first.log
    answer first.log
    [[ $output == *"No election found."*"After starting, a waited to join a cluster for 100.0 s, at"* ]]
    grep -v 'not discovered' first.log > quick.log
    { says $T:00:10,000 a 'no known master node, scheduling a retry'; sed 1d first.log; } > no-start.log
    { sed 2q first.log | sed 's/2026-01-01T00/2025-12-31T23/'; cat first.log; } > twice.log
    for file in quick.log no-start.log twice.log; do
        json $file
        [[ $output == *'"elections":[]'*'"open":[]'* ]]
    done
    # it only boots
    sed '1a'"$(says $T:01:39,000 a 'no known master node, scheduling a retry')" quick.log > boots.log
    json boots.log
    [[ $output == *'"joining":[]'* ]]
    # it still waits
    head -2 first.log > waits.log
    answer waits.log
    [[ $output == *"No election found"*"waited to join a cluster for 20.0 s or more"* ]]
    # the others had elected a master while it was down
    { says $T:00:00,000 a "$start"; complains $T:00:20,000 a; VERSION=17 changed $T:01:10,000 a '' b 6; } > slow.log
    json slow.log
    [[ $output == *'"elections":[],"joining":[{'*'"without_master_ms":70000}]'*'"open":[]'* ]]
    # they had waited for it
    sed 's/version: 17/version: 11/' slow.log > needed.log
    answer needed.log
    [[ $output == *"1 election. There was no master for 70.0 s or more."* ]]
}

@test "the first lines of a new process are no sign of the old one" {
    { changed $T:00:00,000 a '' a 1
      says $T:00:10,000 a 'creating index'
      entry n.NativeAccess 03:00,000 a 'Using [jna] native provider'
      entry b.Elasticsearch 03:01,000 a 'Bootstrapping Entitlements'
      says $T:03:05,000 a 'version[8.19.0], pid[2], build[x]'
      changed $T:03:25,000 a '' a 2; } > a.log
    # nor are the lines of another node, wherever they stand
    { sed 2q a.log; for _ in $(seq 20); do says $T:02:50,000 b x; done; sed 1,2d a.log; } > both.log
    { sed 1q a.log; for _ in $(seq 20); do says $T:00:05,000 a x; done; sed 1d both.log; } > skipped.log
    for file in a.log both.log skipped.log; do
        json $file
        [[ $output == *'"at_least_ms":20000,"at_most_ms":195000'* ]]
    done
    # without the line before, the last one about a master has to do
    tac a.log > newest-first.log
    mkdir rotated
    sed 2q a.log > rotated/1.log
    sed 1,2d a.log > rotated/2.log
    for file in newest-first.log rotated; do
        json $file
        [[ $output == *'"at_least_ms":20000,"at_most_ms":205000'*'"trouble":"crashed"'* ]]
    done
}

@test "each node of a file has its own last line" {
    { complains $T:00:10,000 a; complains $T:00:20,000 a; says $T:00:25,000 a x; says $T:01:10,000 b x; } > both.log
    json both.log
    [[ $output == *'"node_at_least_ms":15000'* ]]
}

@test "OpenSearch says far below the entry why its checks failed" {
    gives_up() { # CAUSE
        entry c.c.Coordinator 00:32,000 b 'cluster-manager node [{a}{id}] failed, restarting discovery'
        echo 'org.opensearch.OpenSearchException: node [{a}{id}] failed [3] consecutive checks'
        frames
        echo "Caused by: $1"
        changed $T:00:32,000 b a '' 5
    }
    { gives_up 'X: [a][internal:coordination/fault_detection/leader_check] request_id [1] timed out after [2000ms]'
      changed $T:00:33,000 b '' c 6; } > timeout.log
    answer timeout.log
    [[ $output == *"accepted no updates for at least 7.0 s."* ]]
    { gives_up 'X: rejecting leader check since [{b}{id}] has been removed from the cluster'
      complains $T:00:52,000 b; } > removed.log
    answer removed.log
    [[ $output == *"No election found."*"b lost contact with its master for 20.0 s or more"*"The master had removed it from the cluster."* ]]
    sed 's/failed \[3\] consecutive checks/failed health checks/; /^Caused/d' timeout.log > health.log
    answer health.log
    [[ $output == *"5 to 6  master was unhealthy" ]]
}

@test "a master that waits for a node holds up the cluster without an election" {
    { waits 00:10,000 a 10s 11 '{d}{id} [SENT_PUBLISH_REQUEST]'
      waits 00:30,000 a 30s 11 '{d}{id} [SENT_PUBLISH_REQUEST]'
      waits 00:40,500 a 10s 12 '{d}{id} [SENT_PUBLISH_REQUEST]'
      waits 09:00,000 a 10s 13 '{d}{id} [SENT_APPLY_COMMIT]'; } > a.log
    answer a.log
    [[ $output == *"stopped accepting updates 2 times; the longest stall lasted for at least 40.5 s, at 2026-01-01 00:00. The master was waiting for d."* ]]
    json a.log
    [[ $output == *'"stalls":[{'*'"not_working_at_least_ms":40500'*'"waited_for":"d"'* ]]
    { changed $T:20:00,000 a a '' 5; changed $T:20:02,000 a '' a 6; } >> a.log
    answer a.log
    [[ $output == *"accepted no updates for at least 52.5 s in total."* ]]
}

@test "a reset connection is told from a restart" {
    comes_back() { # PROCESS REMARK
        removes 00:00,000 a '{d}{id}{old}{x} reason: disconnected' 5 11
        entry c.s.MasterService 00:01,000 a "node-join[{d}{id}{$1}{x} $2], term: 5, version: 12, delta: added {x}"
    }
    comes_back old 'joining, removed [1s/1000ms] ago with reason [disconnected]' > reset-8.log
    comes_back old 'join existing leader' > reset-7.log
    comes_back new 'joining after restart, removed [1s/1000ms] ago with reason [disconnected]' > restart-8.log
    comes_back new 'join existing leader' > restart-7.log
    for version in 7 8; do
        answer reset-$version.log
        [[ $output == *"d (disconnected, kept running)."*"connection between d and its master was closed or reset"* ]]
        answer restart-$version.log
        [[ $output == *"d (disconnected, restarted)." ]]
    done
}

@test "who left: versions 7.0 to 7.3, a failed health check, and a master that stops" {
    { removes 00:00,000 a '{d}{id}{old}{x} lagging, {e}{id}{old}{x} reason: health check failed' 5 11
      says $T:05:00,000 a 'stopping ...'
      removes 05:00,100 a '{f}{id}{old}{x} reason: disconnected' 5 12; } > a.log
    answer a.log
    [[ $output == *"left the cluster 2 times: d (lagging), e (disk health check failed)."* ]]
    json a.log
    [[ $output == *'"cause":"checks","detail":"unhealthy","node":"e"'* ]]
}

@test "a full or hanging disk, an expired certificate and another cluster's data are named" {
    below() { # TIME NODE EXCEPTION
        says "$T:$1" "$2" failed
        frames
        echo "Caused by: $3"
    }
    { below 00:00,000 a 'java.io.IOException: No space left on device'
      says $T:00:00,000 a 'health check of [/data] failed'
      changed $T:00:01,000 b a '' 5
      changed $T:00:02,000 b '' c 6
      below 02:00,000 a 'java.io.IOException: No space left on device'; } > disk.log
    answer disk.log
    [[ $output == *"a had a full disk, from 2026-01-01 00:00 to 2026-01-01 00:02;"*"5 to 6  unknown; full disk (a)" ]]
    says $T:05:00,000 a 'health check of [/data] took [180000ms] which is above the warn threshold of [5s]' > hangs.log
    answer hangs.log
    [[ $output == *"a was stalled by slow disk I/O, from 2026-01-01 00:02 to 2026-01-01 00:05;"* ]]
    { changed $T:00:00,000 a c '' 5
      below 00:01,000 a 'java.security.cert.CertificateExpiredException: NotAfter: Wed Dec 31 23:00:00 UTC 2025'
      complains $T:00:20,000 a; } > tls.log
    answer tls.log
    [[ $output == *"a reported an expired certificate, at"*"no quorum; expired certificate (a)" ]]
    below 00:00,000 a 'X: join validation on cluster state with a different cluster uuid x than local cluster uuid y' > uuid.log
    below 00:00,000 b 'X: This node previously joined a cluster with UUID [x] and is now trying to join a different cluster' >> uuid.log
    json uuid.log
    [[ $output == *'"node":"a","problem":"data of another cluster"'*'"node":"b","problem":"data of another cluster"'* ]]
}

@test "a different cluster.name and seed hosts without an address are named" {
    local names='remote cluster name [secret] does not match local cluster name [other]'
    { entry d.HandshakingTransportAddressConnector 00:00,000 a 'handshake failed for [connectToRemoteMasterNode[192.0.2.1:9300]]'
      echo "java.lang.IllegalStateException: handshake with [{b}{id}] failed: $names"; } > below.log
    entry d.PeerFinder 00:00,000 a "address [192.0.2.1:9300], node [unknown] discovery result: handshake with [{b}{id}] failed: $names" > within.log
    for file in below.log within.log; do
        answer $file
        [[ $output == *"a refused to connect to a node with a different cluster.name, at 2026-01-01 00:00; its log says \"$names\"."* ]]
        run rejoin logs --anonymize $file
        [[ $output == *"a different cluster.name"* && $output != *secret* ]]
    done
    complains $T:00:00,000 a | sed 's/; node term/; discovery will continue using [] from hosts providers&/' > seeds.log
    answer seeds.log
    [[ $output == *"a had no seed addresses for discovering other nodes, at 2026-01-01 00:00; check discovery.seed_hosts"* ]]
}

@test "a join that fails again and again is explained by its last cause" {
    # refused NODE CAUSE TIME...
    refused() {
        local time
        for time in "${@:3}"; do
            entry c.c.JoinHelper "$time,000" "$1" 'failed to join {c}{id} with JoinRequest{}'
            echo 'a.RemoteTransportException: [c][internal:cluster/coordination/join]'
            frames
            echo 'Caused by: java.lang.IllegalStateException: failure when sending a validation request'
            frames
            echo "Caused by: $2"
            frames
        done
    }
    local old='IllegalStateException: node version [8.18.2] may not join a cluster'
    refused a "java.lang.$old" 00:00 00:10 00:20 > a.log
    refused b 'a.BException: index [secret] is too old' 00:00 00:10 00:20 > b.log
    answer a.log b.log
    [[ $output == *"a repeatedly failed to join the cluster, at 2026-01-01 00:00; its log says \"$old\"."* ]]
    [[ $output == *'b repeatedly failed to join'*'index [secret] is too old'* ]]
    [[ $(rejoin logs --anonymize b.log) != *secret* ]]

    refused a "java.lang.$old" 00:00 00:10 00:11 > twice.log
    refused a 'a.CoordinationStateRejectedException: received a newer join' 00:00 00:10 00:20 > election.log
    refused a 'a.BException: a different cluster uuid' 00:00 00:10 00:20 > known.log
    for file in twice.log election.log known.log; do
        [[ $(rejoin logs $file) != *repeatedly* ]]
    done
}
