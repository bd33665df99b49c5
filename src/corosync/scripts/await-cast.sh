# shellcheck shell=sh
# Runs after a script that started qdevice: waits until two checks show that it casts its vote. Arguments: SECONDS
# Querying the device costs a tenth of querying corosync. Whether corosync counts the vote is checked once all devices run.
tries=$(($1 * 11))
tab=$(printf '\t')
looks=0
# No device casts its vote sooner, so an earlier check would waste a process. If it takes longer the host is busy, so back off.
sleep 0.13
pause=2
while [ "$looks" -lt 2 ]; do
  sleep "0.0$pause"
  case $(corosync-qdevice-tool -sv 2>/dev/null) in
  *"Quorate:$tab${tab}Yes"*"Poll timer running:${tab}Yes (cast vote)"*) looks=$((looks + 1)) ;;
  *)
    looks=0
    [ "$pause" -ge 8 ] || pause=$((pause + 2))
    ;;
  esac
  # An attempt takes at least as long as its pause.
  tries=$((tries - 1))
  [ "$tries" -gt 0 ] || refuse vote_not_cast "no vote of the device within $1 seconds"
done
