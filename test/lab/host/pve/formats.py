"""The formats of Proxmox VE's configuration files. A line that makes no sense is skipped, as there."""

import re


def sections(text):
    """By id: `type`, and the keys below the header. `map` can repeat, and is a list. A key without a value is a flag."""
    found, current = {}, {}
    for line in text.splitlines():
        if header := re.fullmatch(r"(?:([\w-]+):\s*)?([^\s#]\S*)\s*", line):
            current = found[header[2]] = {"type": header[1], "map": []}
        elif entry := re.fullmatch(r"\s+([^\s#]\S*)\s*(.*?)\s*", line):
            if entry[1] == "map":
                current.setdefault("map", []).append(properties(entry[2]))
            else:
                current[entry[1]] = entry[2] or "1"
    return found


def guest_config(text):
    """The current settings, without snapshots and pending changes."""
    current = re.split(r"^\[", text, maxsplit=1, flags=re.MULTILINE)[0]
    return dict(re.findall(r"^([a-z]\w*):[ \t]*(.+?)[ \t]*$", current, re.MULTILINE))


def properties(text, default_key=None):
    """`local:100/a.raw,size=1G`. The part without a name gets `default_key`."""
    return dict(part.split("=", 1) if "=" in part else (default_key, part) for part in text.split(","))


def items(text):
    return re.findall(r"[^,;\s]+", text)


def is_set(section, key):
    return section.get(key, "0") != "0"


def number(section, key, default):
    value = section.get(key, "")
    return int(value) if value.isdecimal() else default
