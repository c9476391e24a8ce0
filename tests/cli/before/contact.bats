#!/usr/bin/env bats
# First contact: the options for TLS and credentials, and one attempt that names all that is missing.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031 # sim_start's and bats's
load ../common/sim_common.bash

# new_key NAME OPTION...: NAME.key and NAME.crt
new_key() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1.key" -out "$1.crt" -subj "/CN=$1" "${@:2}"
}

setup_file() {
    cd "$BATS_FILE_TMPDIR" || return 1
    local signed=(-CA http_ca.crt -CAkey http_ca.key -addext basicConstraints=CA:FALSE)
    new_key http_ca
    new_key node "${signed[@]}" -addext subjectAltName=DNS:localhost,IP:127.0.0.1
    new_key client "${signed[@]}"
    new_key service "${signed[@]}" -addext subjectAltName=DNS:search
    new_key stranger
    cat service.key service.crt > service.pem
    cat node.key node.crt > node.pem
}

# Three simulated nodes behind TLS that want a password. $hosts has them without a scheme, and tls.yml is their plan.
setup() {
    local ports fronts i
    sim_start "$BATS_TEST_TMPDIR/sim"
    export DOCKER_HOST=unix:///nonexistent ES_PASSWORD=correct-horse
    cp -p "$BATS_FILE_TMPDIR"/*.{crt,key,pem} .
    touch "$sim/need-auth"
    mapfile -t ports < <(grep -oP 'http://127.0.0.1:\K[0-9]+' "$sim/plan.yml")
    python3 "$BATS_TEST_DIRNAME/../../fake/tls_front.py" "$PWD" "${ports[@]}" > front.log 2>&1 3>&- &
    front_pid=$!
    wait_for test -e fronts
    mapfile -t fronts < fronts
    cp "$sim/plan.yml" tls.yml
    for i in 0 1 2; do sed -i "s|http://127.0.0.1:${ports[i]}\"|https://127.0.0.1:${fronts[i]}\"|" tls.yml; done
    hosts=127.0.0.1:${fronts[0]},127.0.0.1:${fronts[1]},127.0.0.1:${fronts[2]}
    access=(--ca http_ca.crt --user elastic --password-env ES_PASSWORD)
}

teardown() {
    kill "$front_pid"
    wait "$front_pid" 2> /dev/null || true
    sim_end
}

# refused STATUS TEXT ARG...: rejoin ends with one error, which has the text
refused() {
    run rejoin "${@:3}"
    echo "$output"
    [ "$status" -eq "$1" ]
    [ "$(grep -c error: <<< "$output")" -eq 1 ]
    [[ $output == *"$2"* && $output != *correct-horse* ]]
}

# pasted: runs the command with which the last error ended
pasted() {
    [[ ${lines[-1]} == "    rejoin "* ]]
    bash -c "${lines[-1]}"
}

@test "one attempt names TLS, the CA and the credentials, and the command that it prints works" {
    local all="to connect, you need https://, its CA certificate and credentials"
    refused 3 "$all" init --hosts "$hosts" -o 'my plan.yml'
    [ ! -e secrets ]
    [[ $output == *"Copy the CA certificate "*/etc/elasticsearch/certs/http_ca.crt*"Export the password "*ES_PASSWORD* ]]
    pasted
    grep -x '  tls: {ca: http_ca.crt}' 'my plan.yml'
    grep -x '  auth: {user: elastic, password_env: ES_PASSWORD}' 'my plan.yml'
    grep -x 'schema: 4' 'my plan.yml'
    refused 3 "$all" check "--hosts=$hosts" --connect
    pasted | grep '^ready: '
    refused 3 "$all" watch --hosts "$hosts" --for 1s --db watch.sqlite
    pasted
    refused 3 "$all" run --hosts "$hosts" --yes
    [ "${lines[-1]}" = "    rejoin run --hosts https://${hosts//,/,https://} --yes ${access[*]}" ]
}

@test "a slow TLS handshake gets the whole advice, and one that hangs only a hint" {
    echo 3.5 > handshake-delay
    refused 3 "you need https:// and credentials" init --hosts "http://${hosts%%,*}" --ca http_ca.crt
    echo 3600 > handshake-delay
    refused 3 "try https://, or wait if the node is still starting" init --hosts "${hosts%%,*}"
}

@test "a node that takes over 3 s to connect is reached if it is listed in --hosts" {
    echo 3.5 > "handshake-delay-${hosts##*:}"
    rejoin init --hosts "$hosts" "${access[@]}" -o slow.yml
    grep -F "https://${hosts##*,}" slow.yml
}

@test "only what is missing is named, and credentials never go to a server that is not trusted" {
    refused 3 "you need its CA certificate" init --hosts "https://${hosts//,/,https://}" --api-key-env ES_PASSWORD
    [[ ${lines[-1]} == *"--api-key-env ES_PASSWORD --ca http_ca.crt" ]]
    refused 3 "(stranger.crt) did not sign the node's certificate" init --hosts "$hosts" --ca stranger.crt --api-key-env ES_PASSWORD
    [ ! -e secrets ]
    refused 3 "did not sign" init --hosts "$hosts" --ca stranger.crt
    refused 3 "you need credentials" init --hosts "$hosts" --ca http_ca.crt
    pasted
    [ -s secrets ]
}

@test "a port without TLS is named, and TLS that was asked for is not given up" {
    local plain
    plain=$(grep -om1 '127.0.0.1:[0-9]*' "$sim/plan.yml")
    refused 3 "you need http:// and credentials" init --hosts "https://$plain"
    pasted
    refused 3 "this port does not use TLS" init --hosts "$plain" "${access[@]}"
    [ "${#lines[@]}" -eq 1 ]
}

@test "a plan gets the same advice, and the options replace its credentials" {
    refused 3 "you need its CA certificate and credentials" check tls.yml --connect
    pasted | grep '^ready: '
    refused 3 "you need its CA certificate and credentials" run tls.yml --yes --db drill.sqlite
    [ ! -e drill.sqlite ]
    rejoin check tls.yml --connect --set cluster.auth.api_key_env=NOT_SET "${access[@]}"
    sed -i s/https:/http:/g tls.yml
    refused 3 "In the plan, change the URLs of the hosts to https://." check tls.yml --connect
}

@test "a client certificate is asked for, checked, and written into the plan" {
    local init=(init --hosts "$hosts" "${access[@]}")
    cp http_ca.crt clients.pem
    refused 3 "you need https://, its CA certificate and a client certificate" init --hosts "$hosts"
    refused 3 "the node rejected the client certificate stranger.crt" "${init[@]}" --cert stranger.crt --key stranger.key
    refused 3 "stranger.key: this is not the key of the certificate in client.crt" "${init[@]}" --cert client.crt --key stranger.key
    refused 3 "client.crt: contains no private key" "${init[@]}" --cert client.crt
    openssl pkey -in client.key -aes128 -passout pass:x -out locked.key
    refused 3 "locked.key: the private key is encrypted" "${init[@]}" --cert client.crt --key locked.key
    install -m 644 client.key open.key
    refused 3 "chmod 600" "${init[@]}" --cert client.crt --key open.key
    refused 3 "you need a client certificate" "${init[@]}"
    pasted
    grep -x '  tls: {ca: http_ca.crt, cert: client.crt, key: client.key}' sim.yml
    cat client.crt client.key | install -m 600 /dev/stdin 'both, in: one.pem'
    rejoin check tls.yml --connect "${access[@]}" --set cluster.tls.key=stranger.key --cert 'both, in: one.pem'
}

@test "the options of a run are recorded for heal, and are a part of the command that continues it" {
    cp http_ca.crt clients.pem
    cp tls.yml "$sim/plan.yml"
    access+=(--cert client.crt --key client.key)
    killed drill.sqlite "${access[@]}"
    rejoin heal drill.sqlite
    all_up
    rejoin summary drill.sqlite | tee said
    grep -- "rejoin run .*${access[*]} .*--resume" said
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite --resume "${access[@]}"
    [ "$(sqlite3 drill.sqlite "SELECT count(*) FROM trial WHERE outcome = 'recovered'")" -eq 1 ]
    run grep -c -e correct-horse -e "$(sed -n 2p client.key)" drill.sqlite
    [ "$output" = 0 ]
}

@test "a server name is recorded, and holds for probes, heal and --resume" {
    cp service.pem node.pem
    cp tls.yml "$sim/plan.yml"
    refused 3 "you need the host name from its certificate" check tls.yml --connect "${access[@]}"
    [ ! -e secrets ]
    pasted | grep '^ready: '
    access+=(--server-name search --set probe.write=100ms --set probe.search=100ms)
    killed drill.sqlite "${access[@]}"
    rejoin heal drill.sqlite | grep "n1: the 'stop' step was undone"
    rejoin run "$sim/plan.yml" --yes --db drill.sqlite --resume "${access[@]}"
    [ "$(sqlite3 drill.sqlite "SELECT count(*) FROM trial WHERE outcome = 'recovered'")" -eq 1 ]
    [ "$(sqlite3 drill.sqlite "SELECT count(*) FROM probe_interval WHERE state = 'ok'")" -gt 0 ]
    refused 2 "--server-name: expected a host name without a port" check tls.yml --server-name search:9200
}

@test "heal takes the options, for another folder or another password" {
    cp tls.yml "$sim/plan.yml"
    killed drill.sqlite "${access[@]}"
    mkdir elsewhere
    cd elsewhere
    export NEW_PASSWORD=$ES_PASSWORD
    unset ES_PASSWORD
    refused 3 "http_ca.crt: No such file" heal ../drill.sqlite
    # The start needs neither, but its step stays open until the node was seen.
    all_up
    rejoin heal ../drill.sqlite --ca ../http_ca.crt --user elastic --password-env NEW_PASSWORD | grep "n1: the 'stop' step was undone"
    all_up
}

@test "options that do not go together are refused, and a secret among them is not printed" {
    refused 2 "--user must be used together with --password-env" init --hosts "$hosts" --user elastic
    refused 2 "--password-env: expected the name of an environment variable" check tls.yml --user u --password-env correct-horse
    refused 2 "--user: expected only a user name" watch --hosts "$hosts" --user u:correct-horse --password-env ES_PASSWORD
    refused 2 "2 kinds of credentials were given" run tls.yml "${access[@]}" --api-key-env ES_PASSWORD
    refused 2 "add --cert FILE" run tls.yml --key client.key
    refused 2 "add cluster.tls.cert" check tls.yml --set cluster.tls.key=client.key
}

@test "a certificate in a binary format gets the command that converts it" {
    openssl pkcs12 -export -in http_ca.crt -inkey http_ca.key -passout pass: -out 'my ca.p12'
    refused 3 "--ca: my ca.p12: expected PEM, got PKCS #12" check --hosts "$hosts" --ca 'my ca.p12'
    bash -c "${output#*with: } -passin pass:"
    [ "$(grep -c PRIVATE 'my ca.p12.pem')" -eq 0 ]
    openssl pkcs12 -export -in client.crt -inkey client.key -passout pass: -out client.pfx
    refused 3 "got PKCS #12" check --hosts "$hosts" --cert client.pfx
    bash -c "${output#*with: } -passin pass:"
    cp http_ca.crt clients.pem
    rejoin check --hosts "$hosts" --ca 'my ca.p12.pem' --cert client.pfx.pem "${access[@]:2}"
    openssl x509 -in http_ca.crt -outform DER -out ca.cer
    refused 3 "got DER" check --hosts "$hosts" --ca ca.cer
    bash -c "${output#*with: }"
    cmp ca.cer.pem http_ca.crt
}

@test "on Kubernetes, the advice names the Secret that has the CA" {
    for secret in logs-es-http-certs-public elasticsearch-master-certs; do
        new_key pod -addext "subjectAltName=DNS:${secret%-certs*}.prod.svc,IP:127.0.0.1"
        cat pod.key pod.crt > node.pem
        refused 3 "ca.crt in the Secret $secret of the namespace prod" check --hosts "$hosts"
    done
}

@test "an address with a password leads to a plan" {
    refused 2 "cannot contain credentials" init "elastic:correct-horse@$hosts" -o first.yml
    run bash -c "$(grep '^    rejoin ' <<< "$output")"
    pasted
    grep -x '  auth: {user: elastic, password_env: ES_PASSWORD}' first.yml
}

@test "a repeated command has no secret, and is otherwise unchanged" {
    refused 3 "after replacing ***" init "$hosts" --set "hooks.guard=curl -u 'me:correct-horse' localhost"
    refused 3 "'study.remarks=ask: me@example.com'" init "$hosts" --set 'study.remarks=ask: me@example.com'
}
