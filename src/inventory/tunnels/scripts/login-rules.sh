# shellcheck shell=sh disable=SC2154
# The part of enrol.sh that names a rule by which this host would reject Umpire's logins, and the lines that fix it.

# Arguments: what is wrong, and the setting that fixes it for the tunnel's logins.
fail_with_setting() {
  fail "$1 Add these lines to the end of its configuration, reload it, and run the command again:
  Match Address $source
    $2"
}

# Arguments: what is wrong, and the command that fixes it.
fail_with_command() {
  fail "$1 Run this line, and then the command again:
  $2"
}

# Argument: the criteria of a Match line. Any setting would do as the sign that they match.
sshd_matches() {
  printf 'Match %s\n  MaxSessions 77\n' "$1" >"$work/match"
  name=$(getent hosts "$source" | sed -n '1s/^[^ ]* *\([^ ]*\).*/\1/p')
  print_sshd_settings -f "$work/match" -h "$host_key" -C "user=root,host=${name:-$source},addr=$source" 2>/dev/null |
    grep -qx 'maxsessions 77'
}

# Whether an entry of AllowUsers or its relatives applies to the tunnel's logins. The patterns are those of Match, so sshd can say.
# Arguments: User or Group, ENTRY
applies() {
  case $1:$2 in
  User:*@*)
    sshd_matches "User ${2%@*} Address ${2##*@}" ||
      { [ "$(sshd_setting usedns)" = yes ] && sshd_matches "User ${2%@*} Host ${2##*@}"; }
    ;;
  *) sshd_matches "$1 $2" ;;
  esac
}

# Arguments: User or Group, and the same in lower case.
check_lists() {
  allowed=$(sshd_setting "allow$2s" | paste -s -d ' ')
  denied=$(sshd_setting "deny$2s" | paste -s -d ' ')
  is_allowed=no
  is_denied=no
  others=
  set -f
  for entry in $allowed; do if applies "$1" "$entry"; then is_allowed=yes; fi; done
  for entry in $denied; do if applies "$1" "$entry"; then is_denied=yes; else others="$others $entry"; fi; done
  set +f
  # A list in a Match block replaces the general one, so the advice repeats the other entries.
  [ $is_denied = no ] ||
    fail_with_setting "\"Deny$1s $denied\" makes sshd reject root from $source, where the tunnel ends." "Deny$1s${others:- nobody}"
  [ -z "$allowed" ] || [ $is_allowed = yes ] ||
    fail_with_setting "\"Allow$1s $allowed\" makes sshd reject root from $source, where the tunnel ends." "Allow$1s $allowed root"
}

# sshd applies that file before it says anything. With no known host key, the trial ends before a login.
check_hosts_deny() {
  grep -Eiqs '^[^#:]*(ALL|sshd)' /etc/hosts.deny || return 0
  ssh -nF none -o BatchMode=yes -o ConnectTimeout=10 -o UserKnownHostsFile=/dev/null -o GlobalKnownHostsFile=/dev/null \
    -p "${sshd_at##*:}" "$sshd_address" 2>&1 | grep -Eq 'Connection (reset|closed)' || return 0
  fail "/etc/hosts.deny makes sshd reject $source, where the tunnel ends. Add this line to /etc/hosts.allow, and run the command again:
  sshd: $(echo "$source" | sed 's/.*:.*/[&]/')"
}

check_account() {
  shell=$(getent passwd root | cut -d : -f 7)
  case $shell in
  */nologin | */false) fail_with_command "The shell of root is $shell, so sshd runs no command." 'usermod -s /bin/bash root' ;;
  esac
  # Of the password's hash, only the mark of a lock is kept.
  IFS=: read -r _ lock changed _ max_age _ _ expires _ <<SHADOW
$(getent shadow root | sed -E 's/^([^:]*:!?)[^:]*/\1/')
SHADOW
  today=$(($(date +%s) / 86400))
  [ "${expires:-0}" -le 0 ] || [ "$today" -lt "$expires" ] || fail_with_command 'The account of root has expired.' 'chage -E -1 root'
  if [ "$(sshd_setting usepam)" != yes ]; then
    [ "$lock" != '!' ] ||
      fail_with_command 'The account of root is locked, which with "UsePAM no" also stops keys. It needs no password.' "usermod -p '*' root"
  elif has_password_expired; then
    fail_with_command 'The password of root has expired, so sshd runs no command. Set a new one with passwd, or end the expiry.' \
      "chage -d $(date +%F) -M -1 root"
  fi
}

# PAM applies the expiry of a password to logins with a key too.
has_password_expired() {
  [ -n "$changed" ] && ! grep -qs '^[^#]*no_pass_expiry' /etc/pam.d/common-account || return
  [ "$changed" = 0 ] || { [ "${max_age:--1}" -ge 0 ] && [ $((today - changed)) -gt "$max_age" ]; }
}

# pam_access cannot be asked beforehand, so this reads what it logged about a failed login. Argument: since when, in seconds.
check_pam_access() {
  journalctl -q -o cat -t sshd -t sshd-session --since "@$1" 2>/dev/null | grep -q 'pam_access.*denied for user .root. from' || return 0
  fail_with_command "/etc/security/access.conf makes sshd reject root from $source, where the tunnel ends." \
    "sed -i '1i +:root:$source' /etc/security/access.conf"
}

# The host's own rules can reject a right key, and none of them passes by itself.
check_login_rules() {
  source=$(login_source)
  [ "$source" = 127.0.0.1 ] || read_sshd_settings "$source"
  case $(sshd_setting permitrootlogin) in
  no | forced-commands-only) fail_with_setting 'sshd does not let root log in.' 'PermitRootLogin prohibit-password' ;;
  esac
  [ "$(sshd_setting pubkeyauthentication)" != no ] || fail_with_setting 'sshd accepts no keys.' 'PubkeyAuthentication yes'
  methods=$(sshd_setting authenticationmethods)
  case " ${methods:-any} " in
  *' any '* | *' publickey '*) ;;
  *) fail_with_setting "With \"AuthenticationMethods $methods\", a key is not enough for sshd." 'AuthenticationMethods publickey' ;;
  esac
  check_lists User user
  check_lists Group group
  check_hosts_deny
  check_account
}
