"""Copies /etc/pve/corosync.conf to corosync's own file, by the rules of dcdb_sync_corosync_conf in pmxcfs."""

import os
import re
import subprocess
import time

NAME = "corosync.conf"
LOCAL = "/etc/corosync/corosync.conf"


def read_local():
    try:
        with open(LOCAL, "rb") as file:
            return file.read()
    except FileNotFoundError:
        return b""


def version_of(content):
    """The first one counts, even in a comment."""
    found = re.search(rb"config_version\s*:\s*(\d+)", content)
    return int(found.group(1)) if found else 0


def copy_to_corosync(database, reload):
    new, old = database.read(NAME) if database.has(NAME) else b"", read_local()
    if not new or new == old:
        return
    if not version_of(new):
        print("unable to parse cluster config_version")
        return
    if version_of(new) < version_of(old):
        print("local corosync.conf is newer")
        return
    with open(LOCAL + ".tmp", "wb") as file:
        file.write(new)
    os.rename(LOCAL + ".tmp", LOCAL)
    print(f"wrote new corosync config '{LOCAL}' (version = {version_of(new)})")
    if reload and version_of(old):
        time.sleep(1)
        result = subprocess.run(["corosync-cfgtool", "-R"], check=False, capture_output=True)
        if result.returncode != 0:
            print(f"corosync-cfgtool -R failed with exit code {result.returncode}")
