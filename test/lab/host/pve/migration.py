"""Moves a guest from this node to another, or raises OSError where PVE::QemuMigrate and PVE::LXC::Migrate would fail."""

import os
import socket
import time

import guests
from arrivals import ask
from formats import guest_config, is_set, items, properties, sections
from guest_locks import config_text, lock, require_unlocked, unlock
from start import drives_of, start
from storage import Storages
from tasks import task
from tools import read, read_json, require_quorum

NODE = socket.gethostname()
COPY_SECONDS = 1
# test/lab/drain.ts writes these two. They outlive a boot.
HELD, FAILING = "/run/umpire-lab/migrations-held", "/run/umpire-lab/migration-fails"


def check_request(guest, target):
    """What the API refuses before there is a task."""
    if target == NODE:
        raise OSError("target: target is local node.")
    require_quorum()
    if target not in read_json(".members").get("nodelist", {}):
        raise OSError(f"no such cluster node '{target}'")
    require_unlocked(guest)
    storages = Storages(read("storage.cfg"), {})
    for name in (volume.partition(":")[0] for volume, _ in drives_of(guest_config(config_text(guest))) if not volume.startswith("/")):
        if not storages.is_offered_to(name, target):
            raise OSError(f"storage '{name}' is not available on node '{target}'")


def migrate(guest, target, with_local_disks):
    """A running VM moves live. A running container stops, and starts again."""
    check_request(guest, target)
    is_vm, was_running = guest.startswith("vm:"), guests.started_at(guest) is not None
    is_live, restarts = was_running and is_vm, was_running and not is_vm
    config = guest_config(config_text(guest))
    with task("qmigrate" if is_vm else "vzmigrate", guest):
        if is_live:
            require_no_devices(config)
        volumes = volumes_to_send(config, may_copy=not is_live or with_local_disks or is_replicated(guest, target))
        if restarts:
            guests.stop(guest, "migration")
        try:
            hand_over(guest, target, volumes=volumes, config=config if is_live else None)
        except OSError:
            if restarts:
                start(guest)
            raise
        if restarts:
            ask(target, guest, volumes={}, config=config)


def hand_over(guest, target, **request):
    lock(guest, "migrate")
    try:
        time.sleep(COPY_SECONDS)
        while os.path.exists(HELD):
            time.sleep(0.2)
        if os.path.exists(f"{FAILING}/{guest}"):
            raise OSError("migration problems")
        ask(target, guest, **request)
        guests.move_config(guest, NODE, target)
    except OSError:
        unlock(guest)
        raise
    guests.leave(guest)
    unlock(guest, target)


def require_no_devices(config):
    """A USB device that is given by its id does not count, as measured."""
    for key, value in config.items():
        kind, device = key.rstrip("0123456789"), properties(value, "host")
        if kind in ("hostpci", "usb") and "mapping" in device:
            raise OSError(f"can't live migrate running VM which uses following mapped devices: {key}:{device['mapping']}")
        if kind in ("hostpci", "virtiofs"):
            raise OSError(f"can't migrate VM which uses local devices: {key}")


def is_replicated(guest, target):
    jobs = sections(read("replication.cfg"))
    return any(name.startswith(f"{guest[3:]}-") and target in items(job.get("target", "")) for name, job in jobs.items())


def volumes_to_send(config, may_copy):
    storages, volumes = Storages(read("storage.cfg"), {}), {}
    for volume, drive in drives_of(config):
        if volume.startswith("/"):
            if not is_set(drive, "shared"):
                raise OSError(f"can't migrate local disk '{volume}': local file/device")
        elif storages.is_shared(volume.partition(":")[0]):
            volumes[volume] = None
        elif drive.get("media") == "cdrom":
            raise OSError(f"can't migrate local disk '{volume}': local cdrom image")
        elif not may_copy:
            raise OSError("can't live migrate attached local disks without with-local-disks option")
        else:
            with open(storages.path(volume), encoding="utf-8") as file:
                volumes[volume] = file.read()
    return volumes
