# shellcheck shell=sh
# Tells a person at the node why its device is off, for how much longer, and how to end that.

describe_wait() {
  reason=$(device_wait)
  case $reason in
  lone-node) echo 'Another node was running alone, and may still be. This node asks for no vote until it has joined that node.' ;;
  arbiter) echo 'This node has booted without the others. It asks for the vote once the arbiter has answered for 30 seconds.' ;;
  *) echo "This node waits for the others, which may have newer data. In ${reason#nodes } min at most, it asks the arbiter for the vote." ;;
  esac
}

# A serial console can block.
announce_wait() {
  text="$(describe_wait) If the other nodes are switched off, run umpire-alone as root to end the wait."
  logger -t umpire-alone "$text" 2>/dev/null
  printf '\r\n%s\r\n' "$text" | timeout -s KILL 1 tee -a /dev/console >/dev/null 2>&1 || :
}
