# shellcheck shell=sh
# Sets a property of Pacemaker, unless someone else has changed it. Arguments: NAME FROM TO
found=$(property "$1") || refuse pacemaker_not_changed "$1 cannot be read"
[ "$found" != "$3" ] || exit 0
[ "$found" = "$2" ] || refuse sbd_settings_changed "$1 has changed since the plan was made"
set_property "$1" "$3"
