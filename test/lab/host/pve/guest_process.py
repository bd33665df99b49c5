"""The idle process of a running guest, with the signs that Proxmox VE itself looks for (vm_running_locally, list_active_containers)."""

import contextlib
import fcntl
import os
import signal
import socket
import subprocess
import time

# Links to `echo`, which takes any arguments, and waits for ever on a full pipe.
PROGRAMS = "/usr/lib/pve-lab-guests"
# The shell ends at once, so that the guest belongs to PID 1, and not to the unit that has started it.
DETACH = '(echo $BASHPID >"$1/cgroup.procs"; exec -a "/usr/bin/${2##*/}" "${@:2}") & echo $! >"$0"'


def places(guest):
    """Its pid file and its cgroup. Only the lab has a pid file for a container."""
    kind, vmid = guest.split(":")
    if kind == "vm":
        return f"/run/qemu-server/{vmid}.pid", f"/sys/fs/cgroup/qemu.slice/{vmid}.scope"
    return f"/run/lab-containers/{vmid}.pid", f"/sys/fs/cgroup/lxc/{vmid}"


def spawn(guest):
    kind, vmid = guest.split(":")
    pid_file, cgroup = places(guest)
    for directory in (os.path.dirname(pid_file), cgroup):
        os.makedirs(directory, exist_ok=True)
    reader, writer = os.pipe()
    with open(reader, "rb"), open(writer, "wb"), socket.socket(socket.AF_UNIX) as commands:
        os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, 4096)))
        if kind == "vm":
            line = [f"{PROGRAMS}/kvm", "-id", vmid, "-pidfile", pid_file, "-daemonize"]
        else:
            line = [f"{PROGRAMS}/lxc-start", "-F", "-n", vmid]
            commands.bind(f"\0/var/lib/lxc/{vmid}/command")
            commands.listen()
        subprocess.run(
            ["bash", "-c", DETACH, pid_file, cgroup, *line],
            stdin=subprocess.DEVNULL,
            stdout=writer,
            stderr=subprocess.DEVNULL,
            pass_fds=(reader, commands.fileno()),
            start_new_session=True,
            cwd="/",
            check=True,
        )


def end(guest):
    pid_file, cgroup = places(guest)
    with contextlib.suppress(FileNotFoundError, ProcessLookupError), open(pid_file, encoding="utf-8") as file:
        os.remove(pid_file)
        pid = int(file.read())
        os.kill(pid, signal.SIGKILL)
        while os.path.exists(f"/proc/{pid}"):
            time.sleep(0.01)
    with contextlib.suppress(FileNotFoundError):
        os.rmdir(cgroup)
