"""The files .vmlist and .rrd of pmxcfs, and what pvestatd of version 9 reports for the second one."""

import json
import socket
import time

import guests
from formats import guest_config, number
from hardware import hardware
from storage import Storages

ROUND_SECONDS = 10
KEPT_SECONDS = 300
MIB, GIB = 2**20, 2**30
# What a node uses without any guest.
OWN_MEMORY = GIB
NODE = socket.gethostname()


class Status:
    def __init__(self, database, members):
        self._database, self._members = database, members
        self._rows = {}
        self._booted_at = time.monotonic()

    def report_forever(self, broadcast):
        while True:
            rows = self._own_rows(int(time.time()))
            self.take(rows)
            broadcast(rows)
            time.sleep(ROUND_SECONDS)

    def take(self, rows):
        """Nothing withdraws a row: those of a dead node or a deleted guest stay until they are too old."""
        self._rows.update({key: (time.time(), row) for key, row in rows.items()})

    def rrd(self):
        oldest = time.time() - KEPT_SECONDS
        return "".join(f"{key}:{row}\n" for key, (taken_at, row) in self._rows.copy().items() if taken_at >= oldest).encode()

    def vmlist(self):
        rows = ",\n".join(
            f'"{guest[3:]}": {{ "node": "{node}", "type": "{"lxc" if guest.startswith("ct:") else "qemu"}", "version": 1 }}'
            for guest, node in self._guests().items()
        )
        return ('{\n"version": 1' + (f',\n"ids": {{\n{rows}}}' if rows else "") + "\n\n}\n").encode()

    def _guests(self):
        return guests.guests_among(self._database.state["entries"])

    def _text(self, path):
        try:
            return self._database.read(path).decode(errors="replace")
        except FileNotFoundError:
            return ""

    def _own_rows(self, now):
        own = [guest for guest, node in self._guests().items() if node == NODE]
        configs = {guest: guest_config(self._text(guests.config_path(guest, NODE))) for guest in own}
        used = OWN_MEMORY + sum(memory_of(configs[guest]) for guest in own if guests.started_at(guest) is not None)
        storages = Storages(self._text("storage.cfg"), json.loads(self._members.content()))
        rows = {
            f"pve-node-9.0/{NODE}": node_row(int(time.monotonic() - self._booted_at) + 1, used, now),
            **{f"pve-vm-9.0/{guest[3:]}": guest_row(guest, config, now) for guest, config in configs.items()},
            **{f"pve-storage-9.0/{NODE}/{name}": [now, 100 * GIB, 10 * GIB] for name in storages.active()},
        }
        return {key: ":".join(map(str, row)) for key, row in rows.items()}


def memory_of(config):
    return number(config, "memory", 512) * MIB


def node_row(uptime, used, now):
    machine = hardware()
    total = machine["memoryMiB"] * MIB
    used = min(used, total)
    processors, memory, swap, disk = [0.1, machine["processors"], 0.01, 0], [total, used], [0, 0], [100 * GIB, 10 * GIB]
    return [uptime, "", now, *processors, *memory, *swap, *disk, uptime * 1000, uptime * 1000, total - used, *[0] * 6]


def guest_row(guest, config, now):
    kind, vmid = guest.split(":")
    name = config.get("name", f"VM {vmid}") if kind == "vm" else config.get("hostname", f"CT{vmid}")
    processors = number(config, "sockets", 1) * number(config, "cores", 1 if kind == "vm" else hardware()["processors"])
    template, memory, started_at = number(config, "template", 0), memory_of(config), guests.started_at(guest)
    if started_at is None:
        return [0, name, "stopped", template, now, processors, "U", memory, "U", GIB, 0, *["U"] * 11]
    uptime = max(now - started_at, 1)
    on_host = memory if kind == "vm" else "U"
    return [uptime, name, "running", template, now, processors, 0.01, memory, memory, GIB, 0, *[uptime * 1000] * 4, on_host, *[0] * 6]
