# shellcheck shell=sh
# Reports this node's view of the vote to Umpire, on every change and about once a minute. It queries corosync's tools and changes
# nothing. curl reads the URL and the token from CONF. See docs/how-to/monitoring.md#let-nodes-report-within-seconds.
set -u
PATH=/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL
conf=/etc/umpire-agent/curl.conf
state=/var/lib/umpire-agent/sequence
run=/run/umpire-agent
every=60
repeat_after=10
glance_every=3
most_bytes=16384
tab=$(printf '\t')

# Seconds since boot, which setting the clock does not affect.
now() {
  read -r up _ </proc/uptime
  now=${up%%.*}
}

# Runs a tool with a timeout, since a hung daemon leaves its tool waiting forever. Arguments: NAME COMMAND…
ask() {
  name=$1
  shift
  timeout -s KILL 5 "$@" >"$run/$name.out" 2>"$run/$name.err"
  echo "$?" >"$run/$name.code"
}

# Adds a tool's exit code and output to `seen`, except for what changes from one second to the next. Arguments: NAME
add_to_seen() {
  read -r code <"$run/$1.code"
  seen="$seen $code"
  while read -r line; do
    case $line in Date:* | 'Last poll call:'* | 'Echo reply received:'*) ;; *) seen="$seen$line;" ;; esac
  done <"$run/$1.out"
}

# A check that takes a millisecond: qdevice reports membership, quorum and its own vote at a tenth of the cost of querying corosync.
# corosync is only queried if there is no qdevice.
glance() {
  device_hold >"$run/hold.out"
  read -r hold <"$run/hold.out"
  seen=$hold
  ask device corosync-qdevice-tool -sv
  add_to_seen device
  case $seen in "$hold 0"*) return 0 ;; esac
  ask quorum corosync-quorumtool -s
  add_to_seen quorum
}

# Escapes text for a JSON string. These tools only print plain ASCII.
as_json() {
  head -c "$most_bytes" "$1" | tr -c '\11\12\40-\176' '?' | sed "s/[\\\\\"]/\\\\&/g; s/$tab/\\\\t/g" |
    while IFS= read -r line || [ -n "$line" ]; do printf '%s\\n' "$line"; done
}
tool_as_json() {
  read -r code <"$run/$1.code"
  printf '"%s":{"exitCode":%s,"stdout":"' "$1" "$code"
  as_json "$run/$1.out"
  printf '","stderr":"'
  # The service accepts up to 4096 characters.
  head -c 2000 "$run/$1.err" >"$run/short.err"
  as_json "$run/short.err"
  printf '"}'
}
body() {
  printf '{"sequence":%s,"sentAt":"%s","tools":{' "$sequence" "$(date -u +%Y-%m-%dT%H:%M:%SZ)"
  tool_as_json quorum
  printf ,
  tool_as_json device
  [ -z "$hold" ] || printf ',"hold":{"exitCode":0,"stdout":"%s\\n"}' "$hold"
  printf '}}'
}

# Sequence numbers only increase. A restart skips as many as a power failure may have lost. If the disk is new or restored, the
# clock is ahead of them: reports are three seconds apart and restarts ten, so they never overtake it.
begin_sequence() {
  sequence=0
  [ ! -e "$state" ] || read -r sequence <"$state" || sequence=0
  case $sequence in '' | *[!0-9]*) sequence=0 ;; esac
  sequence=$((sequence + 10))
  seconds=$(date +%s)
  [ "$sequence" -ge "$seconds" ] || sequence=$seconds
}

# Sends a report and schedules the next one. Writes the result to $run/answer for the installer.
report() {
  ask quorum corosync-quorumtool -s
  sequence=$((sequence + 1))
  { echo "$sequence" >"$state.new" && mv -f "$state.new" "$state"; } 2>/dev/null
  answer=$(body | curl -q --config "$conf" --data-binary @- --silent --show-error --output /dev/null \
    --write-out '%{http_code}' --connect-timeout 5 --max-time 10 --max-redirs 0 --proto =http,https 2>"$run/curl.err")
  { echo "$answer"; head -c 300 "$run/curl.err"; } >"$run/answer.new" && mv -f "$run/answer.new" "$run/answer"
  now
  case $answer in
    204)
      [ "$pause" -eq 0 ] || echo 'reports are accepted again'
      due=$((now + first))
      first=$every
      # The service believes in a split brain only after a second report.
      [ -z "$told" ] || [ "$seen" = "$told" ] || due=$((now + repeat_after))
      told=$seen
      pause=0
      ;;
    *)
      [ "$pause" -ne 0 ] || echo "reports are not accepted: $answer $(head -c 300 "$run/curl.err")"
      pause=$((pause * 2 + 5))
      [ "$pause" -le 60 ] || pause=60
      # Back off: reports with an unknown token are useless, and a service that comes back would be hit by all nodes at once.
      case $answer in 401 | 403 | 404) [ "$pause" -lt 60 ] || pause=600 ;; esac
      due=$((now + pause))
      ;;
  esac
}

begin_sequence
# The second report is sent at a per-node offset within the minute, and later ones a minute apart.
first=$(($(od -An -N2 -tu2 /dev/urandom) % every + 1))
told=
pause=0
due=0
while :; do
  glance
  now
  if [ "$now" -ge "$due" ] || { [ "$pause" -eq 0 ] && [ "$seen" != "$told" ]; }; then report; fi
  sleep "$glance_every"
done
