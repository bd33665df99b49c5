# shellcheck shell=sh disable=SC2154
# Gathers conformance facts about an arbiter's host. Changes nothing. Arguments: NONCE INSTALLATION UNIT… (see report.sh), the units
# of the registered qnetd instances.
shift
main_pids() { systemctl show -p Id,MainPID "$@"; }

# Every qnetd on the host, however it was started: PID UNIT. The unit comes from its control group, or is `-`.
qnetds() {
  # shellcheck disable=SC2013 # one word a path
  for path in $(grep -lsx corosync-qnetd /proc/[0-9]*/comm); do
    pid=${path%/comm}
    unit=-
    while IFS= read -r line; do
      case $line in *.service) unit=${line##*/} ;; esac
    done <"$pid/cgroup"
    echo "${pid#/proc/} $unit"
  done
}

# Settings for some logins only, which `sshd -T` omits. They follow a `Match`, up to the end of that file or an included one.
# shellcheck disable=SC2013,SC2046,SC2086 # patterns, which the shell makes paths of
behind_match() (
  cd /etc/ssh || exit
  files=
  more=/etc/ssh/sshd_config
  until [ "$more" = "$files" ]; do
    files=$more
    included=$(sed -n 's/"//g; s/^[[:space:]]*include[[:space:]=]\+//Ip' $files)
    more=$(for file in $files $included; do [ ! -f "$file" ] || echo "$file"; done | sort -u)
  done
  awk '
    FNR == 1 { behind = 0 }
    { gsub(/[="\r]/, " "); word = tolower($1) }
    word == "match" { behind = 1 }
    behind && tolower($2) != "none" && word ~ /^(authorizedkeysfile|authorizedkeyscommand|trustedusercakeys|include)$/ {
      print "setting " word " " $2 " behind a Match in " FILENAME
    }' $files
) </dev/null 2>/dev/null

# Who may log in with a key. Prints `file USER PATH`, then each line of the file prefixed with `key `; `unread USER PATH` for an
# unreadable file; `setting WORDS` for a setting that admits keys not listed in a file (for a program only its path, since its
# arguments may contain a secret); and finally `end`. The keys are public.
keys() {
  patterns='.ssh/authorized_keys .ssh/authorized_keys2'
  told=$(print_sshd_settings 2>/dev/null)
  case $told in *'authorizedkeysfile '*) patterns=$(printf '%s\n' "$told" | sed -n 's/^authorizedkeysfile //p') ;; esac
  [ -n "$told" ] || [ ! -x /usr/sbin/sshd ] || echo 'setting none is known: sshd -T fails'
  printf '%s\n' "$told" | sed -n 's/^\(authorizedkeyscommand\|trustedusercakeys\) \(\/[^ ]*\).*/setting \1 \2/p'
  behind_match
  getent passwd | while IFS=: read -r user _ _ _ _ home shell; do
    case $shell in */nologin | */false | */sync | */halt | */shutdown) continue ;; esac
    for pattern in $patterns; do
      [ "$pattern" != none ] || continue
      path=$(printf '%s\n' "$pattern" | sed "s|%h|$home|g; s|%u|$user|g")
      case $path in /*) ;; *) path=$home/$path ;; esac
      [ -e "$path" ] || continue
      [ -r "$path" ] || { echo "unread $user $path"; continue; }
      echo "file $user $path"
      sed -n 's/\r$//; /^[[:space:]]*#/d; /[^[:space:]]/s/^/key /p' "$path" | cut -c 1-4096
    done
  done | head -n 3000
  echo end
}

# Larger than any realistic rule set. A truncated one is invalid JSON and counts as unknown.
ruleset() {
  command -v nft >/dev/null || return 127
  nft -j list ruleset | head -c 300000
}

# Legacy tables, which nft does not show.
old_tables() {
  for path in /proc/net/ip_tables_names /proc/net/ip6_tables_names; do
    [ ! -r "$path" ] || cat "$path"
  done
}

# Prints the digest of files that Umpire installs, and whether they are those of this version. Arguments: TEST FILE…
installed() {
  is_current=$1
  shift
  digest=$(cat "$@" 2>/dev/null | sha256sum)
  if "$is_current"; then echo "${digest%% *} current"; else echo "${digest%% *} other"; fi
}

section clock date +%s%N
section machine machine
section addresses ip -o addr show scope global
section packages packages corosync-qnetd
section pidsBefore main_pids "$@"
section qnetds qnetds
section pidsAfter main_pids "$@"
section keys keys
section service service_address
section ruleset ruleset
section oldTables old_tables
section guard installed guard_is_current "$guard_home/check"
section restorer installed restorer_is_current "$restorer" "$restorer_service" "$restorer_timer"
section restorerRuns restorer_runs
