"""Holds what `vzdump` holds during the backup of one guest, until SIGTERM. `startBackup` in test/lab/drain.ts runs it."""

import fcntl
import signal
import sys

from guest_locks import lock, unlock
from tasks import task
from tools import run_command


def main(arguments):
    [guest] = arguments
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    with task("vzdump", guest) as upid, open("/run/vzdump.lock", "a", encoding="utf-8") as held:
        fcntl.flock(held, fcntl.LOCK_EX)
        # It stays behind, as after `vzdump -stop`.
        with open("/run/vzdump.pid", "w", encoding="utf-8") as file:
            file.write(upid)
        lock(guest, "backup")
        signal.sigwait([signal.SIGTERM])
        unlock(guest)


run_command(main, sys.argv[1:])
