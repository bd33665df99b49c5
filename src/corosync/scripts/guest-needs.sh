# shellcheck shell=sh disable=SC2016,SC2034
# Functions in awk that say what a guest needs in order to start. They follow those of pve-facts.sh. No name of a volume or a file is
# printed, and of a setting that is not known here only its key.
guest_needs='
# The settings that cannot keep a guest from starting on another node.
function is_portable(key, value) {
  if (key ~ /^(acpi|agent|allow-ksm|audio0|autostart|balloon|bios|boot|bootdisk|ci(password|type|upgrade|user)|cmode|console)$/) return 1
  if (key ~ /^(cpulimit|cpuunits|debug|description|entrypoint|env|features|hotplug|ipconfig[0-9]+|keephugepages|keyboard|kvm)$/) return 1
  if (key ~ /^(localtime|meta|migrate_[a-z]+|nameserver|numa|onboot|ostype|parent|protection|reboot|running[a-z-]+|scsihw)$/) return 1
  if (key ~ /^(searchdomain|shares|smbios1|snap[a-z]+|spice_enhancements|sshkeys|startdate|startup|swap|tablet|tags|tdf|template)$/) return 1
  if (key ~ /^(timezone|tty|unprivileged|unused[0-9]+|vcpus|vmgenid|vmstatestorage|watchdog)$/) return 1
  if (key ~ /^lxc\.(cap\.|cgroup2?\.devices\.|environment|init\.|signal\.|prlimit\.|sysctl\.|autodev$|mount\.auto$)/) return 1
  if (key == "lxc.apparmor.profile") return value ~ /^(unconfined|generated)$/
  # HA removes these locks when it recovers a guest.
  if (key == "lock") return value ~ /^(backup|clone|migrate|mounted|rollback|snapshot|snapshot-delete|suspending)$/
  if (key == "arch") return type == "ct" || value == "x86_64"
  if (key ~ /^usb[0-9]+$/) return tolower(option(value, "") option(value, "host")) == "spice"
  if (key ~ /^serial[0-9]+$/) return value == "socket"
  return key ~ /^(vga|rng0|numa[0-9]+)$/ && value !~ /virtio-gl|hwrng|hostnodes/
}

# Gives a path a number, under which look-guests.sh reports whether this node has it.
function path_number(path) {
  if (!(path in number_of)) paths[number_of[path] = ++path_count] = path
  return " path=" number_of[path]
}

# Also says where its data comes from. A storage that is not active may hang, and is not touched.
function folder_need(path,  id) {
  id = storage_around(path)
  if (id == "") source_of_need = folder_source(path)
  return pair("base", id) (id == "" || may_touch(id) ? path_number(path) : "")
}

function may_touch(id) { return id in active || !("local" in active) }

function path_need(path, kind) { return is_plain_device(path) ? "device" path_number(path) : kind folder_need(path) }

function file_path(id, name,  content, folder) {
  content = name ~ /^iso\// ? "iso" : name ~ /^snippets\// ? "snippets" : "images"
  folder = (id, "content-dirs") in storage ? option(storage[id, "content-dirs"], content) : ""
  if (content != "images") sub(/^[a-z]+\//, "", name)
  # A disk on btrfs is a folder without the ending.
  if (content == "images" && storage[id, "type"] == "btrfs") sub(/\.raw$/, "", name)
  return folder_of(id) "/" (folder != "" ? folder : content == "iso" ? "template/iso" : content) "/" name
}

function volume_need(key, volume, options,  id, name) {
  # Only these settings have the option "shared".
  if (volume ~ /^\// && key !~ /^((ide|sata|scsi|virtio|mp)[0-9]+|rootfs)$/) return path_need(volume, "local")
  if (volume ~ /^\//) return path_need(volume, "path") pair("shared", is_on(option(options, "shared")))
  if (volume !~ /^[A-Za-z][A-Za-z0-9_.-]*:/) return "unknown"
  id = volume; sub(/:.*/, "", id)
  name = substr(volume, length(id) + 2)
  if (name ~ /^(iso|snippets)\//) return "file" pair("storage", id) (folder_of(id) != "" && may_touch(id) ? path_number(file_path(id, name)) : "")
  if (name ~ /vm-[0-9]+-cloudinit/) return "cloudinit" pair("storage", id)
  if (id in source && source[id] == " kind=local") { sub(/^[0-9]+\/base-[^\/]*\//, "", name); return "disk" pair("storage", id) path_number(file_path(id, name)) }
  sub(/.*\//, "", name)
  # Replication leaves out a volume that belongs to another guest.
  if (option(options, "replicate") != "" && !is_on(option(options, "replicate")) || !index(name, "-" guest "-")) return "disk" pair("storage", id) " replicate=0"
  return "disk" pair("storage", id) (storage[id, "type"] == "zfspool" ? path_number(dataset_path(id, name)) : "")
}

# Only a start checks the content types of a storage, so a guest runs on after its type has been removed. A subvolume needs none.
function print_content(key, volume,  id, wanted) {
  id = volume; sub(/:.*/, "", id)
  if (!((id, "content") in storage) || key == "hookscript" || type == "ct" && volume ~ /[:\/]subvol-/) return
  wanted = type == "ct" ? "rootdir" : volume ~ /:iso\// ? "iso" : "images"
  if (!index(storage[id, "content"], wanted)) print_need(key ".content", "unknown" pair("storage", id))
}

function dataset_path(id, name) {
  if (name !~ /^(subvol|basevol)-/) return "/dev/zvol/" storage[id, "pool"] "/" name
  return ((id, "mountpoint") in storage ? storage[id, "mountpoint"] : "/" storage[id, "pool"]) "/" name
}

function print_need(key, need) {
  print "need " guest " key=" word(key) " kind=" need
  if (source_of_need != "") print "source " guest "/" word(key) source_of_need
  source_of_need = ""
}

function note_addresses(value) {
  if (match(tolower(value), /[0-9a-f][0-9a-f](:[0-9a-f][0-9a-f]):..:..:..:../)) guest_with_mac[tolower(substr(value, RSTART, RLENGTH))] = guest
  if (option(value, "ip") ~ /\//) guest_with_address[plain_address(option(value, "ip"))] = guest
  if (option(value, "ip6") ~ /\//) guest_with_address[plain_address(option(value, "ip6"))] = guest
}

function print_network(key, value,  bridge, mtu) {
  bridge = option(value, "bridge"); mtu = option(value, "mtu")
  if (bridge == "") return
  print_need(key, "bridge" pair("name", bridge) path_number("/sys/class/net/" bridge))
  # Of a virtual machine, only VirtIO has an MTU, and 1 stands for that of the bridge.
  if (mtu + 0 > 1 && (type == "ct" || value ~ /(^|,|model=)virtio/)) print_need(key ".mtu", "mtu" pair("name", bridge) pair("found", has_mtu(bridge, mtu)))
}

# SOURCE TARGET TYPE OPTIONS, as in fstab.
function print_mount_entry(key, value,  field) {
  split(value, field, " "); gsub(/\\040/, " ", field[1])
  if (field[3] ~ /^(tmpfs|proc|sysfs|cgroup2?|mqueue|devpts)$/ || is_plain_device(field[1]) && field[4] ~ /(^|,)optional(,|$)/) return
  print_need(key, field[1] ~ /^\// && field[4] ~ /bind/ ? path_need(field[1], "local") : "unknown")
}

# Returns the part of the value that names a disk or a device.
function print_setting(key, value,  first, parts, count, i) {
  first = option(value, "")
  if (key ~ /^((ide|sata|scsi|virtio|mp|dev|parallel|serial)[0-9]+|efidisk0|tpmstate0|rootfs|cdrom|hookscript)$/) {
    first = first option(value, "file") option(value, "volume") option(value, "path")
    if (first != "none") print_need(key, volume_need(key, first, value))
    print_content(key, first)
    return first
  }
  if (key ~ /^net[0-9]+$/) { print_network(key, value); return "" }
  if (key == "cicustom") {
    count = split(value, parts, /[=,]/)
    for (i = 2; i <= count; i += 2) print_need(key i / 2, volume_need(key, parts[i], ""))
  } else if (key ~ /^hostpci[0-9]+$/) print_need(key, mapping_need("pci", option(value, "mapping")))
  else if (key ~ /^usb[0-9]+$/) print_need(key, mapping_need("usb", option(value, "mapping")))
  else if (key ~ /^virtiofs[0-9]+$/) print_need(key, mapping_need("directory", first option(value, "dirid")))
  else if (key ~ /^lxc\.mount\.entry/) print_mount_entry(key, value)
  else if (key ~ /^lxc\.idmap/) print_need(key, value ~ /^[ug]( +[0-9]+)+$/ ? "ids" pair("found", has_ids(value)) : "unknown")
  else print_need(key, "unknown")
  return value
}

# Fills `setting` and `keys`. A start applies the pending changes, so they count. Snapshots do not. Returns the number of keys.
function read_settings(file,  line, key, counts, total, parts, i, is_whole) {
  split("", setting)
  for (counts = 1; (getline line <file) > 0;) {
    sub(/[ \t\r]+$/, "", line)
    if (!(is_whole = line !~ /\r/)) break
    if (line ~ /^\[.*\]$/) counts = tolower(line) ~ /^\[(pve:)?pending\]$/
    if (!counts || !match(line, /^[a-z][a-z0-9_.-]*:|^lxc\.[a-z0-9_.-]+ *=/)) continue
    key = substr(line, 1, RLENGTH - 1); sub(/ +$/, "", key)
    line = substr(line, RLENGTH + 1); sub(/^[ \t]+/, "", line)
    if (key == "delete") { for (i = split(line, parts, /[,; !]+/); i > 0; i--) delete setting[parts[i]]; continue }
    # These may be given several times.
    if (key ~ /^lxc\.(mount\.entry|idmap)$/ && key in setting) key = key "-" (total + 1)
    if (!(key in setting)) keys[++total] = key
    setting[key] = line
  }
  close(file)
  # The file is empty, has just moved to another node, or has the line ends of another system.
  if (!is_whole) setting[keys[++total] = "file"] = ""
  return total
}

function take(key,  value) { value = key in setting ? setting[key] : ""; delete setting[key]; return value }

function print_guest(file,  parts, total, i, fact, memory, cpu, machine, name, hardware) {
  # A pattern that matches nothing stays as it is.
  if (file !~ /\/[0-9]+\.conf$/) return
  total = read_settings(file)
  if (is_on(take("template"))) return
  split(file, parts, "/"); guest = parts[4] + 0; type = parts[3] == "lxc" ? "ct" : "vm"
  memory = take("memory"); cpu = take("cpu"); machine = take("machine"); name = take("name") take("hostname")
  fact = "guest " guest pair("type", type) pair("node", parts[2]) pair("name", name) ("lock" in setting ? " locked=1" : "") (is_on(take("onboot")) ? " onboot=1" : "")
  fact = fact pair("memory", option(memory, "") option(memory, "current")) pair("sockets", take("sockets")) pair("smp", take("smp")) pair("cores", take("cores"))
  fact = fact pair("cpu", option(cpu, "") option(cpu, "cputype")) (cpu ~ /flags=[^,]*[+]|phys-bits=[0-9]/ ? " flags=1" : "")
  fact = fact (match(machine, /-[0-9]+\.[0-9]+/) ? pair("qemu", substr(machine, RSTART + 1, RLENGTH - 1)) : "") (machine ~ /[+]pve[1-9]/ ? " revised=1" : "")
  for (i = 1; i <= total; i++) {
    if (!(keys[i] in setting)) continue
    if (keys[i] ~ /^(net|ipconfig)[0-9]+$/) note_addresses(setting[keys[i]])
    if (!is_portable(keys[i], setting[keys[i]])) hardware += checksum(print_setting(keys[i], setting[keys[i]]))
  }
  print fact pair("hardware", hardware + 0)
  sub(/\..*/, "", name); guest_with_name[tolower(name)] = guest
}
'
