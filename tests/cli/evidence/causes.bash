# shellcheck shell=bash disable=SC2034 # for those that load this
# The causes that verify gives, and that other verbs repeat when they refuse a recording. Only the words tell them apart.
TRIAL_CHANGED='its rows have changed since they were sealed'
STUDY_CHANGED='has changed since it was sealed'
SEAL_REMOVED='its seal was removed'
BAD_SNAPSHOT='the digest or the columns do not match the body'
UNKNOWN_HASH='does not match any drill or sign-off'
OTHER_KEY='is signed with another key'
NO_SEAL_YET='was interrupted and has no seal yet'
