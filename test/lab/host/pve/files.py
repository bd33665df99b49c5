"""What programs see in /etc/pve, by path: fixed owners and modes, and no change but through `replication`."""

import errno
import grp
import stat

from database import encode, failure

# Only the lab has this file. Writing a number of seconds to it makes every lock that much older.
AGE_LOCKS = ".age-locks"


def is_private(path):
    parts = path.split("/")
    return parts[0] == "priv" or (parts[0] == "nodes" and parts[2:3] == ["priv"])


class Files:
    def __init__(self, database, replication, members, status):
        self.group = grp.getgrnam("www-data").gr_gid
        self._database, self._replication = database, replication
        self._generated = {".members": members.content, ".rrd": status.rrd, ".vmlist": status.vmlist}

    def status(self, path):
        """(mode, size, mtime)"""
        if path in self._generated:
            return stat.S_IFREG | 0o440, len(self.read(path)), 0
        if path == AGE_LOCKS:
            return stat.S_IFREG | 0o200, 0, 0
        entry = self._database.entry(path)
        mode = stat.S_IFDIR | 0o755 if entry["data"] is None else stat.S_IFREG | 0o640
        if is_private(path):
            mode &= ~0o077
        if path and not self._replication.quorate:
            mode &= ~0o200
        return mode, len(self._database.read(path)), entry["mtime"]

    def names_in(self, path):
        return [".", "..", *([] if path else self._generated), *self._database.names_in(path)]

    def read(self, path):
        return self._generated[path]() if path in self._generated else self._database.read(path)

    def change(self, kind, path, **details):
        if path in self._generated:
            raise failure(errno.EACCES)
        if path != AGE_LOCKS:
            self._replication.submit({"kind": kind, "path": path, **details})

    def write(self, path, offset, content):
        if path == AGE_LOCKS:
            self.change("age", "", seconds=int(content))
        self.change("write", path, offset=offset, data=encode(content))

    def set_mode(self, path, mode):
        if stat.S_IMODE(mode) != (0o600 if is_private(path) else 0o640):
            raise failure(errno.EPERM)

    def set_owner(self, user, group):
        if user not in (None, 0) or group not in (None, self.group):
            raise failure(errno.EPERM)

    def set_mtime(self, path, mtime):
        try:
            self.change("touch", path, mtime=mtime)
        except PermissionError:
            # The time 0 asks for a lock to be removed if it has expired. The call fails either way.
            if mtime == 0:
                self.change("expire", path)
            raise
