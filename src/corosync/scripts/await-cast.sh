# shellcheck shell=sh
# Runs after a script that started qdevice: waits until two checks show that it casts its vote. Arguments: SECONDS
# Querying the device costs a tenth of querying corosync. Whether corosync counts the vote is checked once all devices run.
read -r begun _ </proc/uptime
tab=$(printf '\t')
looks=0
# No device casts its vote sooner, so an earlier check would waste a process. If it takes longer the host is busy, so back off.
sleep 0.13
pause=2
while [ "$looks" -lt 2 ]; do
  sleep "0.$((pause / 10))$((pause % 10))"
  case $(corosync-qdevice-tool -sv 2>/dev/null) in
  *"Quorate:$tab${tab}Yes"*"Poll timer running:${tab}Yes (cast vote)"*) looks=$((looks + 1)) ;;
  *)
    looks=0
    [ "$pause" -ge 50 ] || pause=$((pause + 2))
    # Counting attempts would outlast the service's own deadline if each of them is slow.
    read -r now _ </proc/uptime
    [ $((${now%.*} - ${begun%.*})) -le "$1" ] || refuse vote_not_cast "no vote of the device within $1 seconds"
    ;;
  esac
done
