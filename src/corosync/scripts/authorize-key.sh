# shellcheck shell=sh
# Adds a key to a user's authorized keys, or removes some. All other lines stay. Arguments: add|remove USER
# Payload: OWN, the public key of this login; KEY, the one to add, or those to remove, one on each line.
action=$1
user=$2
own=$(printf '%s\n' "$PAYLOAD_OWN" | cut -d ' ' -f 2)
key=$(printf '%s\n' "$PAYLOAD_KEY" | cut -d ' ' -f 2)
home=$(getent passwd "$user" | cut -d : -f 6)
patterns=$(sshd -T -C "user=$user" 2>/dev/null | sed -n 's/^authorizedkeysfile //p')

has() { grep -v '^[[:space:]]*#' "$file" | grep -qF -- "$1"; }

# Each line of the own key gets a twin with the same options, such as from="…".
edited() {
  LINE=$PAYLOAD_KEY KEYS=$key awk -v action="$action" -v own="$own" '
    function has_key(   keys, at) {
      for (at = split(ENVIRON["KEYS"], keys, "\n"); at > 0; at--) if (index($0, keys[at])) return 1
      return 0
    }
    /^[ \t]*#/ { print; next }
    !has_key() { print }
    action == "add" && index($0, own) {
      options = substr($0, 1, index($0, own) - 1)
      sub(/[^ \t]+[ \t]+$/, "", options)
      print options ENVIRON["LINE"]
    }' "$file"
}

# /etc/pve refuses chown and chmod, and needs neither.
same_rights() {
  [ "$(stat -c %u:%g:%a "$file")" = "$(stat -c %u:%g:%a "$new")" ] ||
    { chown --reference="$file" "$new" && chmod --reference="$file" "$new"; }
}

# The file is replaced in one step, so neither a crash nor a full disk can leave half of it. A concurrent edit wins.
rewrite() {
  before=$(cksum <"$file")
  new=$(mktemp "$file.umpire-XXXXXX") && edited >"$new" && same_rights && sync "$new" &&
    [ "$(cksum <"$file")" = "$before" ] && mv -f "$new" "$file" && return
  rm -f "$new"
  refuse authorized_keys_not_written "$file is read-only or was just edited, or its disk is full"
}

trap '' TERM
found=no
for pattern in ${patterns:-.ssh/authorized_keys .ssh/authorized_keys2}; do
  file=$(printf '%s\n' "$pattern" | sed "s|%h|$home|g; s|%u|$user|g; s|%U|$(id -u "$user")|g")
  case $file in /*) ;; *) file=$home/$file ;; esac
  # On Proxmox VE it is a link into /etc/pve, and must stay one.
  file=$(readlink -e "$file") || continue
  if has "$key"; then
    [ "$action" = add ] || rewrite
  elif [ "$action" = add ] && has "$own"; then
    rewrite
  else
    continue
  fi
  found=yes
  sync "${file%/*}" || :
done
[ "$action" = remove ] || [ $found = yes ] ||
  refuse authorized_key_not_found "the current key is in no authorized_keys file of $user, so add the new key wherever sshd gets its keys"
