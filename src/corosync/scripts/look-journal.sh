# shellcheck shell=sh
# What corosync and its device have logged about members, quorum and the vote since a moment of some boot. Changes nothing. No text of
# the journal leaves the node, only fixed words and numbers (see journal.ts).
# Arguments: NONCE INSTALLATION BOOT-ID SECONDS-SINCE-THAT-BOOT
since_boot=$2
since=$3
most_boots=10
most_lines=1000

journal() { timeout -s KILL 4 journalctl -q "$@"; }

# The boots from that one on, or only this one if the journal no longer has the other.
boots() {
  this=$(tr -d - </proc/sys/kernel/random/boot_id)
  [ "$this" = "$since_boot" ] || journal --list-boots |
    awk -v first="$since_boot" -v this="$this" '$2 == first { found = 1 } found && $2 != this { print $2 }' |
    tail -n $((most_boots - 1))
  echo "$this"
}

times_of_entry() { awk -F = '/^__REALTIME_T/ { wall = $2 } /^__MONOTONIC_T/ { printf " %.3f %.3f", $2 / 1e6, wall / 1e6; exit }'; }

# Reads backwards, so that it costs only as much as there is news. Selecting by unit leaves out what other users log under these names.
# A device fails to connect every 8 to 13 seconds, so a series of failures becomes one line. An attempt that timed out
# began 8 seconds earlier. corosync counts the vote of a killed device until it loses contact. Arguments: BOOT-ID SECONDS
entries() {
  { journal -b "$1" -r -o short-monotonic -u corosync.service -u corosync-qdevice.service && echo '[0]'; } |
    awk -v since="$2" -v most="$most_lines" '
      function end_series() { if (last) printf "%.3f unconnected %d\n", last, (last - began) * 1000; last = 0; lines++ }
      function say(word) { printf "%.3f %s\n", at, word; lines++ }
      function part(pattern, skip) { match($0, pattern); return substr($0, RSTART + skip, RLENGTH - skip) }
      lines > most { exit }
      !/^\[ *[0-9.]+\]/ { next }
      { at = substr($0, 2, index($0, "]") - 2) + 0 }
      at <= since { end_series(); print "complete"; exit }
      /Connect timeout|Can.t connect to qnetd|Server didn.t send|Unhandled error .* server|Received init reply|POLL_ERR/ {
        # After a timeout the next attempt begins at once, so a longer pause was a connection.
        if (last && began - at > (/Connect timeout/ ? 10 : 15)) end_series()
        if (!last) last = at
        began = at - (/Connect timeout/ ? 8 : 0)
      }
      /A new membership \([0-9a-f]+\.[0-9a-f]+\)/ { say("ring " part("membership \\([0-9a-f.]+", 12)) }
      /\[QUORUM\] (.* )?Members\[[0-9]+\]:( [0-9]+)+$/ { say("members" part("( [0-9]+)+$", 0)) }
      /within the primary component/ { say("quorate") }
      /within the non-primary component/ { say("inquorate") }
      /A processor failed.*timed out \([0-9]+ms/ { say("silence " part("timed out \\([0-9]+", 11)) }
      /process was not scheduled.* for [0-9]+/ { say("hang " part(" for [0-9]+", 5)) }
      /systemd\[1\]: corosync.service: (Main process exited|Deactivated|Succeeded)/ { say("stop") }
      /lost contact with quorum device/ { lost = at }
      /systemd\[1\]: corosync-qdevice.service: (Main process exited|Deactivated|Succeeded)/ {
        if (/code=(killed|dumped)/) at = lost
        if (at) say("device_stop")
        lost = 0
      }
      /systemd\[1\]: Started .*[Qq]device/ { say("device_start"); lost = 0 }'
}

# The remaining lines would seem to prove that nothing else has happened. The units send stderr nowhere, so only syslog counts.
corosync_drops_lines() {
  timeout -s KILL 1 corosync-cmapctl logging. 2>/dev/null | grep -Eq \
    '^logging\.(logger_subsys\.(MAIN|QDEVICE|QUORUM|TOTEM|VOTEQ)\.)?(to_syslog .* = no|syslog_priority .* = (emerg|alert|crit|err|warning|notice))$'
}

# systemd logs starts and stops at the level "info". The last setting of journald counts.
systemd_drops_lines() {
  {
    systemd-analyze cat-config systemd/journald.conf
    tr ' ' '\n' </proc/cmdline | sed -n 's/^systemd\.journald\.max[_-]level[_-]store=/MaxLevelStore=/p'
    timeout -s KILL 1 systemctl show -p LogLevel -p LogTarget
    timeout -s KILL 1 systemctl show -p LogLevelMax -p LogNamespace corosync corosync-qdevice
    systemctl cat corosync corosync-qdevice | grep '^LogFilterPatterns='
  } 2>/dev/null | awk -F '[ \t]*=[ \t]*' '
    function is_quiet(level) { return level ~ /^([0-5]|emerg|alert|crit|err|warning|notice)[ \t\r]*$/ }
    { sub(/^[ \t]+/, "") }
    $1 == "MaxLevelStore" { stored = $2 }
    $1 ~ /^LogLevel(Max)?$/ && is_quiet($2) || $1 ~ /^Log(Namespace|FilterPatterns)$/ && $2 != "" { drops = 1 }
    $1 == "LogTarget" && $2 !~ /^(journal|auto)/ { drops = 1 }
    END { exit !(drops || is_quiet(stored)) }'
}

# The settings may have been others in that boot, and a rate limit drops lines at any time. Arguments: BOOT-ID SECONDS
has_lost_lines() {
  [ -z "$(journal -b "$1" -o cat -n 1 _PID=1 PRIORITY=6)" ] ||
    journal -b "$1" -o short-monotonic _TRANSPORT=driver MESSAGE_ID=a596d6fe7bfa4994828e72309e95d61e |
    awk -v since="$2" '/ from (corosync(-qdevice)?\.service|init\.scope)$/ && substr($0, 2) + 0 > since { found = 1 } END { exit !found }'
}

read_journal() {
  ! corosync_drops_lines && ! systemd_drops_lines || return
  for id in $(boots); do
    printf 'boot %s' "$id"
    journal -b "$id" -o export --output-fields=_PID | times_of_entry
    journal -b "$id" -o export --output-fields=_PID -n 1 | times_of_entry
    echo
    [ -z "$(journal -b "$id" -o cat -n 1 _PID=1 UNIT=multi-user.target JOB_TYPE=stop)" ] || echo shutdown
    from=0
    [ "$id" != "$since_boot" ] || from=$since
    has_lost_lines "$id" "$from" || entries "$id" "$from"
  done
}

section journal read_journal
