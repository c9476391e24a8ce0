#!/usr/bin/env bats
# The study of latency: its tables follow from its recordings, and its script delays only the traffic between the nodes.
# bats file_tags=slow

bats_require_minimum_version 1.5.0

setup() {
    study=$(realpath "$BATS_TEST_DIRNAME/../../../data/studies/latency")
    cd "$BATS_TEST_TMPDIR" || return 1
}

# rows MILLISECONDS: the rows of both tables, for the recording in drill.sqlite
rows() {
    rejoin summary drill.sqlite --format json | python3 -c 'import json, sys
summary, head = json.load(sys.stdin), f"| {sys.argv[1]} ms"
for line in sys.argv[2].split():
    size, median_terms, most_terms = line.split("|")
    of = {row["metric"]: row for row in summary["rows"] if row["factors"]["master_eligible"] == int(size)}
    assert of["usable"]["n"] >= 12, of
    print(head, size, "{reelection[p50]:.2f} s | {usable[p50]:.2f} s | {usable[max]:.2f} s | {rejoin[p50]:.1f} s".format(**of),
          median_terms, most_terms + " |", sep=" | ")
for set_up, line in zip(summary["answer"]["set_ups"][1:], sys.argv[3].split()):
    cells = [("**{}**" if set_up["differences"][metric]["verdict"] == "shown" else "{}").format(
             "{shift:+.{d}f} ({shift_lo:+.{d}f} to {shift_hi:+.{d}f})".format(d=digits, **set_up["differences"][metric]))
             for metric, digits in (("reelection", 2), ("usable", 2), ("rejoin", 1))]
    print(head, set_up["factors"]["master_eligible"], *cells, "{2} ± {3} |".format(*line.split("|")), sep=" | ")' \
        "$1" "$(sqlite3 drill.sqlite < "$study/terms.sql")" \
        "$(sqlite3 drill.sqlite < "$study/../three-four-five/first-change.sql")"
}

@test "the tables state what the recordings say" {
    for ms in 0 2 80; do
        xz -dc "$study/recordings/${ms}ms.sqlite.xz" > drill.sqlite
        rows "$ms"
    done | sort > recorded
    [ "$(wc -l < recorded)" -eq 15 ]
    grep -E '^\| [0-9]+ ms \| [345] \|' "$study/README.md" | sort | diff - recorded
}

@test "the script refuses what is not a round trip" {
    for value in 80ms -1 1001; do
        run -2 "$study/run" "$value"
        [[ $output == *"expected a round trip of 0 to 1000 milliseconds, such as 80, got '$value'" ]]
    done
}

@test "the script delays handshakes and data on the transport ports alone, and passes on the exit code" {
    unshare --net iptables -A INPUT -j NFQUEUE 2> /dev/null || skip "needs root, and a kernel with netfilter queues"
    mkdir -p data/studies/latency
    cp "$study/run" data/studies/latency
    cat > drill << 'END'
#!/usr/bin/env python3
import socket, subprocess, sys, time


def queued_packets():
    return int(subprocess.check_output(["iptables", "-nvxL", "INPUT", "1"]).split()[0])


def exchange(port):
    """Returns the seconds of the handshake, and of one request with its response."""
    with socket.create_server(("127.0.0.1", port)) as server:
        begin = time.monotonic()
        client = socket.create_connection(("127.0.0.1", port))
        connected = time.monotonic()
        peer = server.accept()[0]
        client.send(b"?")
        peer.send(peer.recv(1))
        client.recv(1)
        return connected - begin, time.monotonic() - connected


assert "--set=cluster.ports.transport=9300" in sys.argv and sys.argv[-1] == "--resume", sys.argv
for port in (9300, 9304, 9308):
    assert min(exchange(port)) >= 0.2, port
# Each exchange has at least five packets, whereas the script's own probes send only a few each second.
before = queued_packets()
for _ in range(1000):
    exchange(9200)
assert queued_packets() - before < 1000
hook = next(word for word in sys.argv if "hooks.before_trial=" in word).split("=", 2)[2]
assert subprocess.run(["sh", "-c", hook]).returncode == 0
assert subprocess.run(["unshare", "--net", "sh", "-c", hook]).returncode == 1
sys.exit(4)
END
    chmod +x drill
    REJOIN=./drill run -4 data/studies/latency/run 200 --resume
    echo "$output"
    awk '{ for (i = 1; i < NF; i++) if ($i == "maximum") most = $(i + 1) } END { exit !(most >= 100) }' build/latency/200ms.txt
}
