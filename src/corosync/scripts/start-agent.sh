# shellcheck shell=sh
# Starts the agent, now and at each boot, and waits until the service has accepted a report from it. Arguments: SECONDS
unit=umpire-agent.service
# Like `systemctl enable`, but without touching the SysV links, which an undo could not restore exactly.
ln -sf "/etc/systemd/system/$unit" "/etc/systemd/system/multi-user.target.wants/$unit" ||
  refuse agent_not_started 'the link that starts it at boot cannot be created'
# A running agent may have an older token; stopping it also discards its last response.
if systemctl -q is-active "$unit"; then systemctl stop "$unit"; fi
systemctl start "$unit" || refuse agent_not_started 'systemctl start umpire-agent failed'
answer='no answer yet'
read -r begun _ </proc/uptime
now=$begun
while [ $((${now%.*} - ${begun%.*})) -le "$1" ]; do
  sleep 0.25
  read -r now _ </proc/uptime
  [ -e /run/umpire-agent/answer ] || continue
  answer=$(tr '\n' ' ' </run/umpire-agent/answer | tr -cd '\40-\176' | head -c 200)
  case $answer in 204*) exit 0 ;; esac
done
refuse agent_not_heard "Umpire accepted no report from this node within $1 seconds: $answer"
