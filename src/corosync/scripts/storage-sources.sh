# shellcheck shell=sh disable=SC2016,SC2034
# Functions in awk that say where the data of a storage or a folder comes from on this node. They follow those of pve-facts.sh, and read
# only what the kernel knows, so that no mount is touched.
storage_sources='
function is_below(path, folder) { sub(/\/+$/, "", folder); return index(path "/", folder "/") == 1 }

function folder_of(id) {
  if ((id, "path") in storage) return storage[id, "path"]
  return storage[id, "type"] ~ /^(nfs|cifs|cephfs|glusterfs)$/ ? "/mnt/pve/" id : ""
}

function is_marked_shared(id) { return (id, "shared") in storage && is_on(storage[id, "shared"]) }

# The storage on a server that has this path.
function storage_around(path,  i, id, found) {
  for (i = 1; i <= storage_count; i++) {
    id = storage_ids[i]
    if (storage[id, "type"] !~ /^(dir|btrfs)$/ && folder_of(id) != "" && is_below(path, folder_of(id))) found = id
  }
  return found
}

# Of several mounts on one folder, the last one counts.
function mount_of(path,  line, field, i, found) {
  if (!mount_count) while ((getline line <"/proc/mounts") > 0) {
    split(line, field, " "); gsub(/\\040/, " ", field[2])
    mount_device[++mount_count] = field[1]; mount_folder[mount_count] = field[2]; mount_type[mount_count] = field[3]
  }
  for (i = 1; i <= mount_count; i++)
    if (is_below(path, mount_folder[i]) && length(mount_folder[i]) >= length(mount_folder[found])) found = i
  return found
}

# The servers of all iSCSI and NVMe connections of this node. Any of them may provide a block device.
function block_servers(  list, line, found) {
  if (listed_block_servers++) return all_block_servers
  list = "cat /sys/class/iscsi_connection/*/persistent_address /sys/class/nvme/*/address 2>/dev/null"
  while ((list | getline line) > 0) if (line !~ /=/ ? line !~ /^[0-9a-f]+:..:..\..$/ : (line = option(line, "traddr")) !~ /^nn-/) found = found " " line
  close(list)
  return all_block_servers = hosts(found)
}

function folder_source(path,  mount, type, device) {
  mount = mount_of(path); type = mount_type[mount]; device = mount_device[mount]
  if (type ~ /^(nfs4?|cifs|smb3)$/) {
    if (!sub(/:\/.*/, "", device)) { sub(/^\/\//, "", device); sub(/\/.*/, "", device) }
    return " kind=server" pair("servers", hosts(device))
  }
  return type ~ /^(ext[234]|xfs|zfs|btrfs|f2fs|vfat|exfat|ntfs3|tmpfs|overlay)$/ ? " kind=local" : " kind=other"
}

# udev has LVM note each physical volume that it finds, in a file with its id as the name: MAJOR:MINOR, vg:NAME, dev:PATH.
function group_source(group,  list, line, ids, id, is_mirrored) {
  list = "grep -Hs . /run/lvm/pvs_online/*"
  while ((list | getline line) > 0) {
    sub(/^[^:]*\//, "", line); id = substr(line, 1, index(line, ":") - 1)
    if (line ~ /^[^:]*:147:/) drbd[id]
    if (line == id ":vg:" group) { ids = ids id; is_mirrored += id in drbd }
  }
  close(list)
  return ids == "" || is_mirrored ? " kind=other" : " kind=disks" pair("disks", checksum(ids)) pair("servers", block_servers())
}

# The mark "shared" only tells Proxmox VE to assume that all nodes see the same data.
function storage_sources(  i, id) {
  for (i = 1; i <= storage_count; i++) {
    id = storage_ids[i]
    if (!is_marked_shared(id)) continue
    if (storage[id, "type"] ~ /^(dir|btrfs)$/) print "source " id (source[id] = folder_source(folder_of(id)))
    if (storage[id, "type"] == "lvm" && !((id, "base") in storage)) print "source " id group_source(storage[id, "vgname"])
  }
}

# One spelling for each IPv6 address.
function plain_address(address,  groups, count, i, plain, missing) {
  address = tolower(address); sub(/[%\/].*/, "", address); sub(/^::ffff:/, "", address)
  if (address !~ /:/) return address
  count = split(address, groups, ":")
  for (i = 1; i <= count; i++) missing -= groups[i] != ""
  for (i = 1; i <= count; i++)
    if (groups[i] != "") plain = plain substr("000" groups[i], length(groups[i]))
    else for (; missing > -8; missing--) plain = plain "0000"
  return plain
}

function addresses_of(host,  lookup, line, field, found) {
  if (host ~ /^[0-9.]+$|:/) return host
  if (host !~ /^[A-Za-z0-9][A-Za-z0-9._-]*$/ || lookups++ >= 4) return ""
  lookup = "timeout 1 getent ahosts " host
  while ((lookup | getline line) > 0) { split(line, field, " "); found = found " " field[1] }
  close(lookup)
  return found
}

function guest_at(address,  list, line, field) {
  if (address in guest_with_address) return guest_with_address[address]
  if (length(address) == 32 && !listed_neighbours++) {
    list = "timeout 1 ip -6 neighbour"
    while ((list | getline line) > 0) { split(line, field, " "); mac[plain_address(field[1])] = field[5] }
    close(list)
  }
  return mac[address] in guest_with_mac ? guest_with_mac[mac[address]] : ""
}

# Whether a server is this node, or a guest: by the address or name in its configuration, or by the MAC address that this node knows.
function place_servers(  line, field, own, host, count, i, address, place, name, list) {
  while ((getline line <"/proc/net/arp") > 0) { split(line, field, " "); mac[field[1]] = field[4] }
  for (i = split(addresses, field, " "); i > 0; i--) { own[address = plain_address(field[i])]; list = list "," address }
  print "addresses -" pair("own", substr(list, 2))
  own[plain_address("::1")]
  for (host in servers) {
    count = split(addresses_of(host), field, " ")
    name = tolower(host); sub(/\..*/, "", name)
    place = count == 0 ? " unresolved=1" : host ~ /[A-Za-z]/ && name in guest_with_name ? pair("guest", guest_with_name[name]) : ""
    list = ""
    for (i = 1; i <= count; i++) {
      address = plain_address(field[i])
      if (!index(list ",", "," address ",")) list = list "," address
      if (address ~ /^127\./ || address in own) { place = " own=1"; break }
      if (guest_at(address) != "") place = pair("guest", guest_at(address))
    }
    print "server " host place pair("at", substr(list, 2))
  }
}
'
