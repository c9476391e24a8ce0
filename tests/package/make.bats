#!/usr/bin/env bats
# What make says on a machine that lacks something. It installs nothing by itself.
load ../e2e/common

setup() {
    # The machine's programs, so that a test can take one away or replace it.
    mkdir "$BATS_TEST_TMPDIR/bin"
    ln -s /usr/bin/* "$BATS_TEST_TMPDIR/bin"
    ln -sf "$(type -P gcc)" "$BATS_TEST_TMPDIR/bin"
    rm -f "$BATS_TEST_TMPDIR"/bin/{scdoc,sudo,apt-get}
    PATH=$BATS_TEST_TMPDIR/bin
}

teardown() { :; }

# pkg_config VERSION: is now what it says of libcurl; empty: libcurl is missing
pkg_config() {
    rm -f "$BATS_TEST_TMPDIR/bin/pkg-config"
    cat > "$BATS_TEST_TMPDIR/bin/pkg-config" << END
#!/bin/sh
case "\$*" in
*libcurl) [ -n "$1" ] && echo "$1" ;;
*) exec /usr/bin/pkg-config "\$@" ;;
esac
END
    chmod +x "$BATS_TEST_TMPDIR/bin/pkg-config"
}

@test "make: a library that is too old or missing" {
    pkg_config 7.76.1
    run make -s BUILD="$BATS_TEST_TMPDIR/build"
    [ "$status" -eq 2 ]
    [[ $output == *"libcurl 7.76.1 is too old: rejoin needs 7.80.0 or later"*"--target demo"* ]]
    pkg_config ""
    run make -s BUILD="$BATS_TEST_TMPDIR/build"
    [ "$status" -eq 2 ]
    [[ $output == *'Missing to build: libcurl. Run "make deps-demo".'* ]]
    pkg_config 7.81.0
    .ci/libraries check
}

@test "make install: without scdoc there is no manual, and it says so" {
    run make -s DEVELOPER=1 BUILD="${BIN#"$PWD/"}" install DESTDIR="$BATS_TEST_TMPDIR/root" PREFIX=/usr
    [ "$status" -eq 0 ]
    [[ $output == *"scdoc is not installed, so there are no manual pages"* ]]
    "$BATS_TEST_TMPDIR/root/usr/bin/rejoin" --version
    [ -z "$(ls "$BATS_TEST_TMPDIR/root/usr/share/man/man1")" ]
}

@test "make install: another one that begins meanwhile does not empty a manual page" {
    local install="make -s DEVELOPER=1 BUILD=${BIN#"$PWD/"} install" tmp=$BATS_TEST_TMPDIR
    # While the first page is written, a second installation gets as far as opening that page.
    cat > "$tmp/bin/scdoc" << END
#!/bin/sh
[ -z "\$IS_SECOND" ] || exit 1
[ -e "$tmp/second" ] || IS_SECOND=1 $install PREFIX="$tmp/second" < /dev/null >&2
exec /usr/bin/scdoc
END
    chmod +x "$tmp/bin/scdoc"
    mkdir "$tmp/scratch"
    TMPDIR=$tmp/scratch $install PREFIX="$tmp/first"
    [ -d "$tmp/second/share/man" ]
    [ -s "$tmp/first/share/man/man1/rejoin.1" ]
    [ -z "$(ls -A "$tmp/scratch")" ]
}

@test "make release-check: the tag is the one of this version, and the version has a date" {
    run make -s release-check TAG=v0.0.1
    [ "$status" -eq 2 ]
    [[ $output == *"VERSION: expected 0.0.1 for the tag v0.0.1, got $(cat VERSION)"* ]]
    mkdir "$BATS_TEST_TMPDIR/.ci"
    cp .ci/release "$BATS_TEST_TMPDIR/.ci"
    cd "$BATS_TEST_TMPDIR"
    echo 1.2.0 > VERSION
    echo "## 1.2.0, not released yet" > CHANGELOG.md
    run .ci/release check v1.2.0
    [ "$status" -eq 1 ]
    [ "$output" = "CHANGELOG.md: section 1.2.0 has no date of release" ]
    echo "## 1.2.0, 2030-01-31" > CHANGELOG.md
    .ci/release check v1.2.0
}
