# Runs .ci/run for every push and pull request. release.yml also runs it before it publishes a tag.
name: check
on:
  push: {branches: ["**"]}
  pull_request:
  workflow_call:
permissions: {contents: read}
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The linters' findings depend on their versions. Some tests mount disks and start a Docker engine, and need an init
    # that reaps the nodes.
    container: {image: "debian:12", options: --privileged --init}
    steps:
      - run: apt-get update && apt-get install -y git make zstd ca-certificates
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/rejoin
            ~/.m2
          key: check-${{ github.sha }}
          restore-keys: check-
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with: {name: check-logs, path: build/check-logs}
