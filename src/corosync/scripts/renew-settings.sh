# shellcheck shell=sh
# Brings up to date what an instance will be started with next time. The running process is not affected.
# Arguments: INSTANCE (see qnetd-instance.sh) ADDRESS (see boot-guard.sh)
qnetd_instance "$1"
renew_settings
put_guard "$2"
