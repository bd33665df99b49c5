"""The file .members, in the layout of cfs_create_memberlist_msg in pmxcfs."""

import itertools
import socket


class Members:
    """Follows the running corosync, and remembers its nodes while it is down."""

    def __init__(self):
        self.addresses = {socket.gethostname(): socket.gethostbyname(socket.gethostname())}
        self._cluster = None
        self._details = ""
        self._version = 0

    def read_from(self, group):
        keys = (f"nodelist.node.{index}" for index in itertools.count())
        nodes = ((group.text(f"{key}.name"), group.number(f"{key}.nodeid")) for key in keys)
        listed = list(itertools.takewhile(lambda node: node[1] is not None, nodes))
        if listed:
            self._cluster = (group.text("totem.cluster_name"), group.number("totem.config_version") or 0, listed)

    def update(self, quorate, online):
        if self._cluster is None:
            return
        name, version, nodes = self._cluster
        rows = ",\n".join(self._row(node, node_id, node_id in online) for node, node_id in nodes)
        details = (
            f',\n"cluster": {{ "name": "{name}", "version": {version}, "nodes": {len(nodes)}, "quorate": {int(quorate)} }},\n'
            f'"nodelist": {{\n{rows}\n  }}'
        )
        if details != self._details:
            self._details, self._version = details, self._version + 1

    def _row(self, name, node_id, online):
        address = f', "ip": "{self.addresses[name]}"' if name in self.addresses else ""
        return f'  "{name}": {{ "id": {node_id}, "online": {int(online)}{address}}}'

    def content(self):
        return f'{{\n"nodename": "{socket.gethostname()}",\n"version": {self._version}{self._details}\n}}\n'.encode()
