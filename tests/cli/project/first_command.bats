#!/usr/bin/env bats
# What comes before the first drill: .ci/deps on several kinds of systems, and the build. Stand-ins install nothing.
# bats file_tags=thorough
# shellcheck disable=SC2016 # the stand-ins' own variables
bats_require_minimum_version 1.5.0

setup() {
    root=$(realpath "$BATS_TEST_DIRNAME/../../..")
    cd "$BATS_TEST_TMPDIR" || exit 1
    mkdir bin
    for program in bash sh awk cat cut dirname env grep mktemp rm sed sort tail tr xargs echo make; do
        ln -s "$(type -P "$program")" bin
    done
    stand_in getconf 'echo glibc 2.41'
    stand_in uname 'echo Linux'
    export OS_RELEASE=$PWD/os-release
    unset {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY
}

# stand_in NAME COMMAND
stand_in() {
    printf '#!/bin/sh\n%s\n' "$2" > "bin/$1"
    chmod +x "bin/$1"
}

deps() { env -u CC PATH="$PWD/bin" "$root/.ci/deps" "$@"; }

like_bare_debian() {
    stand_in dpkg-query 'echo "installed make, "'
    stand_in apt-get 'echo "$*" >> asked; echo Unpacking'
    stand_in sudo 'exec "$@"'
}

# demo_is_refused REASON: make prints the reason and the README's command, and no other error
demo_is_refused() {
    run -2 env -u MAKEFLAGS PATH="$PWD/bin" make -s -C "$root" demo
    echo "$output"
    [ "${lines[0]}" = "$1" ]
    [ "${#lines[@]}" -eq 6 ]
    [[ $(< "$root/README.md") == *"${lines[2]#  }"$'\n'"${lines[3]#  }"* ]]
}

@test "only the packages of clang have a version in their name" {
    mapfile -t groups < <(sed -n 's/^why\[\(.*\)\]=.*/\1/p' "$root/.ci/deps")
    deps --list "${groups[@]}" | grep -vE 'clang|llvm' > names
    grep -x default-jre-headless names
    run -1 grep -E -- '-[0-9]+(-|$)|[0-9][.][0-9]' names
}

@test "a bare Debian gets the missing packages at once, and apt is only shown if it fails" {
    like_bare_debian
    run -0 deps build run
    [[ $output == *"missing to run Elasticsearch: maven default-jre-headless"* && $output != *Unpacking* ]]
    [[ $(tail -n 1 asked) == *" install "*" gcc pkg-config "*" default-jre-headless "* ]]
    stand_in apt-get 'echo "E: Unable to locate package maven"; exit 100'
    run -1 deps run
    [[ $output == *"E: Unable to locate package maven"*"this system's equivalents: maven "* ]]
}

@test "clang 22 is installed and used only if there is no GCC 16" {
    like_bare_debian
    stand_in gcc 'echo 14'
    deps build
    grep ' clang-22' asked
    [ "$(PATH=$PWD/bin "$root/.ci/libraries" compiler)" = clang-22 ]

    rm asked
    stand_in gcc-16 'echo 16'
    deps build
    run -1 grep -e clang -e gcc-16 asked
    [ "$(PATH=$PWD/bin "$root/.ci/libraries" compiler)" = gcc-16 ]

    rm asked
    stand_in gcc 'echo 16.2.0'
    deps build
    run -1 grep clang asked
    [ "$(PATH=$PWD/bin "$root/.ci/libraries" compiler)" = gcc ]
}

@test "make help begins with the everyday targets, and lists each described target once" {
    env -u MAKEFLAGS make -s -C "$root" help > said
    [ "$(sed -n '2,/^$/p' said | awk '{ print $1 }' | xargs)" = 'all demo check test check-fast format install clean' ]
    grep -x '  test  *run the tests with this name: T=plan' said
    [ "$(awk '/^  / { print $1 }' said | sort)" = "$(sed -n 's/^\([a-z-]*\):.*## .*/\1/p' "$root/Makefile" | sort)" ]
}

@test "without the Python of .python-version, the tests name it and install nothing" {
    like_bare_debian
    mkdir clone
    cp -r "$root"/{.ci,.python-version} clone
    root=$PWD/clone run -1 deps test
    [[ $output == "The tests need Python $(< "$root/.python-version"),"* ]]
    [ ! -e asked ]
}

@test "apt's locks are awaited for ten minutes in all, and that is said once" {
    like_bare_debian
    stand_in sleep 'echo "$1" >> slept'
    stand_in apt-get 'echo "$3" >> asked; [ "$(grep -c "$3" asked)" -gt "$N_REFUSALS" ] && exit
        echo "E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 7 (unattended-upgr)"; exit 100'
    N_REFUSALS=2 run -0 deps run
    [ "$(xargs < asked)" = 'update update update install install install' ]
    [ "$(grep -c waiting <<< "$output")" -eq 1 ]

    rm asked slept
    N_REFUSALS=100 run -1 deps run
    [[ $output == *unattended-upgr*'Run the command again'* && $output != *equivalents* ]]
    [ "$(awk '{ s += $1 } END { print s }' slept)" -eq 600 ]
}

@test "a system that is too old gets no packages, and Ubuntu 22.04 gets a Java that runs Elasticsearch" {
    like_bare_debian
    stand_in getconf 'echo glibc 2.34'
    run -1 deps build run
    [ ! -e asked ]
    stand_in getconf 'echo glibc 2.35'
    echo UBUNTU_CODENAME=jammy > os-release
    deps build run
    grep ' openjdk-17-jre-headless ' asked
}

@test "make demo prints the container's command at once on RHEL, Alpine and macOS, even without bash" {
    rm bin/bash
    stand_in getconf 'echo glibc 2.34'
    demo_is_refused "glibc 2.34 is too old: rejoin needs 2.35 or later."
    stand_in getconf 'echo "getconf: $1: unknown variable" >&2; exit 1'
    demo_is_refused "Building rejoin needs glibc, which was not found on this system."
    stand_in uname 'echo Darwin'
    demo_is_refused "rejoin needs Linux, but this system is Darwin."
    run -0 env -u MAKEFLAGS PATH="$PWD/bin:$PATH" make -n -C "$root" image
}

@test "the container's command uses the installed engine, and passes a proxy without printing it" {
    stand_in podman true
    run -0 env PATH="$PWD/bin" https_proxy=http://me:secret@proxy:3128 "$root/.ci/libraries" suggest-container
    [[ $output == *"podman build --build-arg https_proxy --target demo "*"podman run "* && $output != *secret* ]]
}

@test "a system without apt is told what is missing, and nothing once it has all" {
    stand_in gcc 'echo 14'
    stand_in unzip true
    stand_in pkg-config '[ "$2" != jansson ] && echo 99'
    run -1 deps build
    [[ $output == "missing to build: GCC 16 or clang-22"* ]]
    stand_in gcc 'echo 16'
    run -1 deps build run
    [[ $output == "missing to build: jansson"$'\n'*libjansson-dev*"missing to run Elasticsearch: mvn java"$'\n'*"--target demo"* ]]
    stand_in pkg-config 'echo 99'
    stand_in mvn true
    stand_in java true
    run -0 deps build run
    [ -z "$output" ]
}

copy_sources() {
    cp -r "$root"/{Makefile,VERSION,main.c,.ci,lib,schema,collector,report} .
    mkdir -p data/plans tests/unit
    cp "$root/data/plans/README.md" data/plans
}

@test "builds with and without DEVELOPER=1 share their objects, but no warning gets past DEVELOPER=1" {
    copy_sources
    local make=(env -u MAKEFLAGS -u DEVELOPER -u SANITIZE -u COVERAGE make BUILD=build CCACHE= build/obj/lib/rng.o)
    run -0 "${make[@]}"
    [[ $output == *"CC  lib/rng.c"* ]]
    run -0 "${make[@]}" DEVELOPER=1
    [[ $output != *"CC  "* ]]

    echo 'static int unused;' >> lib/rng.c
    run -0 "${make[@]}"
    [[ $output == *"warning: "*unused* ]]
    run -0 "${make[@]}"
    [[ $output != *"CC  "* ]]
    run -2 "${make[@]}" DEVELOPER=1
    run -2 "${make[@]}" DEVELOPER=1
    [[ $output == *"error: "*unused* ]]
}

@test "the demo compiles with the job server, and shows a count in place of each file" {
    copy_sources
    echo '#!/bin/sh' > .ci/deps
    mkdir -p build/dist/elasticsearch-0
    touch build/dist/elasticsearch-0/.complete
    stand_in cc 'case $* in *" -pie "*) echo "ld: error: no" >&2; exit 1 ;; esac'
    run -2 env -u MAKEFLAGS make -j2 demo CC="$PWD/bin/cc" ES_VERSION=0
    echo "$output"
    [[ $output == *"CC  1 of "*"CC  300 of "*"ld: error: no"* ]]
    [[ $output != *"jobserver unavailable"* && $output != *"rejoin run"* ]]
    ((${#lines[@]} < 20))
}

@test "Maven's colour resets do not hide a compiled file from the count" {
    run -0 "$root/.ci/progress" 3 printf 'CC  a.c\n\033[0m\033[0mCC  b.c\n\033[0mCC  c.c\nwarning: x\n'
    [ "$output" = $'CC  1 of 3 files\nwarning: x' ]
}
