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
  if (key ~ /^lxc\.(cap\.|cgroup2?\.devices\.|environment|init\.|signal\.)/) return 1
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

function volume_need(volume, options,  id, name, is_local) {
  if (volume ~ /^\//) return "path" path_number(volume) pair("shared", is_on(option(options, "shared")))
  if (volume !~ /^[A-Za-z][A-Za-z0-9_.-]*:/) return "unknown"
  id = volume; sub(/:.*/, "", id)
  name = substr(volume, length(id) + 2)
  # A shared storage is not touched, because its mount may hang.
  is_local = storage[id, "type"] ~ /^(dir|btrfs)$/ && !is_on(storage[id, "shared"])
  if (name ~ /^(iso|snippets)\//) {
    if (is_local && (id, "content-dirs") in storage) return "unknown"
    return "file" pair("storage", id) (is_local ? path_number(storage[id, "path"] (name ~ /^iso/ ? "/template/" : "/") name) : "")
  }
  if (name ~ /vm-[0-9]+-cloudinit/) return "cloudinit" pair("storage", id)
  sub(/.*\//, "", name)
  # Replication leaves out a volume that belongs to another guest.
  if (option(options, "replicate") != "" && !is_on(option(options, "replicate")) || !index(name, "-" guest "-")) return "disk" pair("storage", id) " replicate=0"
  return "disk" pair("storage", id) (storage[id, "type"] == "zfspool" ? path_number("/dev/zvol/" storage[id, "pool"] "/" name) : "")
}

function print_need(key, need) { print "need " guest " key=" word(key) " kind=" need }

function print_setting(key, value,  first, parts, count, i) {
  first = option(value, "")
  if (key ~ /^((ide|sata|scsi|virtio|mp|dev|parallel|serial)[0-9]+|efidisk0|tpmstate0|rootfs|cdrom|hookscript)$/) {
    first = first option(value, "file") option(value, "volume") option(value, "path")
    if (first != "none") print_need(key, volume_need(first, value))
  } else if (key == "cicustom") {
    count = split(value, parts, /[=,]/)
    for (i = 2; i <= count; i += 2) print_need(key i / 2, volume_need(parts[i], ""))
  } else if (key ~ /^net[0-9]+$/) {
    if (match(tolower(value), /[0-9a-f][0-9a-f](:[0-9a-f][0-9a-f])+/)) guest_with_mac[tolower(substr(value, RSTART, RLENGTH))] = guest
    first = option(value, "bridge")
    if (first != "") print_need(key, "bridge" pair("name", first) path_number("/sys/class/net/" first))
  } else if (key ~ /^hostpci[0-9]+$/) print_need(key, "pci" pair("name", option(value, "mapping")))
  else if (key ~ /^usb[0-9]+$/) print_need(key, "usb" pair("name", option(value, "mapping")))
  else if (key ~ /^virtiofs[0-9]+$/) print_need(key, "directory" pair("name", first option(value, "dirid")))
  else print_need(key, "unknown")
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
    if (!(key in setting)) keys[++total] = key
    setting[key] = line
  }
  close(file)
  # The file is empty, has just moved to another node, or has the line ends of another system.
  if (!is_whole) setting[keys[++total] = "file"] = ""
  return total
}

function take(key,  value) { value = key in setting ? setting[key] : ""; delete setting[key]; return value }

function print_guest(file,  parts, total, i, fact, memory, cpu, machine) {
  # A pattern that matches nothing stays as it is.
  if (file !~ /\/[0-9]+\.conf$/) return
  total = read_settings(file)
  if (is_on(take("template"))) return
  split(file, parts, "/"); guest = parts[4] + 0; type = parts[3] == "lxc" ? "ct" : "vm"
  memory = take("memory"); cpu = take("cpu"); machine = take("machine")
  fact = "guest " guest pair("type", type) pair("node", parts[2]) pair("name", take("name") take("hostname"))
  fact = fact pair("memory", option(memory, "") option(memory, "current")) pair("sockets", take("sockets")) pair("smp", take("smp")) pair("cores", take("cores"))
  fact = fact pair("cpu", option(cpu, "") option(cpu, "cputype")) (cpu ~ /flags=[^,]*[+]|phys-bits=[0-9]/ ? " flags=1" : "")
  print fact (match(machine, /-[0-9]+\.[0-9]+/) ? pair("qemu", substr(machine, RSTART + 1, RLENGTH - 1)) : "")
  for (i = 1; i <= total; i++) if (keys[i] in setting && !is_portable(keys[i], setting[keys[i]])) print_setting(keys[i], setting[keys[i]])
}
'
