# shellcheck shell=sh disable=SC2016,SC2034
# Functions in awk that say whether this node has a device that a guest needs. The checks are those of `assert_valid` in PVE::Mapping.
guest_devices='
function kernel_value(path) { return slurp("/sys/" path) }

# The files are listed by port, each with the product before the vendor.
function has_usb_device(entry,  list, line, parts, count, product) {
  if (!listed_usb++) {
    list = "grep -Hs . /sys/bus/usb/devices/*/id[PV]*"
    while ((list | getline line) > 0) {
      sub(/.*\/devices\//, "", line); split(line, parts, /\/|:/)
      if (parts[2] == "idProduct") product = parts[3]
      if (parts[2] == "idVendor") { usb[parts[1], parts[3] ":" product]; usb["", parts[3] ":" product] }
    }
    close(list)
  }
  return (option(entry, "path"), option(entry, "id")) in usb
}

function has_pci_device(entry,  addresses, i, folder, id) {
  for (i = split(option(entry, "path"), addresses, ";"); i > 0; i--) {
    folder = "bus/pci/devices/" addresses[i] (addresses[i] ~ /\./ ? "/" : ".0/")
    if (addresses[i] !~ /^[0-9a-fA-F:.]+$/) return 0
    id = kernel_value(folder "vendor") ":" kernel_value(folder "device"); gsub(/0x/, "", id)
    if (id != tolower(option(entry, "id"))) return 0
  }
  return folder != ""
}

# Every entry of this node must be valid, and USB allows only one.
function mapping_need(kind, name,  count, is_there, i) {
  count = (kind, name) in mapped ? mapped[kind, name] : 0
  if (count == 0) return kind pair("name", name)
  if (kind == "directory") return kind pair("name", name) folder_need(option(mapped[kind, name, 1], "path") "/.")
  is_there = kind == "pci" || count == 1
  for (i = 1; i <= count && is_there; i++) is_there = kind == "pci" ? has_pci_device(mapped[kind, name, i]) : has_usb_device(mapped[kind, name, i])
  return kind pair("name", name) pair("found", is_there)
}

function has_mtu(bridge, mtu) { return bridge !~ /\// && kernel_value("class/net/" bridge "/mtu") + 0 >= mtu + 0 }

# newuidmap and newgidmap reject ids that root has not been given. A line of lxc.idmap is: u|g FIRST FIRST-ON-THE-NODE COUNT.
function has_ids(map,  wanted, file, line, field, count, first, past, i, j, at) {
  split(map, wanted, " "); file = wanted[1] == "u" ? "/etc/subuid" : "/etc/subgid"
  while ((getline line <file) > 0) if (split(line, field, ":") == 3 && field[1] ~ /^(root|0)$/) { first[++count] = field[2]; past[count] = field[2] + field[3] }
  close(file)
  at = wanted[3] + 0
  for (i = 1; i <= count; i++) for (j = 1; j <= count; j++) if (first[j] + 0 <= at && at < past[j]) at = past[j]
  return at >= wanted[3] + wanted[4]
}

# It holds no data, so any node that has it will do.
function is_plain_device(path) {
  return path ~ /^\/dev\/(net(\/tun)?|fuse|kvm|ppp|vhost-[a-z]+|vsock|dri(\/.*)?|kfd|nvidia[^\/]*(\/.*)?|accel(\/.*)?|apex_[0-9]+|null|zero|u?random|kmsg|loop-control|uinput)\/?$/
}
'
