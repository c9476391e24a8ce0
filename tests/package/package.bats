#!/usr/bin/env bats
# What users get: the installed files, the package on a bare Debian, and the files of a release from a fresh clone. Only
# the Dockerfile's demo drills real nodes.
# shellcheck disable=SC2154 # what bats' run sets
load ../e2e/common
load ../e2e/services # free_ports
load ../e2e/containers

setup_file() {
    export ROOT=$PWD BARE=$BATS_FILE_TMPDIR/debian DEBIAN=$PWD/build/dist/bare-debian.tar PACKAGE
    ((EUID)) || tests/package/bare-debian "$DEBIAN"
    PACKAGE=$(realpath "$(make_here deb | tail -n 1)")
}

# make_here TARGET...: with the programs that the tests use
make_here() {
    make -s -C "$ROOT" DEVELOPER=1 BUILD="${BIN#"$ROOT/"}" "$@"
}

# "${there[@]}" COMMAND...: in the bare Debian, by somebody who has just logged in. Nothing that it starts outlives it.
setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    # shellcheck disable=SC2016 # for the inner shell
    there=(unshare --mount --pid --fork --kill-child --mount-proc="$BARE/proc" chroot "$BARE"
        env -i HOME=/srv PATH=/usr/sbin:/usr/bin:/sbin:/bin sh -c 'cd /srv && exec "$@"' sh)
}

teardown() {
    kill_jobs
    [[ -z ${LAB:-} ]] || lab_end
}

@test "make install: programs, manual and completion work, and no page has a dead link" {
    local root=$PWD/root
    make_here install PREFIX="$root"
    export PATH=$root/bin:/usr/bin:/bin
    [ "$(rejoin --version)" = "rejoin $(cat "$ROOT/VERSION")" ]
    rejoin summary "$root/share/doc/rejoin/data/recorded/demo.sqlite" --format csv | grep ,reelection,
    man -M "$root/share/man" rejoin-run | grep 'rejoin run PLAN'
    man -M "$root/share/man" 5 rejoin-plan | grep 'cluster.driver'
    # shellcheck disable=SC2016 # for the inner shell
    [ "$(bash -c '. "$1"; COMP_WORDS=(rejoin wor) COMP_CWORD=1; _rejoin; echo "$COMPREPLY"' \
        bash "$root/share/bash-completion/completions/rejoin")" = workbook ]
    [ -s "$root/share/zsh/vendor-completions/_rejoin" ]
    bash "$root/share/doc/rejoin/data/examples/compare.sh" --help | grep '^usage: '
    "$ROOT/tests/lint/links" "$root/share/doc/rejoin"
    make_here uninstall PREFIX="$root"
    [ -z "$(find "$root" ! -type d)" ]
}

# bats test_tags=slow
@test "sudo make install builds a fresh clone as its owner, and installs the manual" {
    ((EUID == 0)) || skip "needs root to act as sudo does"
    local home
    home=$(mktemp -d) # The user nobody cannot enter the folders of bats.
    git clone -q "$ROOT" "$home/clone"
    chown -R nobody: "$home"
    run env SUDO_UID="$(id -u nobody)" SUDO_GID="$(id -g nobody)" make -s -C "$home/clone" install PREFIX="$PWD/root"
    find "$home/clone" ! -user nobody > of_root
    rm -rf "$home"
    echo "$output"
    [ "$status" -eq 0 ]
    [ ! -s of_root ]
    root/bin/rejoin version
    [ -s root/share/man/man1/rejoin-run.1 ]
}

# The first line of each test in the bare Debian, which has nothing but the package.
package_is_installed() {
    ((EUID == 0)) || skip "needs root to make a bare Debian"
    [[ ! -e $BARE ]] || return 0
    mkdir "$BARE"
    tar -C "$BARE" -xf "$DEBIAN"
    cp /etc/resolv.conf /etc/hosts "$BARE/etc"
    cp "$PACKAGE" "$BARE/srv/rejoin.deb"
    "${there[@]}" apt-get update -q
    "${there[@]}" apt-get install -q -y --no-install-recommends ./rejoin.deb
}

@test "the package installs on a bare Debian, and a first drill runs there" {
    package_is_installed
    cp "$ROOT"/tests/fake/{sim_cluster.py,sim_service,as_server.py} "$BARE/srv"
    mkdir "$BARE/srv/sim"
    python3 "$BARE/srv/sim_cluster.py" "$BARE/srv/sim" 3 > log 2>&1 3>&- &
    await test -e "$BARE/srv/sim/plan.yml"
    sed "s|$BARE||g" "$BARE/srv/sim/plan.yml" > "$BARE/srv/first.yml"
    "${there[@]}" rejoin check first.yml --connect
    "${there[@]}" rejoin run first.yml --yes --db first.sqlite
    "${there[@]}" rejoin summary first.sqlite --format csv | grep ,reelection,
    "${there[@]}" rejoin page first.sqlite
    grep -q '</html>' "$BARE/srv/first.html"
}

# bats test_tags=slow
@test "Prometheus gets the figures through node_exporter, and an alert; compose accepts its file" {
    package_is_installed
    local data=/usr/share/doc/rejoin/data port
    "${there[@]}" apt-get install -q -y --no-install-recommends prometheus prometheus-node-exporter docker-compose
    "${there[@]}" docker-compose -f $data/examples/compose.yml config -q
    mkdir "$BARE/srv/text"
    "${there[@]}" rejoin metrics $data/recorded/demo.sqlite -o text/rejoin.prom
    "${there[@]}" sed 's/90 \* 86400/0/' $data/examples/alerts.yml > "$BARE/srv/alerts.yml" # any drill is too long ago
    port=$(free_ports)
    cat > "$BARE/srv/prometheus.yml" << END
global: {scrape_interval: 200ms, scrape_timeout: 200ms, evaluation_interval: 200ms}
rule_files: [alerts.yml]
scrape_configs: [{job_name: node, static_configs: [{targets: ["127.0.0.1:$port"]}]}]
END
    "${there[@]}" prometheus-node-exporter --web.listen-address="127.0.0.1:$port" --collector.disable-defaults \
        --collector.textfile --collector.textfile.directory=text > exporter.log 2>&1 3>&- &
    "${there[@]}" prometheus --config.file=prometheus.yml --web.listen-address="127.0.0.1:$((port + 1))" \
        > prometheus.log 2>&1 3>&- &
    alert() { curl -fsS "127.0.0.1:$((port + 1))/api/v1/alerts" | grep '"NoFailoverDrill","cluster":"demo"'; }
    await alert
    curl -fsS "127.0.0.1:$((port + 1))/api/v1/query?query=rejoin_lasting_seconds" > values
    [ "$(grep -o '"figure":"worst"' values | wc -l)" -eq 3 ]
}

# Gives the tests' engine the Dockerfile's base image. It trusts the same certificates as this machine, in case
# downloads go through a proxy that inspects them.
import_base_image() {
    cp "$DEBIAN" base.tar
    tar -rhf base.tar -C / ./usr/local/share/ca-certificates
    docker import base.tar "$(sed -n 's/^ARG BASE=//p' "$ROOT/Dockerfile")"
}

clone_with_changes() {
    git clone -q "file://$ROOT" clone
    git -C "$ROOT" diff --binary HEAD | git -C clone apply --allow-empty
}

# run_documented PAGE TARGET: runs the page's command for this target of the Dockerfile. The engine has no bridge.
run_documented() {
    bash -c "$(grep -A 1 "docker build --target $2 " "$1" | sed 's/docker build/& --network host/')"
}

# bats test_tags=slow
@test "the Dockerfile gives the image, the portable archive and a real demo from a fresh clone" {
    lab_engine
    [[ -z $LAB_WHY ]] || skip "$LAB_WHY"
    import_base_image
    clone_with_changes
    cd clone
    install -d -o nobody build build/demo

    run_documented docs/reference.md portable
    tar -xzf build/rejoin-*-linux-*.tar.gz -C .. --strip-components=1
    run_documented README.md demo
    [ -z "$(find build ! -user nobody)" ]
    ../bin/rejoin verify build/demo/demo.sqlite
    python3 -m zipfile -t build/demo/demo.xlsx
    grep -q '</html>' build/demo/demo.html

    run docker run --rm rejoin-demo
    [ "$status" -eq 2 ]
    [[ $output == "No writable folder is mounted at /out."* ]]

    docker build --network host -t rejoin .
    docker run --rm -v "$PWD/build/demo:/drills" rejoin summary demo.sqlite --format csv | grep ,reelection,
}

# bats test_tags=slow
@test "make release: the files have checksums, and the image has the programs and what they need" {
    lab_engine
    [[ -z $LAB_WHY ]] || skip "$LAB_WHY"
    import_base_image
    clone_with_changes
    make -s -C clone release
    cd clone/build/release
    sha256sum -c SHA256SUMS
    [ "$(wc -l < SHA256SUMS)" -eq 3 ]
    grep '^\* ' notes.md
    docker rmi "rejoin:$(cat "$ROOT/VERSION")"
    docker load -i rejoin-*-image-*.tar.gz
    docker run --rm -v "$ROOT/data/recorded:/drills:ro" "rejoin:$(cat "$ROOT/VERSION")" summary demo.sqlite --format csv |
        grep ,reelection,
}
