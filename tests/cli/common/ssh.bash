# What init writes before the host of each command. tests/e2e/http/ssh.bats drills with it.
# shellcheck shell=bash disable=SC2034 # for those that load this
SSH_OF_INIT="ssh, -oBatchMode=yes, -oConnectTimeout=10, -oServerAliveInterval=5, -oControlMaster=auto"
SSH_OF_INIT+=', -oControlPersist=5m, "-oControlPath=~/.rejoin-ssh-%C"'
