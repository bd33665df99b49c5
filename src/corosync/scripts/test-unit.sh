# shellcheck shell=sh disable=SC2034,SC2154
# A function for the unit in which a standby's copy is tested (try-instance.sh). It needs qnetd-instance.sh.

# Ends the test of the instance, if there is one. Sets `test_…` to the names of its unit and its files.
remove_test_unit() {
  test_unit=umpire-test@$qnetd_key.service
  test_unit_file=/run/systemd/system/$test_unit
  test_relay=/run/umpire-test-$qnetd_key.pl
  [ -e "$test_unit_file" ] || return 0
  systemctl stop "$test_unit"
  systemctl reset-failed "$test_unit" 2>/dev/null
  rm -f "$test_unit_file" "$test_relay"
}
