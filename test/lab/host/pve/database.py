"""One node's copy of /etc/pve, with the rules of pmxcfs's memdb.c. It is kept as JSON; `pve-database.ts` knows the same format."""

import base64
import errno
import json
import os
import time

PATH = "/var/lib/pve-cluster/config.db"
LARGEST_FILE = 1024 * 1024
LOCK_SECONDS = 120


def failure(number):
    return OSError(number, os.strerror(number))


def encode(content):
    return base64.b64encode(content).decode()


class Database:
    """Entries by their path below /etc/pve. Each has `mtime`, `writer` and `data`, which is None for a directory."""

    def __init__(self):
        self.is_new = not os.path.exists(PATH)
        if self.is_new:
            self.state = {"version": 0, "mtime": 0, "entries": {}}
        else:
            with open(PATH, encoding="utf-8") as file:
                self.state = json.load(file)
        self._restart_locks()

    def entry(self, path):
        found = self.state["entries"].get(path) if path else {"data": None, "mtime": self.state["mtime"]}
        if found is None:
            raise failure(errno.ENOENT)
        return found

    def has(self, path):
        return path in self.state["entries"]

    def read(self, path):
        return base64.b64decode(self.entry(path)["data"] or "")

    def names_in(self, directory):
        return sorted(os.path.basename(path) for path in self.state["entries"] if os.path.dirname(path) == directory)

    def adopt(self, state):
        """Takes the copy of another member."""
        self._store(state)
        self._restart_locks()

    def has_expired(self, path):
        return self.has(path) and self._is_lock(path) and time.time() - self._locked_at[path] > LOCK_SECONDS

    def _restart_locks(self):
        """A lock's age is kept in memory, and has nothing to do with its mtime (memdb_update_locks)."""
        self._locked_at = dict.fromkeys(filter(self._is_lock, self.state["entries"]), time.time())

    def _store(self, state):
        """Readers in other threads see the old state or the new one, never a mixture."""
        with open(PATH + ".new", "w", encoding="utf-8") as file:
            json.dump(state, file)
        os.rename(PATH + ".new", PATH)
        self.state = state

    def apply(self, change):
        """Makes a change: `kind`, `path`, `writer`, `time`, and what its kind needs. Raises OSError if it is refused."""
        made = {"mtime": change["time"], "writer": change["writer"]}
        changed = getattr(self, "_" + change["kind"])(change, made)
        entries = {path: entry for path, entry in {**self.state["entries"], **changed}.items() if entry is not None}
        self._store({"version": self.state["version"] + 1, "mtime": change["time"], "entries": entries})
        if change["kind"] in ("mkdir", "touch") and self._is_lock(change["path"]):
            self._locked_at[change["path"]] = time.time()

    def _create(self, change, made):
        return self._add(change["path"], {**made, "data": ""})

    def _mkdir(self, change, made):
        return self._add(change["path"], {**made, "data": None})

    def _add(self, path, entry):
        self.entry(os.path.dirname(path))
        if self.has(path):
            raise failure(errno.EEXIST)
        return {path: entry}

    def _write(self, change, made):
        old, new, offset = self.read(change["path"]), base64.b64decode(change["data"]), change["offset"]
        return self._fill(change["path"], made, old[:offset].ljust(offset, b"\0") + new + old[offset + len(new) :])

    def _truncate(self, change, made):
        return self._fill(change["path"], made, self.read(change["path"])[: change["size"]].ljust(change["size"], b"\0"))

    def _fill(self, path, made, content):
        if len(content) > LARGEST_FILE:
            raise failure(errno.EFBIG)
        return {path: {**made, "data": encode(content)}}

    def _delete(self, change, _made):
        self._require_empty(change["path"])
        return {change["path"]: None}

    def _rename(self, change, made):
        path, target = change["path"], change["target"]
        if self._is_lock(path):
            raise failure(errno.EACCES)
        self._require_empty(path)
        if self.has(target):
            self._require_empty(target)
        return {path: None, target: {**self.entry(path), **made}}

    def _touch(self, change, _made):
        path, entry = change["path"], self.entry(change["path"])
        if self._is_lock(path) and (change["mtime"] < entry["mtime"] or change["writer"] != entry["writer"]):
            raise failure(errno.EACCES)
        return {path: {**entry, "mtime": change["mtime"], "writer": change["writer"]}}

    def _unlock(self, change, made):
        return self._delete(change, made) if self.entry(change["path"])["mtime"] == change["mtime"] else {}

    def _age(self, change, _made):
        locks = {path: entry for path, entry in self.state["entries"].items() if self._is_lock(path)}
        self._locked_at = {path: self._locked_at[path] - change["seconds"] for path in locks}
        return {path: {**entry, "mtime": entry["mtime"] - change["seconds"]} for path, entry in locks.items()}

    def _is_lock(self, path):
        return os.path.dirname(path) == "priv/lock" and self.entry(path)["data"] is None

    def _require_empty(self, path):
        self.entry(path)
        if self.names_in(path):
            raise failure(errno.ENOTEMPTY)

    def apply_alone(self, change):
        """A change on a node that is in no cluster."""
        self.apply({**change, "writer": 0, "time": int(time.time())})
