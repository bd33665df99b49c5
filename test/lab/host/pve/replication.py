"""Sends every change through corosync, so that all members make it in the same order, and lets members that meet agree on one copy."""

import errno
import os
import queue
import select
import socket
import time
import uuid

import config
from database import failure
from group import Group
from votequorum import Corosync, CorosyncDown

RECONNECT_SECONDS = 3
SEND_SECONDS = 10
POLL_SECONDS = 0.2


class Request:
    """A change for which a writer on this node waits."""

    def __init__(self, change):
        self.message = {**change, "type": "change", "id": uuid.uuid4().hex, "time": int(time.time())}
        self.deadline = time.monotonic() + SEND_SECONDS
        self.is_sent = False
        self.result = queue.SimpleQueue()


class Replication:
    """`submit` and `broadcast` are for other threads. Everything else happens in the thread that calls `run`."""

    def __init__(self, database, members, status):
        self.quorate = False
        self._database, self._members, self._status = database, members, status
        self._corosync = Corosync()
        self._wakeup = os.eventfd(0, os.EFD_NONBLOCK)
        self._requests = {}
        self._group = None
        self._online, self._outbox = [], []
        # The members' copies so far, while they are compared; otherwise None.
        self._copies = {}
        self._comparison = None
        # This node's latest rows for .rrd, and those that the present members have got.
        self._rows = self._sent_rows = None

    def submit(self, change):
        """Returns when this node has made the change. Raises OSError if it is refused."""
        if not self.quorate:
            raise failure(errno.EACCES)
        request = Request(change)
        self._requests[request.message["id"]] = request
        os.eventfd_write(self._wakeup, 1)
        error = request.result.get()
        if error:
            raise failure(error)

    def broadcast(self, rows):
        self._rows = rows

    def run(self):
        while True:
            try:
                self._group = Group()
                try:
                    self._serve()
                finally:
                    self._disconnect()
            except CorosyncDown:
                time.sleep(RECONNECT_SECONDS)

    def _disconnect(self):
        self.quorate, self._online, self._outbox, self._copies, self._comparison = False, [], [], {}, None
        self._members.update(False, [])
        for request_id in list(self._requests):
            self._answer(request_id, errno.EBUSY)
        self._group.close()

    def _serve(self):
        while True:
            if self._wakeup in select.select([self._group.descriptor, self._wakeup], [], [], POLL_SECONDS)[0]:
                os.eventfd_read(self._wakeup)
            for message in self._group.receive():
                getattr(self, "_on_" + message["type"])(message)
            self.quorate = self._corosync.quorate()
            self._members.read_from(self._group)
            if self._copies is None:
                self._members.update(self.quorate, self._online)
            self._send()

    def _send(self):
        while self._outbox and self._group.send(self._outbox[0]):
            self._outbox.pop(0)
        rows = self._rows
        if rows is not self._sent_rows and self._group.send({"type": "rows", "rows": rows}):
            self._sent_rows = rows
        for request_id, request in list(self._requests.items()):
            if not request.is_sent:
                request.is_sent = self._copies is None and self._group.send(request.message)
            if not request.is_sent and time.monotonic() > request.deadline:
                self._answer(request_id, errno.EBUSY)

    def _answer(self, request_id, error):
        if request_id in self._requests:
            self._requests.pop(request_id).result.put(error)

    def _on_members(self, message):
        self._online, self._copies, self._comparison = message["members"], {}, None
        self._sent_rows = None
        if self._online == [self._group.node_id]:
            self._copies = None
        elif self._online[:1] == [self._group.node_id]:
            self._outbox.append({"type": "compare", "id": uuid.uuid4().hex})

    def _on_rows(self, message):
        self._status.take(message["rows"])

    def _on_compare(self, message):
        self._copies, self._comparison = {}, message["id"]
        name = socket.gethostname()
        copy = {"state": self._database.state, "addresses": {name: self._members.addresses[name]}}
        self._outbox.append({"type": "copy", "id": message["id"], **copy})

    def _on_copy(self, message):
        if message["id"] != self._comparison:
            return
        self._members.addresses.update(message["addresses"])
        self._copies[message["writer"]] = message["state"]
        if sorted(self._copies) != self._online:
            return
        # The copy with the most changes wins, then the later one, then the lowest node id (dcdb_select_leader).
        newest = max((self._copies[node] for node in self._online), key=lambda state: (state["version"], state["mtime"]))
        if newest != self._database.state:
            self._database.adopt(newest)
            config.copy_to_corosync(self._database, reload=False)
        self._copies = self._comparison = None

    def _on_change(self, change):
        request = self._requests.get(change["id"])
        if self._copies is not None:
            # All members skip it, and its writer sends it again once they agree.
            if request is not None:
                request.is_sent, request.deadline = False, time.monotonic() + SEND_SECONDS
            return
        if not self._corosync.quorate():
            print("received write while not quorate - trigger resync")
            self._answer(change["id"], errno.EPERM)
            raise CorosyncDown()
        if change["kind"] == "expire":
            self._on_expire(change)
            return
        try:
            self._database.apply(change)
        except OSError as refusal:
            self._answer(change["id"], refusal.errno)
            return
        if change.get("target", change["path"]) == config.NAME and change["kind"] != "touch":
            config.copy_to_corosync(self._database, reload=request is not None)
        self._answer(change["id"], 0)

    def _on_expire(self, change):
        """The member with the lowest node id decides, by its own count (dcdb_deliver)."""
        path = change["path"]
        if self._online[:1] == [self._group.node_id] and self._database.has_expired(path):
            self._outbox.append(Request({"kind": "unlock", "path": path, "mtime": self._database.entry(path)["mtime"]}).message)
        self._answer(change["id"], 0)


class Standalone:
    """A node without a corosync.conf: it is always quorate, and changes its copy directly."""

    quorate = True

    def __init__(self, database):
        self._database = database

    def broadcast(self, _rows):
        pass

    def submit(self, change):
        if change["kind"] != "expire":
            self._database.apply_alone(change)
        elif self._database.has_expired(change["path"]):
            self._database.apply_alone({**change, "kind": "delete"})
