# shellcheck shell=sh disable=SC2016,SC2034
# Functions in awk that read the storage, HA and status files of Proxmox VE. Each fact is one line: KIND ID KEY=VALUE…
# These files also hold passwords and notes, so a value is printed only if its key is listed here.
pve_facts='
function word(text) { gsub(/[^A-Za-z0-9_.:,@\/*+-]/, "?", text); return substr(text, 1, 20000) }
function pair(key, value) { return value == "" ? "" : " " key "=" word(value) }
function is_on(value) { return tolower(value) ~ /^(1|on|yes|true)$/ }
function slurp(file,  line, text) { while ((getline line <file) > 0) text = text line; close(file); return text }

# Shows that a text has changed, and is too short to give it away.
function checksum(text,  i, sum) {
  if (!(" " in code)) for (i = 32; i < 127; i++) code[sprintf("%c", i)] = i
  for (i = length(text); i > 0; i--) sum = (sum * 131 + code[substr(text, i, 1)]) % 65521
  return sum + 0
}

# The value of a key in a flat JSON object without spaces.
function member(json, key) {
  if (!match(json, "\"" key "\":\"?[A-Za-z0-9_.-]+")) return ""
  json = substr(json, RSTART + length(key) + 3, RLENGTH - length(key) - 3)
  sub(/"/, "", json)
  return json
}
# A replication job stores its last error, which may contain anything.
function json_of(file,  text) { text = slurp(file); gsub(/"error" *: *"([^"\\]|\\.)*"/, "", text); gsub(/[ \t\r]/, "", text); return text }

# The value of a key in "first,key=value,…". The key "" stands for the value without one.
function option(text, key,  parts, count, i) {
  count = split(text, parts, ",")
  for (i = 1; i <= count; i++) if (key == "" ? parts[i] !~ /=/ : index(parts[i], key "=") == 1) return substr(parts[i], length(key) + (key != "") + 1)
  return ""
}

# The hosts in a list such as "nas:3260 [::1]:6789 [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]", each once.
function hosts(text,  parts, count, i, host, list) {
  count = split(text, parts, /[ \t,;]+/)
  for (i = 1; i <= count; i++) {
    host = parts[i]
    sub(/^\[?v[12]:/, "", host); sub(/\/[0-9]+\]?$/, "", host); sub(/\].*/, "", host); sub(/^\[/, "", host)
    if (host !~ /:.*:/) sub(/:[0-9]+$/, "", host)
    if (host == "" || index(list ",", "," (host = word(host)) ",")) continue
    servers[host]
    list = list "," host
  }
  return substr(list, 2)
}

# What is printed for one property of a section. Of a rule, even the name of an unknown key counts: it may reverse its meaning.
function property(kind, id, key, value, keys) {
  if (kind == "storage") storage[id, key] = value
  if (kind == "storage" && key ~ /^(server2?|portals?|monhost)$/) return pair("servers", hosts(value))
  if (kind == "storage" && key == "base") sub(/:.*/, "", value)
  if (key == "map" && option(value, "node") == self) mapped[kind, id, ++mapped[kind, id]] = value
  if (key == "map") return pair("nodes", option(value, "node"))
  gsub(/[ \t;]+/, ",", value)
  if (index(" " keys " ", " " key " ")) return pair(key, value)
  return kind == "rule" && key != "comment" && key != "order" ? " invalid=1" : ""
}

# Reads like PVE::SectionConfig: only an empty line ends a section, and a key without a value is true.
function sections(file, kind, keys,  line, fact, id, key, parts, count) {
  while ((getline line <file) > 0) {
    sub(/[ \t\r]+$/, "", line)
    if (line ~ /^[ \t]*#/) continue
    if (line == "") { if (fact != "") print fact; fact = ""; continue }
    if (line ~ /^[ \t]/) {
      sub(/^[ \t]+/, "", line)
      key = line; sub(/[ \t].*/, "", key); sub(/^[^ \t]+[ \t]*/, "", line)
      if (fact != "") fact = fact property(kind, id, key, line == "" ? 1 : line, keys)
    } else if (fact != "") fact = fact " invalid=1"
    else if (line ~ /^([a-z-]+:[ \t]*)?[A-Za-z0-9_.-]+$/) {
      count = split(line, parts, /:[ \t]*/); id = parts[count]
      if (kind == "storage") storage[storage_ids[++storage_count] = id, "type"] = parts[1]
      fact = kind " " id pair("type", parts[1])
    }
  }
  if (fact != "") print fact
  close(file)
}

function ceph(  line) {
  while ((getline line <"ceph.conf") > 0) if (sub(/^[ \t]*mon[ _]host[ \t]*=/, "", line)) { sub(/#.*/, "", line); print "ceph -" pair("servers", hosts(line)) }
}

function ha(  json, rest, object) {
  json = json_of("ha/manager_status")
  print "manager -" pair("time", member(json, "timestamp")) pair("disarmed", json ~ /"disarm":/) pair("node", member(json, self))
  for (rest = json; match(rest, /"(vm|ct):[0-9]+":[{][^}]*/);) {
    object = substr(rest, RSTART + 4, RLENGTH - 4)
    rest = substr(rest, RSTART + RLENGTH)
    print "service " (object + 0) pair("state", member(object, "state"))
  }
  print "lrm -" pair("time", member(json_of("nodes/" self "/lrm_status"), "timestamp"))
}

# The state of the jobs that replicate the guests of this node: {"100":{"local/pve2":{…}}}
function replicas(  parts, count, i, id, target) {
  count = split(json_of("/var/lib/pve-manager/pve-replication-state.json"), parts, "{")
  for (i = 1; i < count; i++) {
    if (match(parts[i], /"[0-9]+":$/)) id = substr(parts[i], RSTART + 1) + 0
    if (!match(parts[i], /"local\/[^"]+":$/)) continue
    target = substr(parts[i], RSTART + 7, RLENGTH - 9)
    print "replica " id pair("target", target) pair("time", member(parts[i + 1], "last_sync")) pair("failures", member(parts[i + 1], "fail_count"))
  }
}

# ZFS gives up its cache, down to a minimum, but the kernel does not count that as available.
function zfs_cache(size,  line, field, least) {
  while ((getline line <"/proc/spl/kstat/zfs/arcstats") > 0) {
    split(line, field, " ")
    if (field[1] == "size") size = field[3]
    if (field[1] == "c_min") least = field[3]
  }
  return pair("cache", size) pair("least_cache", least)
}

# What pvestatd has measured: KEY:FIELD:FIELD… Version 8 has other keys, and no field for the available memory.
function measurements(  line, field, key) {
  while ((getline line <".rrd") > 0) {
    split(line, field, ":"); split(field[1], key, "/")
    if (key[1] ~ /-vm/) print "status " word(key[2]) pair("uptime", field[2]) pair("state", field[4]) pair("time", field[6])
    if (key[1] ~ /-node/ && key[2] != self) print "peer " word(key[2]) pair("time", field[4])
    if (key[2] != self) continue
    if (key[1] ~ /-node/) print "capacity -" pair("processors", field[6]) pair("total", field[9]) pair("used", field[10]) pair("available", field[17]) zfs_cache(field[18])
    if (key[1] ~ /-storage/) { print "active " word(key[3]); active[key[3]] }
  }
}
'
