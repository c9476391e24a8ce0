#!/usr/bin/env bats
# A drill of real nodes through a real sshd, with the options that init writes. Each node has a host name of its own.
# ssh starts sshd as inetd would, so nothing listens.

load ../shared
load ../../cli/common/ssh

# sshd's own folder may be missing if its service has never run. Only root needs it.
start_hosts() {
    local sshd=/usr/sbin/sshd
    stand_in_for_systemd
    ssh-keygen -q -t ed25519 -N '' -f host-key
    ssh-keygen -q -t ed25519 -N '' -f key
    printf 'n? %s\n' "$(cat host-key.pub)" > known_hosts
    if ((EUID == 0)) && [ ! -d /run/sshd ]; then
        unshare -m true || skip "needs the folder /run/sshd, or the right to make a mount namespace"
        sshd="unshare -m sh -c 'mount -t tmpfs none /run && mkdir /run/sshd && exec \"\$@\"' sh $sshd"
    fi
    cat > shell << END
#!/bin/sh
echo >> $PWD/commands
PATH=$PATH exec sh -c "\$SSH_ORIGINAL_COMMAND"
END
    # With HOME, the login shell reads none of the user's files.
    cat > host << END
#!/bin/sh
echo "\$1" >> $PWD/logins
exec $sshd -i -f /dev/null -h $PWD/host-key -oStrictModes=no -oAuthorizedKeysFile=$PWD/key.pub \\
    -oSetEnv=HOME=$PWD -oForceCommand=$PWD/shell
END
    # The first ControlPath counts, so that teardown can close the connections.
    cat > bin/ssh << END
#!/bin/sh
exec $(command -v ssh) -F /dev/null -i $PWD/key -oUserKnownHostsFile=$PWD/known_hosts -oControlPath=$PWD/%h.socket \\
    '-oProxyCommand=$PWD/host %h' "\$@"
END
    chmod +x shell host bin/ssh
}

teardown() {
    local node
    for node in n1 n2 n3; do [ ! -S "$node.socket" ] || ssh -O exit "$node"; done
    release_cluster
}

# bats test_tags=push
@test "a stop through ssh needs one login for each host" {
    local verb sets=(--set "cluster.command.via=[$SSH_OF_INIT, '{node}']")
    start_hosts
    name_nodes
    service_plan stop
    for verb in stop start status; do
        sets+=(--set "cluster.command.$verb='sudo -n systemctl $verb elasticsearch@{node}'")
    done
    "${WITH_NAMES[@]}" rejoin run plan.yml --yes --db drill.sqlite "${sets[@]}"
    [ "$(sql drill.sqlite "SELECT outcome FROM trial")" = recovered ]
    [ "$(sql drill.sqlite "$OPEN")" -eq 0 ]
    [ "$(sort logins | xargs)" = "n1 n2 n3" ]
    [ "$(wc -l < commands)" -gt 6 ]
    nodes_were_named drill.sqlite
}

@test "a node that cannot boot fails the drill, although systemctl start fails with it" {
    local node drill=(rejoin run plan.yml --yes --db drill.sqlite --set limits.rejoin=20s --set limits.gate=30s
        --set "cluster.command.start=[systemctl, start, 'elasticsearch@{node}']")
    stand_in_for_systemd
    service_plan stop
    node=$(get '/_cat/master?h=node' | xargs)
    echo bad_setting > "$SERVICE_DIR/break"
    run "${drill[@]}"
    "$SERVICE" repair "$node"
    systemctl start "elasticsearch@$node"
    await cluster_is_green
    rejoin heal drill.sqlite
    [ "$status" -eq 5 ]
    run "${drill[@]}" --resume
    [ "$status" -eq 1 ]
    [[ $(sql drill.sqlite "SELECT outcome, reason FROM trial") == "no_rejoin|$node "* ]]
}
