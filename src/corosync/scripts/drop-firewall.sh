# shellcheck shell=sh
# Removes the firewall of a qnetd's port. Arguments: PORT
firewall_of "$1"
drop_rules
