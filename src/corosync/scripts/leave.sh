# shellcheck shell=sh
# Marks the job as ended, so another installation of the service may start at once. No arguments of its own. If a later job has
# already changed this host, its fencing number is higher and change.sh has refused this script.
rm -f /run/umpire/change
