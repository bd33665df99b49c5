# shellcheck shell=sh
# Makes the device start at boot. It is neither started nor stopped now.
enable_unit corosync-qdevice.service /lib/systemd/system/corosync-qdevice.service
