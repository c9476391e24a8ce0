#!/usr/bin/env bats
# Real nodes send the fields that tests/cases/answers has saved, in each state. UPDATE=1 saves them again.
load ../e2e/common.bash
load ../e2e/services.bash

setup() { :; } # stays in the root of the project

teardown() { [ -z "${SERVICE_DIR-}" ] || services_end; }

# answers_as_saved PRODUCT VERSION
answers_as_saved() {
    may_cut || skip "cutting a node off needs root and iptables"
    [ -e "build/dist/$1-$2/.complete" ] || skip "$1 $2 could not be fetched"
    services_start "$1-$2"
    tests/fake/answers.py real "$1" 3>&-
}

@test "Elasticsearch 8.19.0 answers as saved" { answers_as_saved elasticsearch 8.19.0; }

@test "OpenSearch 2.19.1 answers as saved" { answers_as_saved opensearch 2.19.1; }
