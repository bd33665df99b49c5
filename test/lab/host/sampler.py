"""Records this node's quorum about every 50 ms.

Argument: the file to append to. If FILE.interval exists, it has another interval, in ms. One line per sample, fields separated by spaces:
epoch in ms, monotonic time in ms, quorate (1 or 0), expected votes, total votes, quorum, votes cast by the device, flags of votequorum.h;
or both times and the word "down" where corosync does not answer.
"""

import os
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from votequorum import Corosync, CorosyncDown  # noqa: E402

INTERVAL_SECONDS = 0.05


def look(corosync, previous):
    """One sample of corosync: the fields after the time."""
    try:
        quorate, own = corosync.quorate(), corosync.own()
        votes = f"{own.highest_expected} {own.total_votes} {own.quorum} {own.device_votes()} {own.flags}"
        # A new membership may have begun between the two questions. While corosync forms it, it tells the new votes but holds back
        # its verdict (exec/ipc_glue.c), so the first answer would belong to the old one.
        if quorate and previous != f"1 {votes}":
            quorate = corosync.quorate()
    except CorosyncDown:
        return "down"
    return f"{int(quorate)} {votes}"


def interval_of(target):
    """In seconds."""
    try:
        with open(f"{target}.interval", encoding="ascii") as setting:
            return int(setting.read()) / 1000
    except FileNotFoundError:
        return INTERVAL_SECONDS


def main(target):
    corosync, interval = Corosync(), interval_of(target)
    due, fields = time.monotonic(), None
    with open(target, "ab", buffering=0) as samples:
        # A power cut may have truncated the previous sampler's last line. End it here, so that it is recognised as incomplete.
        if samples.tell() > 0:
            samples.write(b"\n")
        while True:
            fields = look(corosync, fields)
            epoch, steady = time.time_ns() // 1_000_000, time.monotonic_ns() // 1_000_000
            samples.write(f"{epoch} {steady} {fields}\n".encode("ascii"))
            # Samples missed while corosync blocked are not made up for: the gap must be visible.
            due = max(due + interval, time.monotonic())
            time.sleep(due - time.monotonic() if due > time.monotonic() else 0)


main(sys.argv[1])
