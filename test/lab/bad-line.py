"""Carries the IP packets between pairs of hosts across the lab's switch, late, and loses some of them.

It does what netem does, which many kernels lack. A packet socket sees a frame before the bridge does, so it works while the switch
drops these packets. Arguments: the delay in seconds, the share that is lost, and PORT=ADDRESS,PORT=ADDRESS for each pair.
Both figures apply to each direction. Prints one line when it is ready, and ends with its standard input.
"""

import collections
import contextlib
import random
import select
import socket
import sys
import time

ETH_P_ALL, SOL_PACKET, PACKET_VNET_HDR = 3, 263, 15
# A veth leaves checksums unfinished. This header says so, and must go out again with the frame.
VNET_HEADER = 10
TYPE, SOURCE, DESTINATION = (slice(VNET_HEADER + a, VNET_HEADER + b) for a, b in ((12, 14), (26, 30), (30, 34)))
IPV4 = b"\x08\x00"


def open_port(name):
    port = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)
    port.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)
    port.bind((name, ETH_P_ALL))
    return port


def receive(port):
    """The IP frame that has arrived at this port, or None."""
    with contextlib.suppress(OSError):  # the port was cut
        frame, (_, _, kind, *_) = port.recvfrom(1 << 17)
        if kind != socket.PACKET_OUTGOING and frame[TYPE] == IPV4:
            return frame
    return None


def parse_end(text):
    name, address = text.split("=")
    return socket.inet_aton(address), name


def main(delay, loss, lines):
    names = dict(end for line in lines for end in line)
    ports = {address: open_port(name) for address, name in names.items()}
    pairs = {pair for (one, _), (other, _) in lines for pair in ((one, other), (other, one))}
    under_way = collections.deque()
    print("ready", flush=True)
    while True:
        patience = max(0, under_way[0][0] - time.monotonic()) if under_way else None
        readable, _, _ = select.select([sys.stdin, *ports.values()], [], [], patience)
        if sys.stdin in readable:
            return
        for frame in filter(None, map(receive, readable)):
            if (frame[SOURCE], frame[DESTINATION]) in pairs and random.random() >= loss:
                under_way.append((time.monotonic() + delay, frame))
        while under_way and under_way[0][0] <= time.monotonic():
            _, frame = under_way.popleft()
            with contextlib.suppress(OSError):  # the port was cut
                ports[frame[DESTINATION]].send(frame)


main(float(sys.argv[1]), float(sys.argv[2]), [[*map(parse_end, line.split(","))] for line in sys.argv[3:]])
