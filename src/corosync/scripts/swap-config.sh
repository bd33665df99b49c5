# shellcheck shell=sh
# Compare-and-swap of a configuration file. Arguments: PATH EXPECTED-SHA256 NEW-SHA256 VOTES [NODES] (see has_votes)
# Payload: the new text in base64, so that it arrives byte for byte.
path=$1
# A symbolic link stays, and the file that it leads to is replaced.
[ ! -L "$path" ] || path=$(readlink -f "$path")
expected=$2
new=$3
aside=$path.umpire-new
# An undo may have nothing else to do after an interrupted write.
case $path in /etc/pve/*) clear_own_pve_write ;; *) rm -f "$aside" ;; esac
# Sets `sum` to the hash of the file.
sum_of() {
  sum=$(sha256sum <"$1") && sum=${sum%% *}
}
sum_of "$path" || refuse config_unreadable "$path cannot be read"
[ "$sum" = "$new" ] && exit 0
[ "$sum" = "$expected" ] || refuse config_changed "$path has changed since the plan was made"
# On Proxmox VE the write is what reloads corosync, so the votes must be checked here.
case $path in /etc/pve/*)
  demand_votes "$4" "${5:-0}"
  lock_pve_config || refuse config_being_edited "Proxmox VE's lock on $path cannot be taken"
  ;;
esac
# pmxcfs sets its own modes and owners; elsewhere they are copied from the old file.
case $path in /etc/pve/*) ;; *) cp -p "$path" "$aside" ;; esac
printf '%s' "$PAYLOAD_CONFIG" | base64 -d >"$aside" || refuse config_not_written "$aside cannot be written"
sum_of "$aside"
[ "$sum" = "$new" ] || { rm -f "$aside"; refuse config_not_written "$aside is not what was sent"; }
sync "$aside" 2>/dev/null || true
# If a node has failed meanwhile, the writes above have waited for the new membership. That node would miss the file and could not rejoin.
case $path in /etc/pve/*) (demand_votes "$4" "${5:-0}") || { rm -f "$aside"; exit 70; } ;; esac
# A final check, as close to the swap as possible: a manual edit wins.
sum_of "$path"
[ "$sum" = "$expected" ] || { rm -f "$aside"; refuse config_changed "$path was changed meanwhile"; }
mv -f "$aside" "$path" || refuse config_not_written "$path cannot be replaced"
