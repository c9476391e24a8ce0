#!/usr/bin/env bats
# The download of Elasticsearch behind a proxy. Maven is real; its mirror and the proxy are one fake that refuses everything.
# bats file_tags=slow
load ../common/sim_common.bash

setup() {
    mvn --version || skip "needs Maven"
    root=$(realpath "$BATS_TEST_DIRNAME/../../..")
    cd "$BATS_TEST_TMPDIR" || return 1
    python3 - > seen 2> log 3>&- << 'END' &
import base64, http.server, os

# Maven asks in parallel, and print would mix the lines of two threads.
def note(line):
    os.write(1, f"{line}\n".encode())

class Proxy(http.server.BaseHTTPRequestHandler):
    def do_CONNECT(self):
        login = self.headers.get("Proxy-Authorization", "").removeprefix("Basic ")
        note(f"CONNECT {self.path} {base64.b64decode(login).decode()}")
        self.send_response(403 if login else 407)
        self.send_header("Proxy-Authenticate", 'Basic realm="proxy"')
        self.end_headers()

    def handle(self):
        if self.rfile.peek(1).startswith(b"C"):
            super().handle()
        else:
            note("direct")

server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy)
note(f"127.0.0.1:{server.server_port}")
server.serve_forever()
END
    proxy_pid=$!
    wait_for test -s seen
    address=$(< seen)
    mkdir .m2
    echo "<settings><mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf><url>https://$address/</url></mirror></mirrors></settings>" \
        > .m2/settings.xml
    unset {https,no}_proxy {HTTPS,NO}_PROXY
}

teardown() { [[ -z ${proxy_pid-} ]] || kill "$proxy_pid"; }

# download VARIABLE=VALUE...
download() {
    run env "$@" MAVEN_OPTS="-Duser.home=$PWD" make -C "$root" dist ES_VERSION=0 M2="$PWD/repository"
    echo "$output"
    [ "$status" -eq 2 ]
}

@test "the proxy gets its password, which is neither printed nor stored" {
    download https_proxy="http://dom%5Cme:secret%40<&%@$address/" no_proxy=.example.org,10.0.0.0/8
    grep -Fx "CONNECT $address dom\\me:secret@<&%" seen
    [[ $output == *"names the proxy $address"* && $output != *secret* ]]
    run grep -r secret repository .m2
    [ "$status" -eq 1 ]
}

@test "a host in no_proxy is reached directly, and the next attempt is not answered from Maven's cache" {
    download HTTPS_PROXY="$address" no_proxy="example.org, 127.0.0.1"
    [ "$(sed 1d seen | sort -u)" = direct ]
    download HTTPS_PROXY="$address"
    grep CONNECT seen
}

@test "a proxy that Maven cannot use is reported without its password" {
    download https_proxy="socks5://me:secret@$address"
    [[ $output == *"https_proxy is ignored"* && $output != *secret* ]]
    [ "$(sed 1d seen | sort -u)" = direct ]
}
