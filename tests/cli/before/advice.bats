#!/usr/bin/env bats
# A user of each common installation begins with the README's command, and does what rejoin prints until check passes.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031,SC2016 # bats's; the stand-ins expand their own variables
load ../common/sim_common.bash

# certificate NAME ALTERNATIVE_NAMES: NAME.pem, signed by ca.crt
certificate() {
    local new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes)
    [ -e ca.crt ] || "${new[@]}" -keyout ca.key -out ca.crt -subj /CN=ca
    "${new[@]}" -keyout - -out - -subj "/CN=$1" -CA ca.crt -CAkey ca.key -addext "subjectAltName=$2" > "$1.pem"
}

setup_file() {
    command -v ssh > /dev/null || return 0
    cd "$BATS_FILE_TMPDIR" || return 1
    certificate service DNS:search,DNS:search.logs.svc
    certificate demo DNS:localhost,DNS:node-0.example.com,IP:127.0.0.1
    for name in n1 n2 n3; do certificate "$name" "DNS:$name"; done
    ssh-keygen -q -t ed25519 -N '' -f host-key
    mkdir bin
    # The real ssh reads the configuration. Like it, this refuses an unknown host in batch mode, and otherwise accepts it.
    cat > bin/ssh << END
#!/bin/bash
real=("$(command -v ssh)" -F "\$HOME/ssh_config" -oUserKnownHostsFile="\$HOME/known_hosts")
END
    cat >> bin/ssh << 'END'
[ "$1" != -G ] || exec "${real[@]}" "$@"
host=$("${real[@]}" -G "$@" 2> /dev/null | sed -n 's/^hostname //p')
[[ $host == 10.* ]] && address=$host || address=$(sed -n "s/ $host\$//p" /etc/hosts)
[ -n "$address" ] || { echo "ssh: Could not resolve hostname $host" >&2 && exit 255; }
if ! grep -q "^$host " "$HOME/known_hosts"; then
    [[ $* != *BatchMode* ]] || { echo "Host key verification failed." >&2 && exit 255; }
    echo "$host $(< "$HOME/host-key.pub")" >> "$HOME/known_hosts"
fi
[ "$1" != -fNL ] || exec forward-port "${2%%:*}" "$address"
cat "$HOME/sim/pid-n${address: -1}"
END
    cat > bin/kubectl << 'END'
#!/bin/bash
[ "$1" != config ] || exit 1
[[ $* == "--namespace logs port-forward "* ]] && forward-port "${5%%:*}" "$4"
exec sleep infinity
END
    cat > bin/forward-port << 'END'
#!/bin/bash
echo "$2" > "$HOME/sim/forward-$1"
while [ -e "$HOME/sim/forward-$1" ]; do sleep 0.02; done
touch "$HOME/forwarded-$1"
END
    chmod +x bin/*
}

# The namespaces have their own addresses and /etc/hosts, and no process outlives them.
setup() {
    command -v ssh > /dev/null || skip "ssh is not installed"
    unshare -n -m -p -f --mount-proc true 2> /dev/null || skip "namespaces need privileges"
    cd "$BATS_TEST_TMPDIR" || return 1
    cp "$BATS_FILE_TMPDIR"/{*.pem,ca.crt,host-key.pub} .
    touch ssh_config known_hosts
    echo '127.0.0.1 localhost' > hosts
    echo 'hosts: files' > nsswitch.conf
    unshare -n -m -p -f --kill-child --mount-proc sh -ec 'ip link set lo up; ip route add local 10.77.0.0/24 dev lo
        mount --bind hosts /etc/hosts; mount --bind nsswitch.conf /etc/nsswitch.conf; touch entered; exec sleep 1800' 3>&- &
    holder=$!
    wait_for test -e entered
    export DOCKER_HOST=unix:///nonexistent
    fakes=$BATS_TEST_DIRNAME/../../fake
    api=(--set "cluster.kubernetes.host=unix://$PWD/api")
}

teardown() {
    [ -z "${holder:-}" ] || { kill -KILL "$holder" && wait "$holder"; } 2> /dev/null || true
}

inside() { nsenter -t "$holder" -n -m --pid="/proc/$holder/ns/pid_for_children" --wd="$PWD" "$@" 3>&-; }
as_user() { HOME=$PWD PATH=$PWD/bin:$BATS_FILE_TMPDIR/bin:$PATH inside bash -c "$1"; }

# cluster PREFIX FIRST SCENARIO: three nodes; see sim_places.py
cluster() {
    mkdir sim
    printf '{"nodes": [["%s", "md", {}], ["%s", "md", {}], ["%s", "md", {}]]}' "$1$2" "$1$(($2 + 1))" "$1$(($2 + 2))" > layout
    SIM_PROMPT=1 inside python3 "$fakes/sim_cluster.py" sim layout &> sim/said &
    wait_for test -e sim/plan.yml
    inside python3 "$fakes/sim_places.py" sim "$3" &> places.said &
    wait_for test -e sim/places
}

# pods NETWORK SCENARIO_MEMBERS: es-0 to es-2, which want a password
pods() {
    cluster es- 0 "{\"network\": \"$1\", $2}"
    touch sim/need-auth
    printf '{"es-0": {"status": {"podIP": "%s"}}, "es-1": {"status": {"podIP": "%s"}}, "es-2": {"status": {"podIP": "%s"}}}' \
        "$1".1{1,2,3} > sim/twist
    inside python3 "$fakes/sim_kube.py" sim api &> api.said &
    wait_for test -S api
}

names() { printf '%s\n' "$@" >> hosts; }
knows() { for host; do echo "$host $(< host-key.pub)"; done >> known_hosts; }

# Does the steps in $output, and sets $command to the one that they end with.
take_steps() {
    local line port
    for line in "${lines[@]}"; do
        case $line in
            "  Copy the CA certificate "*) cp ca.crt "$(basename "$line" .)" ;;
            "  Export the password "*) export "$(grep -o '[A-Z]*_PASSWORD' <<< "$line")=secret" ;;
            "    rejoin "*) command=$line ;;
            "    ssh "* | "    forward"*) echo "$line" ;;
            *"accept it with '"*) grep -oP "accept it with '\K[^']+" <<< "$line" ;;
        esac
    done > steps
    as_user ". ./steps" > steps.said 2>&1 || { cat steps steps.said && false; }
    while read -r port; do wait_for test -e "forwarded-$port"; done < <(grep -oE '\b192[0-9]{2}\b' steps)
}

# follows N ARG...: begins with "rejoin init ARG...", and gets to "ready" with N runs of init. No advice may come twice.
follows() {
    local command="rejoin init -o drill.yml ${*:2}" n_inits=0 advice
    touch given
    while :; do
        [[ $command != *"rejoin init "* ]] || n_inits=$((n_inits + 1))
        run as_user "$command"
        printf '$ %s\n%s\n' "$command" "$output" | tee -a said
        [[ $output != *--insecure* ]]
        [[ ${lines[-1]} != "ready: "* ]] || break
        if ((status == 0)); then
            command=${lines[-1]#Next: }
            continue
        fi
        advice=$(grep -E '^  !! |error: ' <<< "$output" | head -n 1)
        [ "$(grep -cxF -- "$advice" given)" -eq 0 ]
        echo "$advice" >> given
        take_steps
    done
    [ "$n_inits" -eq "$1" ]
}

has_hosts() { [ "$(grep -oP '^ +- "\K[^"]+' drill.yml | xargs)" = "$*" ]; }

@test "Elastic's chart, from inside Kubernetes: every pod is checked against the name of the Service" {
    pods 10.77.0 '"cert": "service.pem", "node": {"build_type": "docker"}, "also": {"10.77.0.100:9200": null}'
    names '10.77.0.100 search' '10.77.0.1'{'1 es-0','2 es-1','3 es-2'}.es.logs
    follows 2 --hosts search:9200 "${api[@]}"
    has_hosts https://es-{0,1,2}.es.logs:9200
    grep -F 'server_name: "search"' drill.yml

    local access="--hosts search:9200 --ca http_ca.crt --user elastic --password-env ES_PASSWORD"
    as_user "rejoin check $access" | grep -F 'ok 3 nodes respond'
    as_user "rejoin watch $access --for 1s --db watch.sqlite"
    [ "$(sqlite3 watch.sqlite 'SELECT count(*) FROM node')" -eq 3 ]
}

@test "Elastic's chart, from a laptop: each pod gets a forwarded port" {
    pods 10.88.0 '"cert": "service.pem", "node": {"build_type": "docker"}, "also": {"127.0.0.1:9200": "es-0"}'
    follows 2 --hosts localhost:9200 "${api[@]}"
    has_hosts https://localhost:1920{0,1,2}
    grep -Fx '    forward es-0 19200:9200' said
    # Whoever has forwarded all ports beforehand is not told to do it again.
    rm drill.yml given
    follows 2 --hosts localhost:19200,localhost:19201,localhost:19202 "${api[@]}"
    [ "$(grep -c 'forward()' said)" -eq 1 ]
}

@test "Elastic's chart, from a laptop: if the Service cannot be read, the cluster lists the pods in a further run" {
    pods 10.88.0 '"cert": "service.pem", "node": {"build_type": "docker"}, "also": {"127.0.0.1:9200": "es-0"}'
    touch sim/narrow
    follows 3 --hosts localhost:9200 "${api[@]}"
    has_hosts https://localhost:1920{0,1,2}
}

@test "OpenSearch's operator: the pods publish names that only they resolve" {
    pods 10.77.0 '"cert": "service.pem", "also": {"10.77.0.100:9200": null},
        "node": {"build_type": "tar", "build_flavor": null, "host": "{name}", "http": {"publish_address": "{name}/{ip}:9200"}}'
    names '10.77.0.100 search'
    follows 2 --hosts search:9200 "${api[@]}"
    grep -F 'addresses: {es-0: "10.77.0.11", es-1: "10.77.0.12", es-2: "10.77.0.13"}' drill.yml
}

@test "hosts with systemd: ssh gets the name or address by which it knows each host" {
    cluster n 1 '{}'
    # aliases
    printf 'Host n%s\n  HostName 10.77.0.1%s\n' 1 1 2 2 3 3 > ssh_config
    knows 10.77.0.1{1,2,3}
    follows 1 --hosts 10.77.0.11
    grep '^    via: .*"{node}"]$' drill.yml
    # addresses, although the hosts have names
    rm drill.yml
    : > ssh_config
    names '10.77.0.1'{'1 n1','2 n2','3 n3'}.example.com
    follows 1 --hosts n1.example.com
    has_hosts http://n{1,2,3}.example.com:9200
    # names that only the addresses lead to
    rm drill.yml
    : > known_hosts
    knows n{1,2,3}.example.com
    follows 1 --hosts 10.77.0.11
    [ ! -s given ]
}

@test "hosts with systemd: check shows the command that failed, and how to accept a host key" {
    cluster n 1 '{}'
    names '10.77.0.1'{'1 n1','2 n2','3 n3'}
    knows n1 n3
    follows 1 --hosts n1:9200
    grep "^  !! node n2: .*Host key verification failed; .*; the command was: ssh .* n2 'systemctl show " said
}

@test "pods that give no sign of it are found by asking Kubernetes, in the namespace of the context if need be" {
    pods 10.77.0 '"node": {"build_type": "tar"}'
    rm sim/need-auth
    touch sim/namespaced
    mkdir bin
    cat > bin/kubectl << 'END'
#!/bin/bash
case $* in
    "config current-context") echo lab ;;
    "config view "*--context=lab*) cat namespace ;;
    "proxy "*) ln -s "$PWD/api" "${2#*=}" && exec sleep infinity ;;
esac
END
    chmod +x bin/kubectl
    as_user 'rejoin init --hosts 10.77.0.11 -o other.yml' | grep 'if the nodes are pods: .*forbidden'
    printf logs > namespace
    follows 1 --hosts 10.77.0.11
    grep -F 'namespace: logs' drill.yml
}

# The real ssh starts a real sshd for each login, as inetd would. Its home folder is long, and does not exist.
real_logins() {
    [ -x /usr/sbin/sshd ] || skip "sshd is not installed"
    awk -F: -v OFS=: '$3 == 0 { $6 = "/home/firstname.lastname@corp.example.com"; $7 = "/bin/sh" } 1' /etc/passwd > passwd
    inside sh -ec 'mount --bind passwd /etc/passwd; mount -t tmpfs none /run; mkdir /run/sshd /run/tmp'
    ssh-keygen -q -t ed25519 -N '' -f key
    mkdir bin
    printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v ssh)" "$PWD/ssh_config" > bin/ssh
    printf '#!/bin/sh\n' > bin/sudo
    # shellcheck disable=SC2016 # the script expands it
    printf '#!/bin/sh\ncat %s/sim/pid-n${HOST#10.77.0.1}\n' "$PWD" > bin/systemctl
    cat > bin/host << END
#!/bin/sh
echo "\$1" >> $PWD/logins
exec /usr/sbin/sshd -i -f /dev/null -h $BATS_FILE_TMPDIR/host-key -oStrictModes=no -oAuthorizedKeysFile=$PWD/key.pub \\
    "-oSetEnv=HOST=\$1 PATH=$PWD/bin:/usr/bin:/bin"
END
    chmod +x bin/*
    printf '%s\n' "IdentityFile $PWD/key" "UserKnownHostsFile $PWD/known_hosts" "ProxyCommand $PWD/bin/host %h" \
        'KexAlgorithms curve25519-sha256' "$@" > ssh_config
}

@test "the plan logs in with any home folder and with settings for a terminal, and init stores no host key" {
    cluster n 1 '{}'
    real_logins 'StrictHostKeyChecking accept-new' 'RemoteCommand tmux' 'RequestTTY force'
    as_user 'rejoin init --hosts 10.77.0.11 -o drill.yml' | grep 'shows no Java process'
    [ ! -s known_hosts ]
    rm logins
    as_user 'TMPDIR=/run/tmp rejoin check drill.yml --connect && rmdir /run/tmp'
    wait_for inside sh -c '! grep -qs "^ssh: " /proc/*/cmdline'
    [ "$(wc -l < logins)" -eq 3 ]
}

@test "the plan uses the user's own shared connections, which may be the only way in" {
    cluster n 1 '{}'
    real_logins 'ControlPath /run/tmp/%h'
    knows 10.77.0.1{1,2,3}
    for host in 10.77.0.1{1,2,3}; do as_user "ssh -MfN $host" &> /dev/null; done
    rm key
    follows 1 --hosts 10.77.0.11
    grep 'shows no Java process' said
    [ "$(wc -l < logins)" -eq 3 ]
    # Aliases are also found in an included file.
    echo "Include $PWD/aliases" >> ssh_config
    printf 'Host prod-%s\n  HostName 10.77.0.1%s\n' 1 1 2 2 3 3 > aliases
    as_user 'rejoin init 10.77.0.11' | grep 'such as prod-1, because .* shows no Java process'
}

@test "a ControlPath alone still shares connections, and is replaced if it would fail or lead to another host" {
    cluster n 1 '{}'
    real_logins 'ControlPath none'
    knows 10.77.0.1{1,2,3}
    for path in /run/missing/%h /run/tmp/all-hosts /run/tmp/%h; do
        sed -i "s|^ControlPath .*|ControlPath $path|" ssh_config
        rm -f drill.yml
        as_user 'rejoin init --hosts 10.77.0.11 -o drill.yml'
        [[ $path == /run/tmp/%h ]] || grep -F '{control_path}' drill.yml
    done
    rm logins
    as_user 'rejoin check drill.yml --connect'
    for host in 10.77.0.1{1,2,3}; do as_user "ssh -O exit $host"; done
    [ "$(wc -l < logins)" -eq 3 ]
}

@test "each host has a certificate for its own name, and the user gives an address" {
    cluster n 1 '{"cert": "{name}.pem"}'
    cp ca.crt http_ca.crt
    knows 10.77.0.1{1,2,3}
    follows 3 --hosts 10.77.0.11 --ca http_ca.crt
    has_hosts https://n{1,2,3}:9200
    # Where the names resolve, the first advice is right.
    rm drill.yml given
    names '10.77.0.1'{'1 n1','2 n2','3 n3'}
    follows 2 --hosts 10.77.0.11
    [ "$(grep -c server_name drill.yml)" -eq 0 ]
}

@test "each host has a certificate for its own name, and rejoin runs on one of them" {
    inside ip address add 10.77.0.11/32 dev lo
    cluster n 1 '{"cert": "{name}.pem", "also": {"127.0.0.1:9200": "n1", "127.0.0.1:9201": "n1"}}'
    names '10.77.0.1'{'1 n1','2 n2','3 n3'}
    knows n1 n2 n3
    for options in "" "--server-name n1"; do
        run as_user "rejoin init --hosts localhost:9200 --ca ca.crt $options"
        [ "${lines[-1]}" = "    rejoin init --hosts https://n1:9200 --ca ca.crt" ]
    done
    as_user "${lines[-1]}"
    # This port is only open on localhost.
    run as_user "rejoin init --hosts localhost:9201 --ca ca.crt"
    [[ ${lines[-1]} == *"--server-name n1" ]]
}

@test "a password without TLS goes only through tunnels" {
    cluster n 1 '{}'
    touch sim/need-auth
    names '10.77.0.1'{'1 n1','2 n2','3 n3'}
    follows 3 --hosts n1:9200
    has_hosts http://localhost:1920{0,1,2}
    # With the password given at once, the advice is not "use https".
    run as_user 'rejoin init --hosts n1:9200 --user elastic --password-env ES_PASSWORD'
    [[ $status -eq 3 && $output == *"ssh -fNL "* ]]
    [ "$(sort -u sim/secrets)" = 127.0.0.1 ]
}

@test "OpenSearch's demo certificates, with one node on localhost" {
    cluster n 1 '{"cert": "demo.pem", "node": {"build_flavor": null}, "also": {"127.0.0.1:9200": "n1"}}'
    touch sim/need-auth
    names '10.77.0.1'{'1 n1','2 n2','3 n3'}
    knows n1 n2 n3
    follows 2 --hosts localhost:9200
    grep -F 'server_name: "node-0.example.com"' drill.yml

    rm sim/secrets
    run as_user 'rejoin check drill.yml --connect --server-name search'
    [[ $status -eq 3 && $output == *"certificate does not name search"* ]]
    [ ! -e sim/secrets ]
}

# managed NODE_MEMBERS: three unreachable nodes behind one endpoint
managed() {
    cluster n 1 "{\"network\": \"10.88.0\", \"cert\": \"service.pem\", \"node\": {$1}, \"also\": {\"10.77.0.100:9200\": null}}"
    touch sim/need-auth
    names '10.77.0.100 search'
}

@test "Elastic Cloud: init says that the nodes cannot be stopped, and leads to check" {
    managed '"build_type": "docker", "attributes": {"instance_configuration": "aws.es.datahot.i3"}'
    follows 2 --hosts search:9200
    grep -F 'managed service behind one endpoint, so its nodes cannot be stopped' said
    [ ! -e drill.yml ]
}

@test "Amazon's service hides the addresses of its nodes" {
    managed '"ip": null, "host": null, "http": null'
    follows 2 --hosts search:9200
    [ ! -e drill.yml ]
}

@test "check works every time through the endpoint of a service that rejoin does not recognize" {
    managed ''
    local access="--hosts search:9200 --ca ca.crt --user elastic --password-env ES_PASSWORD"
    export ES_PASSWORD=secret
    # Each node gets its turn to answer first.
    for _ in 1 2 3; do
        as_user "rejoin check $access" > checked
        grep -Fx '  ok the endpoint https://search:9200 responds' checked
        grep -F 'whether each node responds to clients' checked
        inside curl -s --cacert ca.crt https://search:9200 > /dev/null
    done
    run as_user "rejoin init $access"
    # No tunnel is proposed, because the certificate does not name localhost.
    [[ $status -eq 3 && $output == *"If this is a managed service"* && $output != *ssh* ]]
}
