# shellcheck shell=sh disable=SC2154
# Makes a qnetd start at boot. It is neither started nor stopped now. Arguments: INSTANCE (see qnetd-instance.sh) ADDRESS (see boot-guard.sh)
qnetd_instance "$1"
file=/lib/systemd/system/$qnetd_unit
if [ "$1" != stock ]; then
  file=$qnetd_template
  put_template || exit
fi
put_guard "$2"
enable_unit "$qnetd_unit" "$file"
