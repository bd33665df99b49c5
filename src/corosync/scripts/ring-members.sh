# shellcheck shell=sh
# Who is a member according to the running corosync. Prints `self ID`, and `ID ADDRESS PORT` for each link of each member, this node
# included. Prints nothing if corosync does not answer.
ring_members() {
  timeout -s KILL 3 corosync-cmapctl runtime.votequorum.this_node_id runtime.members. nodelist.node. totem.interface. 2>/dev/null | awk '
    # The address that a name had when corosync resolved it. runtime.members.ID.ip misses later changes of the nodelist, and this tool
    # garbles links of mixed address families, so it is asked only about names.
    function resolved(id, position,    tool, line, addresses) {
      tool = "timeout -s KILL 3 corosync-cfgtool -a " id
      tool | getline line
      close(tool)
      split(line, addresses, " ")
      return addresses[position]
    }
    { split($1, key, ".") }
    $1 == "runtime.votequorum.this_node_id" { print "self", $4 }
    $1 ~ /^runtime\.members\.[0-9]+\.status$/ && $4 == "joined" { joined[key[3]] = 1 }
    $1 ~ /^nodelist\.node\.[0-9]+\.nodeid$/ { entry[$4] = key[3] }
    $1 ~ /^nodelist\.node\.[0-9]+\.ring[0-7]_addr$/ { link = substr(key[4], 5, 1); used[link] = 1; links++; listed[key[3], link] = $4 }
    $1 ~ /^totem\.interface\.[0-7]\.mcastport$/ { port[key[3]] = $4 }
    END {
      # A node with only a name has link 0.
      if (!links) used[0] = 1
      for (id in joined) {
        position = 0
        for (link = 0; link < 8; link++) {
          if (!(link in used)) continue
          position++
          address = listed[entry[id], link]
          if (address !~ /^[0-9.]+$|:/) address = resolved(id, position)
          # Without a port of its own, link N uses 5405 + N (totemconfig.c).
          if (address != "") print id, address, (link in port) ? port[link] : 5405 + link
        }
      }
    }'
}
