#!/usr/bin/env bats
# rejoin forecast FILE says what the failures of a master would cost, from settings that somebody saved.
bats_require_minimum_version 1.5.0

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

@test "the forecast follows the file and the kernel's setting" {
    printf 'cluster.name: shop\ncluster.publish.timeout: 10s\n' > elasticsearch.yml
    run -0 rejoin forecast elasticsearch.yml
    [ "$output" = "if the master fails: time until the cluster works again
  its process is stopped or killed: about 0.5 s
  its machine dies or its network fails: about 64 s; about 15 s with net.ipv4.tcp_retries2=5 on every node
  its process hangs: about 64 s
  its disk hangs: at most about 132 s with OpenSearch; with Elasticsearch until the disk works again" ]
    run -0 rejoin forecast - --tcp-retries 3 < elasticsearch.yml
    [ "${lines[2]}" = "  its machine dies or its network fails: about 5 s" ]
}

@test "a node's configuration may set nothing that matters" {
    # as Debian's package installs it
    printf '%s\n' '#cluster.name: my-application' 'path.data: /var/lib/elasticsearch' 'path.logs: /var/log/elasticsearch' > elasticsearch.yml
    run -0 rejoin forecast elasticsearch.yml
    [ "${lines[2]}" = "  its machine dies or its network fails: about 94 s; about 15 s with net.ipv4.tcp_retries2=5 on every node" ]
}

@test "a file that has nothing to do with it gets one line" {
    echo "services: {}" > docker-compose.yml
    run -3 rejoin forecast docker-compose.yml
    [ "$output" = "rejoin: error: docker-compose.yml: no settings found; expected elasticsearch.yml, opensearch.yml, or the answer to GET _cluster/settings?include_defaults=true" ]
    run -3 rejoin forecast "$(command -v rejoin)"
    [[ ${#lines[@]} = 1 && $output == *"neither YAML nor JSON"* ]]
    run -3 rejoin forecast nowhere.yml
    [ "$output" = "rejoin: error: nowhere.yml: cannot read the settings: No such file or directory" ]
    echo "cluster.publish.timeout: soon" > wrong.yml
    run -3 rejoin forecast wrong.yml
    [ "$output" = "rejoin: error: wrong.yml: cluster.publish.timeout: expected a value such as 30s, got 'soon'" ]
}
