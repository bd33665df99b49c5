"""The target's part in a migration. The real source logs in there with SSH. This one leaves a request in /etc/pve."""

import contextlib
import json
import os
import socket
import time

from start import start
from storage import Storages
from tools import read, read_json, write

FOLDER = "priv/lab-migrations"
ANSWER_SECONDS = 20


def ask(target, guest, **request):
    """`volumes` has the content of those to copy, or None for a shared one. With `config`, the target also starts the guest."""
    path = f"{FOLDER}/{target}.{guest}"
    remove(f"{path}.answer")
    write(f"{path}.request", json.dumps(request))
    deadline = time.monotonic() + ANSWER_SECONDS
    try:
        while not (answer := read_json(f"{path}.answer")):
            if time.monotonic() > deadline:
                raise OSError("Can't connect to destination address using public key")
            time.sleep(0.2)
    finally:
        remove(f"{path}.request")
        remove(f"{path}.answer")
    if answer["error"]:
        raise OSError(f"[{target}] {answer['error']}")


def remove(path):
    with contextlib.suppress(FileNotFoundError):
        os.remove(f"/etc/pve/{path}")


def answer_requests():
    prefix = f"{socket.gethostname()}."
    for name in os.listdir(f"/etc/pve/{FOLDER}") if os.path.isdir(f"/etc/pve/{FOLDER}") else []:
        if name.startswith(prefix) and name.endswith(".request"):
            guest, error = name.removeprefix(prefix).removesuffix(".request"), None
            request = read_json(f"{FOLDER}/{name}")
            os.remove(f"/etc/pve/{FOLDER}/{name}")
            try:
                receive(guest, **request)
            except OSError as failure:
                error = str(failure)
            write(f"{FOLDER}/{prefix}{guest}.answer", json.dumps({"error": error}))


def receive(guest, volumes, config=None):
    storages = Storages(read("storage.cfg"), read_json(".members"))
    for volume, content in volumes.items():
        if obstacle := storages.obstacle(volume.partition(":")[0]):
            raise OSError(obstacle)
        if content is not None:
            os.makedirs(os.path.dirname(storages.path(volume)), exist_ok=True)
            with open(storages.path(volume), "w", encoding="utf-8") as file:
                file.write(content)
    if config is not None:
        start(guest, config)
