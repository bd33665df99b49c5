# shellcheck shell=sh
# Brings up to date what an instance and the rules of its port will be started with next time. Nothing is restarted.
# Arguments: INSTANCE (see qnetd-instance.sh) ADDRESS (see boot-guard.sh)
qnetd_instance "$1"
renew_settings
firewall_of "$1"
renew_rules_units
redirect_of "$1"
renew_rules_units
put_guard "$2"
