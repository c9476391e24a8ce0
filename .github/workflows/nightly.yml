# Runs make check-all on the default branch every night, or on any branch on request.
name: nightly
on:
  schedule: [{cron: "17 2 * * *"}]
  workflow_dispatch:
permissions: {contents: read}
jobs:
  check:
    uses: ./.github/workflows/check.yml
    with: {all: true}
