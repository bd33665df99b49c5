# shellcheck shell=sh
# The only way in which scripts run apt. It adds or removes the packages that a job names, and restarts nothing.
export DEBIAN_FRONTEND=noninteractive LC_ALL=C

# Hooks still run, because some are needed: they guard Proxmox VE's packages, commit /etc, or make /usr writable. But needrestart is
# suspended, and with SYSTEMD_OFFLINE systemctl ignores every request of a hook, a trigger or a maintainer script. Unlike a policy-rc.d,
# neither is left behind by a crash. The last two options keep apt from upgrading or removing packages when no dependency requires it.
apt_get() {
  mode=$1
  shift
  NEEDRESTART_SUSPEND=1 SYSTEMD_OFFLINE=1 apt-get "$mode" -y -o APT::Install-Recommends=false -o DPkg::Lock::Timeout=30 \
    -o Dpkg::Options::=--force-confold -o APT::Get::Upgrade-By-Source-Package=false -o APT::Get::AutomaticRemove=false "$@"
}

# Arguments: those of apt-get
apt_change() {
  apt_get -q "$@" >&2
  status=$?
  # The maintainer scripts could not tell systemd about their units.
  systemctl daemon-reload
  return $status
}

# Prints the packages in this state, sorted. Arguments: STATE [PACKAGE…]
packages_in() {
  state=$1
  shift
  # shellcheck disable=SC2016 # the braces are dpkg-query's, not the shell's
  dpkg-query -W -f '${db:Status-Status} ${Package}\n' "$@" 2>/dev/null | sed -n "s/^$state //p" | sort
}

# Sets `plan` to what apt would do, in lines such as `add curl 7.88`, `upgrade libcurl4` and `remove nano`. `configure` is for a package
# whose installation was interrupted: every run of apt finishes that. Arguments: those of apt-get
simulate() {
  plan=$(apt_get -s "$@") || return
  plan=$(printf '%s\n' "$plan" | awk '
    { sub(/:.*/, "", $2) }
    $1 == "Inst" { unpacked[$2]; if ($3 ~ /^\[/) print "upgrade", $2; else print "add", $2, substr($3, 2) }
    $1 == "Conf" && !($2 in unpacked) { print "configure", $2 }
    $1 == "Remv" || $1 == "Purg" { print "remove", $2 }')
}

# Prints what `plan` does to installed packages other than these, such as `upgrade libnss3, remove nano`. Arguments: PACKAGE…
side_effects() {
  printf '%s\n' "$plan" | awk -v own=" $* " 'NF && $1 != "add" && !index(own, " " $2 " ") { printf "%s%s %s", comma, $1, $2; comma = ", " }'
}

# Prints the versions of a package that its pins allow, from this one down. Arguments: PACKAGE VERSION
versions_from() {
  apt-cache policy "$1" | awk -v first="$2" 'NF == 2 && $2 ~ /^[1-9][0-9]*$/ && (found += ($1 "" == first)) { print $1 }'
}

# Sets `plan` to an installation that leaves the installed packages alone, and `older` to the further arguments that this takes.
# Arguments: OWN PACKAGE…. OWN lists the packages that an interrupted run of this job may have left half installed.
plan_installation() {
  own=$1
  shift
  older=
  # This fails if any one repository does, as Proxmox VE's enterprise repository does without a subscription. The others are updated anyway.
  failure='apt-get cannot tell what it would install'
  apt_get -q update >&2 || failure='apt-get update failed, and the packages are not in the lists that it has'
  simulate --no-upgrade install "$@" || refuse packages_unavailable "$failure"
  effects=$(side_effects "$own")
  [ -n "$effects" ] || return 0
  # With updates pending, the newest version may need a newer library while an older one does not. apt lists dependencies first.
  # shellcheck disable=SC2086 # one word a package
  for added in $(printf '%s\n' "$plan" | awk '$1 == "add" { print $2 "=" $3 }'); do
    for version in $(versions_from "${added%=*}" "${added#*=}"); do
      if simulate install $older "${added%=*}=$version" 2>/dev/null && [ -z "$(side_effects "$own")" ]; then
        older="$older ${added%=*}=$version"
        break
      fi
    done
  done
  # shellcheck disable=SC2086 # one word a package
  simulate --no-upgrade install "$@" $older && [ -z "$(side_effects "$own")" ] && return
  refuse packages_would_change "$(printf 'to install %s, apt would also %.200s' "$*" "$effects")"
}

# Removes packages, unless that would change others: then it fails, and `effects` names those. Arguments: remove|purge PACKAGE…
remove_only() {
  simulate "$@" || refuse packages_unavailable "apt-get cannot tell what a $1 would remove"
  effects=$(side_effects "$@")
  [ -z "$effects" ] || return 1
  # Its own maintainer script cannot stop it.
  case " $* " in *' corosync-qnetd '*) systemctl stop corosync-qnetd.service ;; esac
  apt_change "$@" || refuse packages_unavailable "apt-get $1 failed"
}
