# shellcheck shell=sh disable=SC2154
# What a standby has of Umpire. Changes nothing. Arguments: NONCE (see report.sh) INSTALLATION SERVER (see become-copy.sh)
section answer cat "$standby_home/answers/$2"
section digest cat "$copy/digest"
section backups ls "$copy/backups"
section release readlink "$release"
section key sha256sum /etc/umpire-kek
