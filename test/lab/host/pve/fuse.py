"""Serves `Files` to the kernel in the protocol of <linux/fuse.h> 7.31, so that hosts need no libfuse. Nothing is cached."""

import ctypes
import errno
import itertools
import os
import stat
import struct
import threading
import time

from database import failure

HEADER = struct.Struct("<IIQQ16x")
LARGEST_WRITE = 128 * 1024
BIG_WRITES = 1 << 5
DIRECT_IO = 1
SET_MODE, SET_USER, SET_GROUP, SET_SIZE, SET_TIMES, SET_MTIME_NOW = 1, 2, 4, 8, 16 | 32, 256

READING = {
    1: "lookup", 3: "getattr", 13: "link", 14: "open", 15: "read", 17: "statfs", 18: "release", 20: "accept", 25: "accept",
    26: "init", 27: "opendir", 28: "readdir", 29: "release",
}  # fmt: skip
WRITING = {4: "setattr", 9: "mkdir", 10: "delete", 11: "delete", 12: "rename", 16: "write", 35: "create"}
# FORGET, INTERRUPT and BATCH_FORGET. So, as with pmxcfs, no signal ends a write that waits for corosync.
UNANSWERED = {2, 36, 42}


class Mount:
    def __init__(self, directory, files):
        self._files = files
        self._numbers = itertools.count(2)
        self._paths, self._inodes = {1: ""}, {("", True): 1}
        self._opened = {}
        self._device = os.open("/dev/fuse", os.O_RDWR)
        options = f"fd={self._device},rootmode=40000,user_id=0,group_id=0,default_permissions,allow_other"
        if ctypes.CDLL(None, use_errno=True).mount(b"/dev/fuse", directory.encode(), b"fuse", 0, options.encode()):
            raise failure(ctypes.get_errno())

    def serve(self):
        while True:
            request = os.read(self._device, LARGEST_WRITE + 4096)
            _, opcode, unique, inode = HEADER.unpack_from(request)
            call = (unique, self._paths.get(inode), request[HEADER.size :])
            if opcode in WRITING:
                threading.Thread(target=self._answer, args=(WRITING[opcode], *call), daemon=True).start()
            elif opcode not in UNANSWERED:
                self._answer(READING.get(opcode, "unknown"), *call)

    def _answer(self, operation, unique, path, body):
        try:
            error, answer = 0, getattr(self, "_" + operation)(path, body) or b""
        except OSError as refusal:
            error, answer = refusal.errno, b""
        except ValueError:
            error, answer = errno.EINVAL, b""
        try:
            os.write(self._device, struct.pack("<IiQ", 16 + len(answer), -error, unique) + answer)
        except FileNotFoundError:
            pass  # the kernel no longer waits for this answer

    def _attributes(self, path):
        """(inode, struct fuse_attr)"""
        mode, size, mtime = self._files.status(path)
        inode = self._inodes.setdefault((path, stat.S_ISDIR(mode)), next(self._numbers))
        self._paths[inode] = path
        times = (mtime, mtime, mtime, 0, 0, 0)
        return inode, struct.pack("<6Q10I", inode, size, -(-size // 512), *times, mode, 1, 0, self._files.group, 0, 4096, 0)

    def _entry(self, path):
        inode, attributes = self._attributes(path)
        return struct.pack("<Q32x", inode) + attributes

    def _handle(self, content, flags):
        handle = next(self._numbers)
        self._opened[handle] = content
        return struct.pack("<QI4x", handle, flags)

    def _init(self, _path, _body):
        return struct.pack("<4I2H2I36x", 7, 31, 0, BIG_WRITES, 16, 12, LARGEST_WRITE, 10**9)

    def _unknown(self, _path, _body):
        raise failure(errno.ENOSYS)

    def _link(self, _path, _body):
        raise failure(errno.EPERM)

    def _accept(self, _path, _body):
        pass

    def _statfs(self, _path, _body):
        return struct.pack("<5Q3I28x", 32768, 32000, 32000, 262144, 262000, 4096, 255, 4096)

    def _lookup(self, path, body):
        return self._entry(child(path, body))

    def _getattr(self, path, _body):
        return bytes(16) + self._attributes(path)[1]

    def _open(self, _path, _body):
        return self._handle(None, DIRECT_IO)

    def _read(self, path, body):
        handle, offset, size = struct.unpack_from("<QQI", body)
        # A reader gets one version of a file, even if it is replaced meanwhile.
        if offset == 0 or self._opened[handle] is None:
            self._opened[handle] = self._files.read(path)
        return self._opened[handle][offset : offset + size]

    def _release(self, _path, body):
        del self._opened[struct.unpack_from("<Q", body)[0]]

    def _opendir(self, path, _body):
        return self._handle(self._files.names_in(path), 0)

    def _readdir(self, _path, body):
        handle, offset, size = struct.unpack_from("<QQI", body)
        answer = b""
        for position, name in enumerate(map(os.fsencode, self._opened[handle][offset:]), offset + 1):
            row = struct.pack("<QQII", 0xFFFFFFFF, position, len(name), 0) + name + bytes(-len(name) % 8)
            if len(answer) + len(row) > size:
                break
            answer += row
        return answer

    def _create(self, path, body):
        self._files.change("create", child(path, body[16:]))
        return self._entry(child(path, body[16:])) + self._open(path, body)

    def _mkdir(self, path, body):
        self._files.change("mkdir", child(path, body[8:]))
        return self._entry(child(path, body[8:]))

    def _delete(self, path, body):
        self._files.change("delete", child(path, body))
        self._forget(child(path, body))

    def _rename(self, path, body):
        old, new = body[8:].split(b"\0")[:2]
        source, target = child(path, old), child(self._paths[struct.unpack_from("<Q", body)[0]], new)
        moved = self._forget(source)
        self._files.change("rename", source, target=target)
        for is_directory, inode in moved.items():
            self._inodes[target, is_directory], self._paths[inode] = inode, target

    def _forget(self, path):
        """The inodes that the path had. The kernel must not get them again for something new."""
        return {kind: self._inodes.pop((path, kind)) for kind in (False, True) if (path, kind) in self._inodes}

    def _write(self, path, body):
        _, offset, size = struct.unpack_from("<QQI", body)
        self._files.write(path, offset, body[40 : 40 + size])
        return struct.pack("<I4x", size)

    def _setattr(self, path, body):
        valid, size, mtime, mode, user, group = struct.unpack_from("<I12xQ16xQ20xI4xII", body)
        if valid & SET_MODE:
            self._files.set_mode(path, mode)
        self._files.set_owner(user if valid & SET_USER else None, group if valid & SET_GROUP else None)
        if valid & SET_SIZE:
            self._files.change("truncate", path, size=size)
        if valid & SET_TIMES == SET_TIMES:
            self._files.set_mtime(path, int(time.time()) if valid & SET_MTIME_NOW else mtime)
        return self._getattr(path, body)


def child(directory, name):
    return os.path.join(directory, os.fsdecode(name.split(b"\0")[0]))
