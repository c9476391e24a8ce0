#!/usr/bin/env bats
# rejoin logs: how things stand when the logs end, and the errors that keep a node away.
# The servers' words are those of Elasticsearch 7.17, 8.19 and 9.2, and of OpenSearch 2.19 and 3.3.
# bats file_tags=thorough

load logs_common.bash

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
}

T=2026-01-01T00
START='version[9], pid[1], build[x]'
UNKNOWN='java.lang.IllegalArgumentException: unknown setting [node.secret]'

# ending FILE...: as answer, but the lines of --anonymize must also tell who is not back
ending() {
    local sent
    sent=$(rejoin logs --anonymize "$@")
    diff <(grep '^  ! .*\(back\|master-eligible\)' <<< "$sent" | sed 's/n[0-9]/n/g') \
        <(grep '^\[' <<< "$sent" | rejoin logs - | grep '^  ! .*\(back\|master-eligible\)' | sed 's/n[0-9]/n/g')
    [[ $sent != *secret* ]]
    answer "$@"
}

added() { # TIME NODE VERSION LIST
    entry c.s.ClusterApplierService "$1" "$2" "added {$4}, term: 6, version: $3, reason: x"
}

fails() { # TIME NODE [ERROR]
    says "$T:$1,000" "$2" "$START"
    entry b.Elasticsearch "$1,900" "$2" 'fatal exception while booting Elasticsearch'
    echo "${3:-$UNKNOWN}"
    frames
}

# The master a is stopped at 10:00, and b takes over.
write_failover() {
    { changed $T:00:00,000 a '' a 5; says $T:10:00,000 a 'stopping ...'; } > a.log
    for node in b c; do
        { changed $T:00:00,000 $node '' a 5
          added 00:01,000 $node 10 "$(member a), $(member b), $(member c), $(member d dr)"
          changed $T:10:00,100 $node a '' 5
          VERSION=11 changed $T:10:00,500 $node '' b 6
          removed 10:01,000 $node a 6 12
          frames
          says $T:59:00,000 $node x; } > $node.log
    done
}

# a has elected itself, and is stopped at 10:00.
write_only_node() {
    { VERSION=1 won $T:00:00,000 a 1 | sed 's/\[2\] nodes/[1] nodes/'
      VERSION=1 changed $T:00:00,000 a '' a 1
      says $T:10:00,000 a 'stopping ...'; } > a.log
}

@test "an old master that stays away is named, with what that means for the quorum" {
    write_failover
    ending a.log b.log c.log
    [[ $output == *"! a was stopped at 2026-01-01 00:10:00, and had not returned by the end of these logs."* ]]
    [[ $output == *"! Of the 3 master-eligible nodes mentioned in these logs, 2 are left, so unless there are others, the cluster cannot afford to lose another one."* ]]
    ending c.log
    [[ $output == *"! a left the cluster at 2026-01-01 00:10:01, and had not returned"*"cannot afford to lose another one."* ]]
    { fails 11:00 a; fails 16:00 a; } >> a.log
    ending a.log b.log c.log
    [[ $output == *'a failed to start 2 times, from'*'says "IllegalArgumentException: unknown setting [node.secret]".'*"; 2 starts failed."* ]]
    [[ $output == *"accepted no updates for at least 0.9 s"* ]]
    json a.log b.log c.log
    [[ $output == *'"absent":[{"failed_starts":2,"how":"stopped","master_eligible":true,"node":"a","since":"2026-01-01T00:10:00'* ]]
    [[ $output == *'"quorum":[{"master_eligible":3,"remaining":2,"state":"no spare"}]'*'"warnings":["a was stopped'* ]]
    rejoin logs --timezone UTC a.log b.log c.log --db past.sqlite
    rejoin verify past.sqlite
    rejoin page past.sqlite -o page.html
    grep -q 'a was stopped at 2026-01-01 00:10:00, and had not returned' page.html
    rejoin summary past.sqlite | grep -F '! a was stopped at 2026-01-01 00:10:00, and had not returned'
}

@test "a cluster that has removed a node is not called down" {
    { removes 10:00,000 a "$(member c)" 5 12; removed 10:00,100 a c 5 12; } > a.log
    { added 00:01,000 b 10 "$(member c)"; removed 10:00,100 b c 5 12; } > b.log
    ending a.log b.log
    [[ $output == *"Of the 2 master-eligible nodes mentioned in these logs, 1 is left, so unless"* ]]
    ending b.log
    [[ $output == *"These logs do not say how many master-eligible nodes are left"* ]]
}

@test "the console's report of an exit is no crash if the node was stopped, or goes on" {
    local heap='Terminating due to java.lang.OutOfMemoryError: Java heap space'
    { changed $T:00:00,000 a '' a 5; says $T:05:00,000 a x; frames; echo "$heap"; } > a.log
    answer a.log
    [[ $output == *"fatal error"* ]]
    says $T:07:00,000 a x >> a.log
    answer a.log
    [[ $output != *"fatal error"* && $output != *"not back"* ]]
    # A log with only warnings would not show a restart.
    sed -i 's/INFO /WARN /' a.log
    answer a.log
    [[ $output == *"fatal error"* ]]
    { changed $T:00:00,000 a '' a 5; says $T:05:00,000 a 'stopping ...'; frames
      echo 'ERROR: Elasticsearch exited unexpectedly, with exit code 143'; } > a.log
    answer a.log
    [[ $output != *"fatal error"* && $output == *"a was stopped"* ]]
}

@test "any log can show that a node is back" {
    write_failover
    mkdir own master follower json later
    for folder in own master follower json later; do cp ./*.log $folder; done
    { says $T:11:00,000 a "$START"; VERSION=13 changed $T:11:10,000 a '' b 6; } >> own/a.log
    entry c.s.MasterService 59:10,000 b "node-join[$(member a) joining], term: 6, version: 13, delta: added {x}" >> master/b.log
    added 59:10,000 c 13 "$(member a)" >> follower/c.log
    echo '{"@timestamp":"2026-01-01T00:59:10.000Z","message":"added {{a}{id}}, term: 6, version: 13, reason: x","log.logger":"o.e.c.s.A","node.name":"c"}' >> json/c.log
    added 59:10,000 a 20 "$(member e)" > later/a.log
    for folder in own master follower json later; do
        json $folder
        [[ $output == *'"absent":[]'*'"quorum":[]'* ]]
    done
    run rejoin logs --timezone UTC follower --until 2026-01-01T00:30
    [[ $output == *"a was stopped at"*"had not returned"* ]]
    # by a clock that is behind
    added 10:00,000 c 13 "$(member a)" > c.log
    json b.log c.log
    [[ $output == *'"absent":[]'* ]]
}

@test "the quorum depends on the roles of the absent nodes, and on how many are left" {
    gone() { # MEMBERS NODE...
        added 00:00,000 z 10 "$1"
        for node in "${@:2}"; do removed 01:00,000 z "$node" 6 11; done
    }
    local three
    three="$(member a), $(member b), $(member z)"
    gone "$three, $(member d dr)" d > data.log
    ending data.log
    [[ $output == *"d left the cluster"*"the quorum is not affected." ]]
    gone "$three" d > unknown.log
    ending unknown.log
    [[ $output == *"do not show whether any of the absent nodes is master-eligible"* ]]
    gone "$three, $(member c), $(member d)" a > five.log
    ending five.log
    [[ $output == *"Of the 5 "*" 4 are left, which is enough for a quorum." ]]
    { gone "$three" a; says $T:02:00,000 b 'stopping ...'; } > one.log
    ending one.log
    [[ $output == *"b was stopped"*"a left"*"1 is left, which may be too few for a quorum." ]]
    gone "$three" p{1..7} > pods.log
    run rejoin logs pods.log
    [[ $output == *"p4 left"*"p5, p6 and p7 have been absent since 2026-01-01 00:01:00 or earlier."* ]]
}

@test "a real log names three master-eligible nodes" {
    json "$BATS_TEST_DIRNAME/../../cases/logs/opensearch-2.19.1/failover.log"
    [[ $output == *'"node":"n2"'*'"quorum":[{"master_eligible":3,"remaining":2,'* ]]
}

@test "if the only node cannot start, that is an outage" {
    write_only_node
    { fails 11:00 a; fails 50:00 a; } >> a.log
    ending a.log
    [[ $output == *"accepted no updates for at least 2400.9 s."*"a is the only master-eligible node, so the cluster is down."* ]]
    rejoin logs --timezone UTC a.log --db past.sqlite
    rejoin verify past.sqlite
    run rejoin gate past.sqlite --require 'lasting.max<30m'
    [ "$status" -eq 1 ]
    # Another node may have taken over.
    { sed 2q a.log; added 01:00,000 a 2 "$(member b)"; sed 1,2d a.log; } > grown.log
    json grown.log
    [[ $output == *'"at_least_ms":0'* && $output != *'"state":"lost"'* ]]
    sed 's/{dim}/{d}/' grown.log > data.log
    json data.log
    [[ $output == *'"at_least_ms":2400900'* ]]
    # Without its election, the log does not prove that it was alone.
    sed 1,3d a.log > loop.log
    json loop.log
    [[ $output == *'"open":[]'*'"state":"unknown"'*"2 starts failed"* ]]
    # When it crashed is not known, only that it was down at its first start.
    { grep -v stopping a.log; says $T:55:00,000 a "$START"; changed $T:56:00,000 a '' a 2; } > crashed.log
    json crashed.log
    [[ $output == *'"absent":[]'*'"at_least_ms":2700000,"at_most_ms":3360000'* ]]
    # --until ends the logs while it is down, but the outage keeps its end.
    { cat a.log; says $T:55:00,000 a "$START"; changed $T:56:00,000 a '' a 2; says $T:59:00,000 a x; } > back.log
    json back.log --timezone UTC --until 2026-01-01T00:30
    [[ $output == *'"failed_starts":1'*'"without_master_ms":2760000'*'"open":[]'* ]]
}

@test "a second process that fails beside a running node is no absence" {
    write_only_node
    { sed 2q a.log; fails 11:00 a 'java.lang.IllegalStateException: failed to obtain node locks, tried [/secret]'; } > locked.log
    { sed 2q a.log; fails 11:00 a; says $T:30:00,000 a 'creating index'; } > runs-on.log
    for file in locked.log runs-on.log; do
        json $file
        [[ $output == *'"absent":[]'*'"at_least_ms":0'*'"problem":"failed start"'* ]]
    done
    sed 1,2d locked.log > never-ran.log
    ending never-ran.log
    [[ $output == *"a has been absent since 2026-01-01 00:11:00 or earlier"* ]]
    cat a.log never-ran.log > owner.log
    ending owner.log
    [[ $output == *'says "failed to obtain node locks, tried [/secret]"'*"so the cluster is down"* ]]
}

@test "the error of a failed start is quoted, in the words of each version" {
    local checks='max file descriptors [20000] is too low'
    { entry b.Elasticsearch 00:04,000 a "fatal exception while booting Elasticsearch $UNKNOWN"; } > console.log
    { entry b.Bootstrap 00:04,000 a Exception; echo "$UNKNOWN"; frames
      entry b.OpenSearchUncaughtExceptionHandler 00:04,100 a 'uncaught exception in thread [main]'
      echo "org.opensearch.bootstrap.StartupException: $UNKNOWN"; frames
      echo 'uncaught exception in thread [main]'; } > uncaught.log
    printf '%s\n' '{"timestamp": "2026-01-01T00:00:04,000Z", "component": "o.o.b.X", "node.name": "a", "message": "uncaught exception in thread [main]", ' \
        "\"stacktrace\": [\"org.opensearch.bootstrap.StartupException: $UNKNOWN\"," '"at a.B.c(B.java:1)"] }' > broken.json
    printf '%s\n' '{"@timestamp":"2026-01-01T00:00:04.000Z","message":"fatal exception while booting Elasticsearch","log.logger":"org.elasticsearch.bootstrap.Elasticsearch","elasticsearch.node.name":"a","error.stack_trace":"'"$UNKNOWN"'\n\tat a.B.c"}' > ecs.json
    # The entry is the last of the lines that are read below another.
    { says $T:00:00,000 a "$START"; for _ in {1..7}; do says $T:00:01,000 a x; done; fails 00:04 a | sed 1d; } > eighth.log
    for file in console.log uncaught.log broken.json ecs.json eighth.log; do
        ending $file
        [[ $output == *'a failed to start, at 2026-01-01 00:00; its log says "IllegalArgumentException: unknown setting [node.secret]".'*"1 start failed."* ]]
    done
    { entry b.Elasticsearch 00:04,000 a 'node validation exception'
      printf '%s\n' '[1] bootstrap checks failed. You must' "bootstrap check failure [1] of [1]: $checks; for more information see [x]"
      echo 'ERROR: Elasticsearch exited unexpectedly, with exit code 78'; } > checks-8.log
    { says $T:00:00,000 a "$START"; printf '%s\n' 'ERROR: [1] bootstrap checks failed' "[1]: $checks"; } > checks-console.log
    for file in checks-8.log checks-console.log; do
        ending $file
        [[ $output == *"its log says \"bootstrap check failed: $checks\"."*"1 start failed."* && $output != *fatal* ]]
    done
}

@test "an error stays text" {
    fails 00:00 a $'java.io.IOException: *a* <b> \e]0;c\a https://me:hunter22@host/'"$(printf '%300s' x)" > a.log
    run rejoin logs a.log
    [[ $output == *'says "IOException: *a* <b>'*'..."'* && $output != *$'\e'* && $output != *hunter22* ]]
    run rejoin logs a.log --format md
    [[ $output == *'  * a failed'*'\*a\* \<b\>'* ]]
}

@test "a fatal error of a running master is the cause of the election" {
    write_failover
    { sed 1q a.log
      for thread in 4 5; do
          entry b.OpenSearchUncaughtExceptionHandler "09:59,00$thread" a "fatal error in thread [Thread-$thread], exiting"
          echo 'java.lang.OutOfMemoryError: Java heap space'
      done; } > thread.log
    ending thread.log b.log
    [[ $output == *'a exited with a fatal error, at 2026-01-01 00:09; its log says "OutOfMemoryError: Java heap space".'* ]]
    [[ $output == *"a crashed at 2026-01-01 00:09:59, and had not returned"*"master crashed; fatal error (a)" ]]
    # The JVM writes no time.
    { sed 1q a.log; says $T:05:00,000 a x; frames
      printf '%s\n' 'Terminating due to java.lang.OutOfMemoryError: Java heap space' 'ERROR: Elasticsearch exited unexpectedly, with exit code 3'; } > jvm.log
    ending jvm.log b.log
    [[ $output == *'fatal error, at 2026-01-01 00:05 or later; its log says "OutOfMemoryError'*"a crashed at 2026-01-01 00:05:00 or later,"* ]]
}

@test "certificates that the nodes do not trust are named, but not those of clients" {
    local pkix='javax.net.ssl.SSLHandshakeException: PKIX path building failed: unable to find valid certification path'
    local alert='Exception during establishing a SSL connection: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown'
    below() { entry "$1" 00:00,000 a "$2"; frames; echo "Caused by: $3"; }
    below t.TcpTransport 'exception caught on transport layer [Netty4TcpChannel{}], closing connection' "$pkix" > node-1.log
    below t.OutboundHandler 'send message failed [channel: Netty4TcpChannel{}]' 'X: PKIX path validation failed: Path does not chain with any of the trust anchors' > node-2.log
    entry t.n.s.SecureNetty4Transport 00:00,000 a "$alert" > node-3.log
    entry x.c.s.t.n.SecurityNetty4Transport 00:00,000 a "client did not trust this server's certificate, closing connection Netty4TcpChannel{}" > node-4.log
    entry c.s.DiagnosticTrustManager 00:00,000 a 'failed to establish trust with server at [b]; the [CN=b] certificate is not trusted in this ssl context ([xpack.security.transport.ssl])' > node-5.log
    for file in node-*.log; do
        answer "$file"
        [[ $output == *"a logged a failed connection between nodes, caused by an untrusted certificate, at"* ]]
    done
    { entry h.n.s.SecureNetty4HttpServerTransport 00:00,000 a "$alert"
      entry h.AbstractHttpServerTransport 00:00,000 a "http client did not trust this server's certificate, closing connection Netty4HttpChannel{}"
      below r.RepositoriesService 'failed to verify repository' "$pkix"; } > others.log
    json others.log
    [[ $output == *'"problems":[]'* ]]
}

@test "the first warning is not taken for a start" {
    for time in 00:00 00:10 00:20; do
        says "$T:$time,000" a 'master not discovered yet, this node has not previously joined a bootstrapped cluster'
    done > a.log
    answer a.log
    [[ $output == *"* a waited to join a cluster for 20.0 s or more, from 2026-01-01 00:00 or earlier."* ]]
    [[ $output == *"! a has had no master since 2026-01-01 00:00:00 or earlier, and has not joined"* && $output != *start* ]]
    changed $T:00:30,000 a '' b 5 >> a.log
    answer a.log
    [[ $output == *"for 30.0 s or more, from"* && $output != *start* && $output != *"!"* ]]
}
