# shellcheck shell=sh disable=SC2016,SC2154
# What decides whether the guests of a Proxmox VE cluster would start on this node. Changes nothing, and reads only files: Proxmox's own
# commands take seconds, and some of them take a lock. A complete report closes with `end`. Arguments: NONCE (see report.sh)
most_guests=1000

node_facts='
function processor(  line, model, flags, wanted, count, i, features) {
  while ((getline line <"/proc/cpuinfo") > 0 && line != "") {
    if (sub(/^model name[ \t]*: */, "", line)) model = line
    if (sub(/^flags[ \t]*:/, "", line)) flags = line " "
  }
  count = split("sse4_2 aes avx2 avx512f", wanted, " ")
  for (i = 1; i <= count; i++) if (index(flags, " " wanted[i] " ")) features = features "," wanted[i]
  gsub(/[^A-Za-z0-9]+/, "-", model)
  return pair("cpu", model) pair("features", substr(features, 2))
}

function version(package,  field, i) {
  for (i = split(packages, field, " "); i > 0; i--) if (field[i] == package) return field[i + 2]
  return ""
}

function print_node(  members) {
  members = json_of(".members")
  self = member(members, "nodename")
  print "node " word(self) pair("quorate", member(members, "quorate")) pair("time", now) pair("qemu", version("pve-qemu-kvm")) pair("qemu_server", version("qemu-server")) processor()
  print "program kvm" path_number("/dev/kvm")
  print "program crm" path_number("/proc/" (slurp("/run/pve-ha-crm.pid") + 0))
}

# awk cannot test for a file without opening it, which some devices do not tolerate. A path can be on a mount that hangs.
function test_paths(  tester, i) {
  tester = "timeout -s KILL 2 sh -c \"$PATH_TEST\""
  fflush()
  for (i = 1; i <= path_count; i++) print paths[i] | tester
  if (close(tester) == 0) print "tested -"
}

BEGIN {
  # Two of the arguments may be patterns that match nothing.
  if (ARGC - 3 > most_guests) { print "limit -"; print "end"; exit }
  print_node()
  storage["local", "type"] = "dir"; storage["local", "path"] = "/var/lib/vz"
  sections("storage.cfg", "storage", "nodes shared disable base")
  sections("replication.cfg", "job", "target source schedule disable remove_job")
  sections("ha/resources.cfg", "resource", "state group")
  sections("ha/groups.cfg", "group", "nodes restricted")
  sections("ha/rules.cfg", "rule", "resources nodes strict affinity disable")
  sections("mapping/pci.cfg", "pci")
  sections("mapping/usb.cfg", "usb")
  sections("mapping/directory.cfg", "directory")
  ceph(); ha(); replicas(); measurements()
  storage_sources()
  for (n = 1; n < ARGC; n++) print_guest(ARGV[n])
  place_servers()
  test_paths()
  print "format 2"
  print "end"
}'

path_test='n=0; while IFS= read -r path; do n=$((n + 1)); [ ! -e "$path" ] || echo "path $n"; done'

guest_facts() (
  cd /etc/pve && [ -e .members ] || exit
  versions=$(packages pve-qemu-kvm qemu-server | tr '\n' ' ')
  PATH_TEST=$path_test timeout -s KILL 6 awk -v most_guests="$most_guests" -v now="$(date +%s)" -v addresses="$(hostname -I)" -v packages="$versions" \
    "$pve_facts$storage_sources$guest_devices$guest_needs$node_facts" nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf
)

section guestFacts guest_facts
