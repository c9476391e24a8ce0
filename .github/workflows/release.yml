# A tag such as v1.2.0 makes a release. CONTRIBUTING.md says what to do before.
name: release
on:
  push: {tags: ["v*"]}
env:
  TAG: ${{ github.ref_name }}
jobs:
  check:
    uses: ./.github/workflows/check.yml
    with: {all: true}
  build:
    strategy:
      matrix: {runner: [ubuntu-24.04, ubuntu-24.04-arm]}
    runs-on: ${{ matrix.runner }}
    # The .deb is for this Debian only: later ones have another libxlsxwriter. The Docker engine needs the privileges.
    container: {image: "python:3.15-slim-bookworm", options: --privileged}
    env:
      DOCKER_HOST: unix:///run/release.sock
    steps:
      - run: apt-get update && apt-get install -y git make
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$PWD"
      - run: make release-check TAG="$TAG"
      - run: dockerd --iptables=false --bridge=none -H "$DOCKER_HOST" > /tmp/dockerd.log 2>&1 &
      - run: make release
      - uses: actions/upload-artifact@v7
        with: {name: "${{ matrix.runner }}", path: build/release}
  publish:
    needs: [check, build]
    runs-on: ubuntu-24.04
    permissions: {contents: write}
    steps:
      - uses: actions/download-artifact@v8
      - run: cat ./*/SHA256SUMS > SHA256SUMS
      - run: gh release create "$TAG" --repo "$GITHUB_REPOSITORY" --notes-file ubuntu-24.04/notes.md SHA256SUMS ./*/rejoin*
        env: {GH_TOKEN: "${{ github.token }}"}
