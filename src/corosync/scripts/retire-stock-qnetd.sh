# shellcheck shell=sh
# Stops Debian's own qnetd for good and moves its NSS database aside, with the key of its CA, if no cluster needs it.
# Payload: the names of the clusters that are known not to, one on each line. Prints 0, or else a number of clients or clusters.
# shellcheck disable=SC2154
qnetd_instance stock
[ ! -L "$qnetd_database" ] || refuse foreign_nss_database "$qnetd_database is a link, so the stock tools did not create it"
# A cluster that is switched off is no client. But corosync-qnetd-certutil leaves a file for each cluster that it has certified.
others=0
for file in "$qnetd_database"/cluster-*.crt; do
  name=${file##*/cluster-}
  [ ! -e "$file" ] || printf '%s\n' "${PAYLOAD_ADOPTED:-}" | grep -qxF -e "${name%.crt}" || others=$((others + 1))
done
[ "$others" -eq 0 ] || { echo "$others" && exit 0; }
mark=$qnetd_database/umpire-retiring
# The mark only explains why qnetd is stopped. A running one may have got new clients since an interrupted attempt.
if systemctl -q is-active "$qnetd_unit" || { [ -e "$qnetd_database" ] && [ ! -e "$mark" ]; }; then
  # A device that has just lost its connection is back within 8 seconds.
  for pause in 0 9; do
    sleep "$pause"
    clients=$(qnetd_count)
    [ -n "$clients" ] || refuse qnetd_hung 'qnetd does not say how many clients it has'
    [ "$clients" = 0 ] || { echo "$clients" && exit 0; }
  done
  : >"$mark"
fi
systemctl stop "$qnetd_unit" || refuse qnetd_not_stopped "systemctl stop $qnetd_unit failed"
rm -f "/etc/systemd/system/multi-user.target.wants/$qnetd_unit"
[ ! -e "$qnetd_database" ] || move_aside "$qnetd_database" "$qnetd_database"
echo 0
