# shellcheck shell=sh disable=SC2154
# Makes the shared qnetd, Debian's own service, require TLS, then enables and starts it. Arguments: OPTIONS
# The daemon accepts on, off and req, but rejects the manual's "required".
qnetd_instance stock
put_default NSS_DISABLE_PKIX_VERIFY=1
put_default "COROSYNC_QNETD_OPTIONS=\"$1\""
run_qnetd "/lib/systemd/system/$qnetd_unit"
