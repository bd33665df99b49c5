"""Imitates `start`, `shutdown`, `stop`, `status`, `migrate` and `unlock` of `qm` and `pct`. The first argument is `vm` or `ct`."""

import os
import sys

import guests
from guest_locks import config_text, require_unlocked, unlock
from ha_files import resources
from migration import check_request, migrate
from start import start
from tasks import task
from tools import require_quorum, run_command

KNOWN_OPTIONS = {
    ("vm", "migrate"): {"online", "with-local-disks"},
    ("ct", "migrate"): {"restart", "timeout"},
    ("vm", "shutdown"): {"timeout", "forceStop"},
    ("ct", "shutdown"): {"timeout", "forceStop"},
}


def flags_of(kind, verb, words):
    """The options that are on. Each is `--name`, `--name VALUE` or `--name=VALUE`."""
    values, name = {}, None
    for word in words:
        if word.startswith("-"):
            name, _, value = word.lstrip("-").partition("=")
            values[name] = value or "1"
        else:
            values[name] = word
    if unknown := set(values) - KNOWN_OPTIONS.get((kind, verb), set()):
        raise OSError(f"Unknown option: {unknown.pop()}")
    return {name for name, value in values.items() if value != "0"}


def leave_to_ha(guest, *arguments):
    """Does not return for a guest under HA. Its command then only makes a request."""
    if resources().get(guest, {"state": "ignored"})["state"] != "ignored":
        os.execv("/usr/sbin/ha-manager", ["ha-manager", *arguments])


def run_migration(guest, target, flags):
    check_request(guest, target)
    is_running = guests.started_at(guest) is not None
    if is_running and guest.startswith("vm:") and "online" not in flags:
        raise OSError("can't migrate running VM without --online")
    leave_to_ha(guest, "migrate", guest, target)
    if is_running and guest.startswith("ct:") and "restart" not in flags:
        raise OSError("running container can only be migrated in restart mode")
    migrate(guest, target, "with-local-disks" in flags)


def main(arguments):
    match arguments:
        case [kind, "start", vmid]:
            guest = f"{kind}:{vmid}"
            require_quorum()
            leave_to_ha(guest, "set", guest, "--state", "started")
            with task("qmstart" if kind == "vm" else "vzstart", guest):
                require_unlocked(guest)
                start(guest)
        case [kind, "shutdown" | "stop" as verb, vmid, *options]:
            guest = f"{kind}:{vmid}"
            flags_of(kind, verb, options)
            leave_to_ha(guest, "set", guest, "--state", "stopped")
            with task(f"{'qm' if kind == 'vm' else 'vz'}{verb}", guest):
                require_unlocked(guest)
                if kind == "ct" and guests.started_at(guest) is None:
                    raise OSError(f"CT {vmid} not running")
                guests.stop(guest, "command")
        case [kind, "status", vmid]:
            config_text(f"{kind}:{vmid}")
            print(f"status: {'stopped' if guests.started_at(f'{kind}:{vmid}') is None else 'running'}")
        case [kind, "migrate", vmid, target, *options]:
            run_migration(f"{kind}:{vmid}", target, flags_of(kind, "migrate", options))
        case [kind, "unlock", vmid]:
            config_text(f"{kind}:{vmid}")
            if not unlock(f"{kind}:{vmid}") and kind == "ct":
                raise OSError("no lock found trying to remove any lock")
        case _:
            raise OSError(f"'{' '.join(arguments[1:])}' does not exist in this imitation")


run_command(main, sys.argv[1:])
