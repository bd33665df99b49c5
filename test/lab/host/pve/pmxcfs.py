"""Imitates the Proxmox cluster file system on one node. test/lab/README.md says what it does, and where it differs."""

import os
import socket
import threading

import config
from database import Database, encode
from files import Files
from fuse import Mount
from members import Members
from replication import Replication, Standalone
from status import Status


def open_database():
    database = Database()
    # That is how a node joins: without a database, and with the cluster's file in /etc/corosync.
    if database.is_new and config.read_local():
        database.apply_alone({"kind": "create", "path": config.NAME})
        database.apply_alone({"kind": "write", "path": config.NAME, "offset": 0, "data": encode(config.read_local())})
    return database


def end_on_failure(failed):
    threading.__excepthook__(failed)
    os._exit(1)


def main():
    threading.excepthook = end_on_failure
    database, members = open_database(), Members()
    status = Status(database, members)
    if database.has(config.NAME):
        config.copy_to_corosync(database, reload=True)
        replication = Replication(database, members, status)
        threading.Thread(target=replication.run, daemon=True).start()
    else:
        replication = Standalone(database)
    threading.Thread(target=status.report_forever, args=(replication.broadcast,), daemon=True).start()
    mount = Mount("/etc/pve", Files(database, replication, members, status))
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
    mount.serve()


main()
