# shellcheck shell=sh
# Restores the links that look-unit.sh has found. The unit is neither started nor stopped.
# Arguments: UNIT TARGET (of the link that starts it at boot, or -) MASKED MASKED-UNTIL-BOOT (yes or no)
link=/etc/systemd/system/multi-user.target.wants/$1
if [ "$2" = - ]; then rm -f "$link"; else ln -sfn -- "$2" "$link"; fi || exit
[ "$3" = no ] || systemctl -q mask "$1" || exit
[ "$4" = no ] || systemctl -q mask --runtime "$1"
