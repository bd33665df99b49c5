"""The list of a node's tasks, after active_workers in PVE::RESTEnvironment: those that run, then the newest that have ended."""

import contextlib
import fcntl
import os
import socket
import time

FOLDER = "/var/log/pve/tasks"
MOST_LINES = 25


def start_of(pid):
    """In ticks since the boot; None if there is no such process."""
    try:
        with open(f"/proc/{pid}/stat", encoding="utf-8") as file:
            return int(file.read().rpartition(") ")[2].split()[19])
    except (FileNotFoundError, ProcessLookupError):
        return None


def is_alive(upid):
    pid, start = (int(field, 16) for field in upid.split(":")[2:4])
    return start_of(pid) == start


def ended(upid, status):
    return f"{upid} 1 {int(time.time()):08X} {status}"


def update(upid=None, status=None):
    """Adds a task, or ends it with a status. Those whose process has gone end too."""
    with open(f"{FOLDER}/.active.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with open(f"{FOLDER}/active", encoding="utf-8") as file:
            lines = [line for line in file.read().splitlines() if line != f"{upid} 0"]
        if upid:
            lines.insert(0, ended(upid, status) if status else f"{upid} 0")
        lines = [ended(line[:-2], "unexpected status") if line.endswith(": 0") and not is_alive(line) else line for line in lines]
        lines.sort(key=lambda line: not line.endswith(": 0"))
        with open(f"{FOLDER}/active.tmp", "w", encoding="utf-8") as file:
            file.writelines(f"{line}\n" for line in lines[:MOST_LINES])
        os.rename(f"{FOLDER}/active.tmp", f"{FOLDER}/active")


@contextlib.contextmanager
def task(kind, guest):
    pid = os.getpid()
    upid = f"UPID:{socket.gethostname()}:{pid:08X}:{start_of(pid):08X}:{int(time.time()):08X}:{kind}:{guest[3:]}:root@pam:"
    update(upid)
    try:
        yield upid
    except OSError as failure:
        update(upid, str(failure))
        raise
    update(upid, "OK")
