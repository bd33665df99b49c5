# shellcheck shell=sh
# The guests on all nodes of a Proxmox VE cluster, one a line: NODE/KIND/ID.conf, then its MAC addresses and UUID. Nothing else is
# printed, because these files also hold passwords and notes. A complete list closes with `end`.
guests() (
  cd /etc/pve/nodes || exit
  # With getline, a pattern that matches nothing, or a guest that has just migrated, is not an error.
  awk 'BEGIN {
    byte = "[0-9a-f][0-9a-f]"
    mac = byte ":" byte ":" byte ":" byte ":" byte ":" byte
    for (i = 1; i < ARGC; i++) {
      ids = ""
      # Snapshots and pending changes follow the current configuration, each under a [heading].
      while ((getline line <ARGV[i]) > 0 && line !~ /^\[/) {
        line = tolower(line)
        if (line ~ /^template: *1/) { ids = ""; break }
        if (line ~ /^(net[0-9]+:|lxc\.net\.[0-9]+\.hwaddr)/ && match(line ",", "[= ]" mac "[, ]")) ids = ids " " substr(line, RSTART + 1, 17)
        if (line ~ /^smbios1:/ && match(line, /[:, ]uuid=[0-9a-f-]+/)) ids = ids " " substr(line, RSTART + 6, RLENGTH - 6)
      }
      close(ARGV[i])
      if (ids != "") print ARGV[i] ids
    }
    print "end"
  }' [!-]*/qemu-server/*.conf [!-]*/lxc/*.conf | head -c 500000
)
