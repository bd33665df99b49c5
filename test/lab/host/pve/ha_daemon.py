"""Runs the managers of pve-ha-manager 5.2.0 on this node, while it has quorum."""

import os
import socket
import time

import tasks
from arrivals import answer_requests
from ha_cluster import run_cluster_manager
from ha_files import FENCE_SECONDS
from ha_local import LocalManager, start_at_boot
from tools import read_json


def main():
    for manager in ("crm", "lrm"):
        with open(f"/run/pve-ha-{manager}.pid", "w", encoding="utf-8") as file:
            file.write(f"{os.getpid()}\n")
    tasks.update()
    local, missed_since = LocalManager(), {}
    while os.path.exists("/usr/sbin/ha-manager"):
        try:
            members = read_json(".members")
            if members.get("cluster", {}).get("quorate"):
                nodes, now = members["nodelist"], time.monotonic()
                online = sorted(name for name, node in nodes.items() if node["online"])
                missed_since = {node: missed_since.get(node, now) for node in nodes if node not in online}
                local.run_round()
                start_at_boot()
                answer_requests()
                if online[:1] == [socket.gethostname()]:
                    run_cluster_manager(nodes, online, [node for node, since in missed_since.items() if now - since > FENCE_SECONDS])
            else:
                missed_since = {}
        except OSError as failure:
            print(failure)
        time.sleep(float(os.environ["ROUND_SECONDS"]))


main()
