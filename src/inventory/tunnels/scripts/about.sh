# shellcheck shell=sh
# Lets Umpire, which your provider runs, log in to this host as root. This script:
#
#   1. tells Umpire the name, main address, SSH port and public SSH host keys of this host,
#   2. adds Umpire's public key to root's authorized_keys, for logins from this host only,
#   3. writes /etc/umpire-tunnel, and starts umpire-tunnel.service, which keeps an SSH tunnel from Umpire to this host's sshd open.
#
# It installs no package, and leaves corosync as it is. Running it again does no harm. To undo it: sh /etc/umpire-tunnel/remove
# It reads the code of the invitation from standard input.

