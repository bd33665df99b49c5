"""What the imitations of Proxmox VE's commands share: how they read, write and lock files in /etc/pve."""

import contextlib
import json
import os
import sys
import time

LOCK_TRIES = 10


def read(path):
    try:
        with open(f"/etc/pve/{path}", encoding="utf-8") as file:
            return file.read()
    except FileNotFoundError:
        return ""


def read_json(path):
    return json.loads(read(path) or "{}")


def write(path, text):
    temporary = f"/etc/pve/{path}.tmp.{os.getpid()}"
    os.makedirs(os.path.dirname(temporary), exist_ok=True)
    with open(temporary, "w", encoding="utf-8") as file:
        file.write(text)
    os.rename(temporary, f"/etc/pve/{path}")


def is_quorate():
    members = read_json(".members")
    if not members:
        raise OSError("ipcc_send_rec[1] failed: Connection refused")
    return members.get("cluster", {"quorate": os.stat("/etc/pve/priv").st_mode & 0o200})["quorate"]


def require_quorum():
    if not is_quorate():
        raise OSError("cluster not ready - no quorum?")


def run_command(main, arguments):
    try:
        main(arguments)
    except OSError as failure:
        print(failure, file=sys.stderr)
        sys.exit(255)


@contextlib.contextmanager
def locked(name):
    """Tries for 10 seconds, and each time asks for the lock to be removed if it has expired (cfs_lock in PVE::Cluster)."""
    lock = f"/etc/pve/priv/lock/{name}"
    for _ in range(LOCK_TRIES):
        try:
            os.mkdir(lock)
            break
        except FileExistsError:
            with contextlib.suppress(OSError):
                os.utime(lock, (0, 0))
            time.sleep(1)
    else:
        raise TimeoutError(f"cfs-lock '{name}' error: got lock request timeout")
    try:
        yield
    finally:
        # Without quorum the lock stays, and cfs_lock ignores that.
        with contextlib.suppress(OSError):
            os.rmdir(lock)
