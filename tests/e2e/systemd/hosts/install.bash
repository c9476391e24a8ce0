# Writes the files of the hosts and of the operator into the folder LAB. ../lab sources this after common, containers
# and secured.
# shellcheck shell=bash

HOSTS=(es1 es2 es3)
HOST_FILES=$E2E/systemd/hosts
OPERATOR_UID=64100

# install_all [--keep-alives]
install_all() {
    local image host
    image=$("$HOST_FILES/make-image")
    make_credentials
    make_package
    make_configuration "$@"
    # The hosts have setuid programs, which the machine's users must not reach.
    mkdir -m 700 "$LAB/hosts"
    for host in "${HOSTS[@]}"; do
        mkdir "$LAB/hosts/$host"
        tar -xf "$image" --numeric-owner -C "$LAB/hosts/$host"
        install_system "$LAB/hosts/$host"
        install_elasticsearch "$LAB/hosts/$host"
    done
    install_operator
}

# Sets the variables that secured.bash needs.
make_credentials() {
    local names
    export SERVICE_TLS=$LAB/secrets SERVICE_USER=drill
    SERVICE_PASSWORD=$(openssl rand -hex 12)
    echo "$SERVICE_PASSWORD" > "$LAB/password"
    chmod 600 "$LAB/password"
    mkdir -m 700 "$SERVICE_TLS"
    # Like the certificates that the package generates, the nodes' certificate has the hosts' names and addresses.
    names=$(awk '{ print "DNS:" $2 ",IP:" $1 }' "$HOST_FILES/hosts" | paste -sd ,)
    (
        cd "$SERVICE_TLS" || exit
        certificates
        sign node 20240101000000Z 20440101000000Z "$names"
    ) &> "$SERVICE_TLS/log"
    ssh-keygen -q -t ed25519 -N '' -C operator -f "$SERVICE_TLS/id_ed25519"
}

# All hosts mount this folder at /usr/share/elasticsearch.
make_package() {
    local home=$LAB/package
    cp -r "$HOME_8" "$home"
    # The nodes then report that they come from a package, so init looks for services.
    sed -i 's/^ES_DISTRIBUTION_TYPE=.*/ES_DISTRIBUTION_TYPE=deb/' "$home/bin/elasticsearch-env"
    install "$HOST_FILES/systemd-entrypoint" "$home/bin"
    cc -shared -fPIC -o "$home/open_files.so" "$E2E/open_files.c"
    chmod -R a+rX "$home"
    ln -s "$(java_home)" "$LAB/java"
}

# make_configuration [--keep-alives]: the same for all hosts, because a node takes its name from its host
make_configuration() {
    local config=$LAB/node/config
    node_folder_make "$LAB/node"
    sed -i 's/UseSerialGC/UseParallelGC/' "$config/jvm.options" # A bootstrap check refuses the serial collector.
    sed -i '/^-Duser.timezone/d' "$config/jvm.options"          # The nodes log in their host's time zone.
    cp "$HOST_FILES/elasticsearch.yml" "$config"
    secure "$config" "$SERVICE_TLS" "$HOME_8" "$(java_home)"
    ES_JAVA_HOME=$(java_home) ES_PATH_CONF=$config "$HOME_8/bin/elasticsearch-keystore" add --stdin --force \
        bootstrap.password < "$LAB/password"
    (($# == 0)) || printf '%s\n' transport.tcp.keep_{'idle: 2','interval: 2','count: 5'} >> "$config/elasticsearch.yml"
}

# Prints the rule of the section "A dead machine or a broken network".
sudo_rule_of_manual() {
    # shellcheck disable=SC2016 # Markdown's backquotes
    sed -n '/^### A dead machine/,/^##/p' "$E2E/../../docs/platforms.md" | sed -n '/^drill /,/^```/p' | grep -v '^```'
}

# install_system ROOT
install_system() {
    local root=$1
    echo "${root##*/}" > "$root/etc/hostname"
    install -m 644 "$HOST_FILES"/{hosts,nftables.conf} "$root/etc"
    # With UTC, a log that is read in the wrong time zone would go unnoticed.
    ln -sf /usr/share/zoneinfo/Europe/Berlin "$root/etc/localtime"
    echo Europe/Berlin > "$root/etc/timezone"
    sudo_rule_of_manual > "$root/etc/sudoers.d/drill"
    chmod 440 "$root/etc/sudoers.d/drill"
    install -D -m 644 "$SERVICE_TLS/id_ed25519.pub" "$root/home/drill/.ssh/authorized_keys"
    chroot "$root" /bin/systemctl --quiet enable nftables
}

# install_elasticsearch ROOT: as with the package, only root and the service can read the configuration and the logs
install_elasticsearch() {
    local root=$1 folders=(/{etc,var/lib,var/log}/elasticsearch)
    cp -r "$LAB/node/config" "$root/etc/elasticsearch"
    mkdir "$root"/var/{lib,log}/elasticsearch
    chroot "$root" /bin/chown -R elasticsearch: "${folders[@]}"
    chroot "$root" /bin/chmod 2750 "${folders[@]}"
    install -m 644 "$HOST_FILES/elasticsearch.service" "$root/etc/systemd/system"
    chroot "$root" /bin/systemctl --quiet enable elasticsearch
}

# ./network mounts LAB at /run/lab, and LAB/passwd at /etc/passwd, because ssh refuses a user without a name.
install_operator() {
    local home=$LAB/operator host
    echo root:x:0:0::/root:/bin/sh > "$LAB/passwd"
    echo "operator:x:$OPERATOR_UID:$OPERATOR_UID::/run/lab/operator:/bin/bash" >> "$LAB/passwd"
    mkdir -m 700 "$home" "$home/.ssh"
    cp "$SERVICE_TLS/ca.pem" "$home/http_ca.crt"
    cp "$SERVICE_TLS/id_ed25519" "$home/.ssh"
    printf 'Host es?\n    User drill\n' > "$home/.ssh/config"
    for host in "${HOSTS[@]}"; do
        echo "$host $(< "$LAB/hosts/$host/etc/ssh/ssh_host_ed25519_key.pub")"
    done > "$home/.ssh/known_hosts"
    chown -R "$OPERATOR_UID:$OPERATOR_UID" "$home"
}
