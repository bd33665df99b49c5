"""The hardware that a node pretends to have. `setHardware` in test/lab/guests.ts changes it."""

import json

PATH = "/etc/lab-hardware.json"
USUAL = {"processors": 8, "memoryMiB": 32768, "pciDevices": []}


def hardware():
    try:
        with open(PATH, encoding="utf-8") as file:
            return {**USUAL, **json.load(file)}
    except FileNotFoundError:
        return USUAL
