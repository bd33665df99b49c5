"""Starts a guest on this node, or raises OSError where qemu-server and pve-container would fail. Memory is not checked, as there."""

import glob
import os
import re
import socket

import guests
from formats import guest_config, is_set, number, properties, sections
from guest_locks import config_text
from hardware import hardware
from storage import Storages
from tools import read, read_json

NODE = socket.gethostname()
DRIVE = re.compile(r"(ide|sata|scsi|virtio|efidisk|tpmstate|mp)\d+|rootfs")


def start(guest, config=None):
    """The target of a migration is given `config`, because the file is still on the source."""
    if config is None:
        config = guest_config(config_text(guest))
    if is_set(config, "template"):
        raise OSError("you can't start a guest if it's a template")
    if guests.started_at(guest) is not None:
        raise OSError(f"{guest} already running")
    data = read_drives(config)
    if guest.startswith("vm:"):
        require_processors(config)
        require_devices(config)
    for path in (properties(value, "path")["path"] for key, value in config.items() if key.rstrip("0123456789") == "dev"):
        if not os.path.exists(path):
            raise OSError(f"Device {path} does not exist")
    guests.run(guest, data)


def drives_of(config):
    """Each volume, with the properties of its drive."""
    for drive in (properties(value, "file") for key, value in sorted(config.items()) if DRIVE.fullmatch(key)):
        volume = drive.get("file") or drive["volume"]
        if volume not in ("none", "cdrom"):
            yield volume, drive


def read_drives(config):
    storages, data = Storages(read("storage.cfg"), read_json(".members")), b""
    for volume, drive in drives_of(config):
        if not volume.startswith("/") and (obstacle := storages.obstacle(volume.partition(":")[0])):
            raise OSError(obstacle)
        path = storages.path(volume)
        if not os.path.exists(path):
            raise OSError(f"volume '{volume}' does not exist")
        if drive.get("media") != "cdrom" and os.path.isfile(path):
            with open(path, "rb") as file:
                data += file.read()
    return data


def require_processors(config):
    if config.get("kvm") != "0" and not os.path.exists("/dev/kvm"):
        raise OSError("KVM virtualisation configured, but not available")
    allowed = hardware()["processors"]
    if number(config, "sockets", 1) * number(config, "cores", 1) > allowed:
        raise OSError(f"MAX {allowed} vcpus allowed per VM on this node")


def require_devices(config):
    for key, value in config.items():
        kind, device = key.rstrip("0123456789"), properties(value, "host")
        if kind == "hostpci":
            require_pci(mapped("pci", device["mapping"])["path"] if "mapping" in device else device["host"])
        # Nothing looks for a USB device that is given by its id or port.
        elif kind == "usb" and "mapping" in device:
            require_usb(mapped("usb", device["mapping"])["id"])
        elif kind == "virtiofs":
            path = mapped("directory", device.get("dirid") or device["host"])["path"]
            if not os.path.isdir(path):
                raise OSError(f"Path {path} does not exist")


def require_pci(addresses):
    """Whatever device has the address is taken. The domain and the function may be left out."""
    for address in addresses.split(";"):
        if not any(address in present for present in hardware()["pciDevices"]):
            raise OSError(f"no PCI device found for '{address}'")


def require_usb(wanted):
    def id_in(folder):
        with open(f"{folder}idVendor", encoding="utf-8") as vendor, open(f"{folder}idProduct", encoding="utf-8") as product:
            return f"{vendor.read().strip()}:{product.read().strip()}"

    if wanted not in (id_in(path.removesuffix("idVendor")) for path in glob.glob("/sys/bus/usb/devices/*/idVendor")):
        raise OSError(f"USB Mapping invalid (hardware probably changed): usb device '{wanted}' not found")


def mapped(kind, name):
    for entry in sections(read(f"mapping/{kind}.cfg")).get(name, {}).get("map", []):
        if entry.get("node") == NODE:
            return entry
    raise OSError(f"{kind} mapping not found for '{name}'")
