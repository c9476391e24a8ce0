# Runs .ci/run for every push and pull request. nightly.yml and release.yml call it to run make check-all instead.
name: check
on:
  push: {branches: ["**"]}
  pull_request:
  workflow_call:
    inputs:
      all: {description: run make check-all instead of .ci/run, type: boolean, default: false}
permissions: {contents: read}
jobs:
  check:
    runs-on: ubuntu-24.04
    # .ci/run usually takes up to 45 minutes.
    timeout-minutes: ${{ inputs.all && 240 || 90 }}
    # The linters' findings depend on their versions. Some tests mount disks and start a Docker engine, and need an init
    # that reaps the nodes.
    container: {image: "python:3.15-slim-bookworm", options: --privileged --init}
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
          key: ${{ inputs.all && 'all' || 'push' }}-${{ github.sha }}
          restore-keys: ${{ inputs.all && 'all' || 'push' }}-
      # Without micromamba, the drill on Kubernetes would be skipped.
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none, generate-run-shell: false}
      - run: micromamba --version
      - run: ${{ inputs.all && 'make check-all' || '.ci/run' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with: {name: check-logs, path: build/check-logs}
