# What init writes before the host in cluster.command.via. tests/e2e/http/ssh.bats drills with it.
# shellcheck shell=bash disable=SC2034 # for those that load this
SSH_OF_INIT="ssh, -oBatchMode=yes, -oConnectTimeout=10, -oServerAliveInterval=5, -oControlPersist=5m"
SSH_OF_INIT+=', -oControlMaster=auto, "-oControlPath={control_path}"'
