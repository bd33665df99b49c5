# shellcheck shell=sh
# Asks HA to begin or end the maintenance mode of a node. Any node with quorum can ask, and success only means that the request is queued.
# Arguments: enable|disable NODE
ha-manager crm-command node-maintenance "$1" "$2" ||
  refuse ha_request_failed "ha-manager crm-command node-maintenance $1 $2 has failed"
