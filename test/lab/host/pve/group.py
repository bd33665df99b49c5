"""A closed process group of corosync (cpg.h), and the keys of the running configuration (cmap.h), by Debian's libraries."""

import ctypes
import json

from votequorum import CS_OK, CorosyncDown

TRY_AGAIN = 6
DISPATCH_ALL = 2
AGREED_ORDER = 2

cpg = ctypes.CDLL("libcpg.so.4")
cmap = ctypes.CDLL("libcmap.so.4")


class Name(ctypes.Structure):
    _fields_ = [("length", ctypes.c_uint32), ("value", ctypes.c_char * 128)]


class Address(ctypes.Structure):
    _fields_ = [("node_id", ctypes.c_uint32), ("pid", ctypes.c_uint32), ("reason", ctypes.c_uint32)]


class Buffer(ctypes.Structure):
    _fields_ = [("base", ctypes.c_char_p), ("length", ctypes.c_size_t)]


GROUP = (ctypes.c_uint64, ctypes.c_void_p)
ADDRESSES = (ctypes.POINTER(Address), ctypes.c_size_t)
Deliver = ctypes.CFUNCTYPE(None, *GROUP, ctypes.c_uint32, ctypes.c_uint32, ctypes.c_void_p, ctypes.c_size_t)
Change = ctypes.CFUNCTYPE(None, *GROUP, *ADDRESSES, *ADDRESSES, *ADDRESSES)


class Callbacks(ctypes.Structure):
    _fields_ = [("deliver", Deliver), ("change", Change)]


class Group:
    """One connection. Its methods raise CorosyncDown once corosync is gone."""

    def __init__(self):
        self._events = []
        self._callbacks = Callbacks(Deliver(self._on_message), Change(self._on_members))
        self._handle, self._map = ctypes.c_uint64(), ctypes.c_uint64()
        node_id, descriptor = ctypes.c_uint(), ctypes.c_int()
        name = Name(len(b"pve_dcdb_v1"), b"pve_dcdb_v1")
        try:
            require(cpg.cpg_initialize(ctypes.byref(self._handle), ctypes.byref(self._callbacks)))
            require(cmap.cmap_initialize(ctypes.byref(self._map)))
            require(cpg.cpg_local_get(self._handle, ctypes.byref(node_id)))
            require(cpg.cpg_fd_get(self._handle, ctypes.byref(descriptor)))
            require(cpg.cpg_join(self._handle, ctypes.byref(name)))
        except CorosyncDown:
            self.close()
            raise
        self.node_id, self.descriptor = node_id.value, descriptor.value

    def close(self):
        cpg.cpg_finalize(self._handle)
        cmap.cmap_finalize(self._map)

    def send(self, message):
        """Whether corosync took the message. It takes none while it completes a new membership."""
        content = json.dumps(message).encode()
        result = cpg.cpg_mcast_joined(self._handle, AGREED_ORDER, ctypes.byref(Buffer(content, len(content))), 1)
        if result == TRY_AGAIN:
            return False
        require(result)
        return True

    def receive(self):
        """The messages that have arrived, in the order in which all members get them. New members are a message too."""
        result = cpg.cpg_dispatch(self._handle, DISPATCH_ALL)
        if result != TRY_AGAIN:
            require(result)
        events, self._events = self._events, []
        return events

    def text(self, key):
        value = ctypes.c_void_p()
        if cmap.cmap_get_string(self._map, key.encode(), ctypes.byref(value)) != CS_OK:
            return None
        text = ctypes.string_at(value).decode()
        ctypes.CDLL(None).free(value)
        return text

    def number(self, key):
        wide, narrow = ctypes.c_uint64(), ctypes.c_uint32()
        if cmap.cmap_get_uint32(self._map, key.encode(), ctypes.byref(narrow)) == CS_OK:
            return narrow.value
        return wide.value if cmap.cmap_get_uint64(self._map, key.encode(), ctypes.byref(wide)) == CS_OK else None

    def _on_message(self, _handle, _name, node_id, _pid, content, length):
        self._events.append({**json.loads(ctypes.string_at(content, length)), "writer": node_id})

    def _on_members(self, _handle, _name, members, count, *_left_and_joined):
        self._events.append({"type": "members", "members": sorted({members[index].node_id for index in range(count)})})


def require(result):
    if result != CS_OK:
        raise CorosyncDown()
