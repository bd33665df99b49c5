"""The storages of one node, after PVE::Storage. Each is a directory of this host, and each volume a file in it."""

import os
import socket

from formats import is_set, items, sections

LOCAL = {"type": "dir", "path": "/var/lib/vz"}
ALWAYS_SHARED = ("cephfs", "cifs", "glusterfs", "iscsi", "iscsidirect", "nfs", "pbs", "rbd", "zfs")


class Storages:
    def __init__(self, config, members):
        """Takes the text of storage.cfg, and the parsed .members."""
        self._all = sections(config)
        # `local` always exists, and on every node.
        self._all["local"] = {**self._all.get("local", {}), **LOCAL, "nodes": ""}
        nodes = members.get("nodelist", {}).items()
        self._lost_servers = {key for name, node in nodes if not node["online"] for key in (name, node.get("ip")) if key}

    def active(self):
        return [name for name in self._all if self.obstacle(name) is None]

    def is_shared(self, name):
        storage = self._all.get(name, {})
        return storage.get("type") in ALWAYS_SHARED or is_set(storage, "shared")

    def is_offered_to(self, name, node):
        nodes = self._all.get(name, {}).get("nodes")
        return not nodes or node in items(nodes)

    def obstacle(self, name):
        """Why this node cannot activate the storage, or None."""
        storage, node = self._all.get(name), socket.gethostname()
        if storage is None:
            return f"storage '{name}' does not exist"
        if is_set(storage, "disable"):
            return f"storage '{name}' is disabled"
        if not self.is_offered_to(name, node):
            return f"storage '{name}' is not available on node '{node}'"
        if storage.get("server", storage.get("portal")) in self._lost_servers:
            return f"storage '{name}' is not online"
        # A missing directory is created. A missing pool, volume group or export is not.
        if storage["type"] != "dir" and not os.path.isdir(self._directory(name)):
            return f"could not activate storage '{name}'"
        return None

    def path(self, volume):
        if volume.startswith("/"):
            return volume
        name, _, file = volume.partition(":")
        if pool := self._pool(name):
            return f"/{pool}/{file}" if file.startswith("subvol-") else f"/dev/zvol/{pool}/{file}"
        return os.path.join(self._directory(name), "template" if file.startswith("iso/") else "images", file)

    def _pool(self, name):
        storage = self._all.get(name, {})
        return storage.get("pool") if storage.get("type") == "zfspool" else None

    def _directory(self, name):
        if pool := self._pool(name):
            return f"/dev/zvol/{pool}"
        return self._all.get(name, {}).get("path", f"/mnt/pve/{name}")
