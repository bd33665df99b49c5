# shellcheck shell=sh disable=SC2034
# Functions for scripts that read or change authorized_keys.
gate=/usr/local/sbin/umpire-gate

# Prints the files in which sshd looks for the keys of a user, whether they exist or not. Arguments: USER
key_files() {
  home=$(getent passwd "$1" | cut -d : -f 6)
  patterns=$(print_sshd_settings -C "user=$1" 2>/dev/null | sed -n 's/^authorizedkeysfile //p')
  for pattern in ${patterns:-.ssh/authorized_keys .ssh/authorized_keys2}; do
    path=$(printf '%s\n' "$pattern" | sed "s|%h|$home|g; s|%u|$1|g; s|%U|$(id -u "$1")|g")
    case $path in /*) echo "$path" ;; *) echo "$home/$path" ;; esac
  done
}

# Runs an awk program on a file of keys. Each line is split into `indent`, `options` and `rest`, which begins with the type of the key
# (sshd(8)). `key` is empty for a comment. Arguments: PROGRAM FILE
on_key_lines() {
  GATE=$gate awk '
    function without_gate(text) {
      if (!sub("(^|,)(restrict,)?command=\"" ENVIRON["GATE"] "\"", "", text)) return text
      sub(/^,/, "", text)
      return text
    }
    # An option after `restrict` can allow again what that forbids.
    function state(   bare, at) {
      bare = without_gate(options)
      gsub(/"([^"\\]|\\.)*"/, "", bare)
      if (tolower(bare) ~ /(^|,)command=/) return "forced"
      if (without_gate(options) == options) return "open"
      at = index("," options, ",restrict,command=\"" ENVIRON["GATE"] "\"")
      return at && tolower(substr(options, at)) !~ /,(pty|user-rc|(agent|port|x11)-forwarding)(,|$)/ ? "gated" : "loose"
    }
    {
      match($0, /^[ \t]*/)
      indent = substr($0, 1, RLENGTH)
      rest = substr($0, RLENGTH + 1)
      options = ""
      if (rest !~ /^(#|(ssh|ecdsa|sk|rsa)-)/ && match(rest, /^([^ \t"]|"([^"\\]|\\.)*")+/)) {
        options = substr(rest, 1, RLENGTH)
        rest = substr(rest, RLENGTH + 1)
        sub(/^[ \t]+/, "", rest)
      }
      split(rest, words, /[ \t\r]+/)
      key = rest ~ /^(ssh|ecdsa|sk|rsa)-/ && words[2] ~ /^AAAA/ ? words[2] : ""
    }
    '"$1" "$2"
}
