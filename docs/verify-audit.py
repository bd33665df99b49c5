#!/usr/bin/env python3
"""Verifies an export of Umpire's audit log (GET /v1/audit/export) with none of the service's code.

    python3 verify-audit.py EXPORT.ndjson VKEY [CHECKPOINT-FILE ...]

Needs Python 3.8 and the command `openssl` (3.0) for Ed25519. The format: formats.md. Exit codes: 0 good, 1 tampered, 2 not checked.
"""
import base64, hashlib, json, re, subprocess, sys, tempfile

EVENT = re.compile(r'\{"event":(\{.*,"seq":(0|[1-9]\d{0,14})\}),"leafHash":"([A-Za-z0-9+/]{43}=)"\}', re.ASCII)
HIDDEN = re.compile(r'\{"hash":"([A-Za-z0-9+/]{43}=)","leaves":(0|[1-9]\d{0,14}),"seq":(0|[1-9]\d{0,14})\}', re.ASCII)
CHECKPOINT = re.compile(r'\{"checkpoint":("(?:[^"\\]|\\.)*")(?:,"kept":(0|[1-9]\d{0,14}),"last":true)?\}', re.ASCII)


class Bad(Exception):
    pass


def sha256(data):
    return hashlib.sha256(data).digest()


def unbase64(text):
    data = base64.b64decode(text, validate=True)
    if base64.b64encode(data).decode() != text:
        raise ValueError("not canonical base64")
    return data


def read_vkey(text):
    name, key_id, encoded = text.strip().split("+", 2)
    key = unbase64(encoded)
    if len(key) != 33 or key[0] != 1 or sha256(name.encode() + b"\n" + key)[:4].hex() != key_id:
        raise ValueError("not a verifier key")
    return name, key_id, key[1:]


def openssl_verifies(key, message, signature):
    with tempfile.TemporaryDirectory() as folder:
        def put(name, data):
            with open(f"{folder}/{name}", "wb") as file:
                file.write(data)
            return f"{folder}/{name}"
        der = put("key", bytes.fromhex("302a300506032b6570032100") + key)
        command = ["openssl", "pkeyutl", "-verify", "-pubin", "-keyform", "DER", "-inkey", der, "-rawin"]
        command += ["-in", put("message", message), "-sigfile", put("signature", signature)]
        return subprocess.run(command, capture_output=True).returncode == 0


def read_checkpoint(note, vkey):
    """The size and the root hash of a checkpoint that is signed by the key."""
    name, key_id, key = vkey
    body, blank, signatures = note.rpartition("\n\n")
    lines = body.split("\n")
    if not blank or not signatures.endswith("\n") or len(lines) != 3 or lines[0] != name:
        raise Bad("the checkpoint is none of this log")
    for line in signatures[:-1].split("\n"):
        match = re.fullmatch("\u2014 (\\S+) (\\S+)", line)
        if not match:
            raise Bad("the checkpoint has a line that is no signature")
        data = unbase64(match[2])
        if match[1] == name and data[:4].hex() == key_id:
            if len(data) == 68 and openssl_verifies(key, (body + "\n").encode(), data[4:]):
                return int(lines[1]), unbase64(lines[2])
            break
    raise Bad("the checkpoint is not signed by the key of this log")


class Tree:
    """The Merkle tree of RFC 6962, of which only the complete subtrees are kept."""

    def __init__(self):
        self.size, self.parts = 0, []

    def add(self, digest, leaves=1):
        if leaves & (leaves - 1) or leaves == 0 or self.size % leaves:
            raise Bad("there is no such subtree")
        self.size += leaves
        while self.parts and self.parts[-1][0] == leaves:
            digest = sha256(b"\x01" + self.parts.pop()[1] + digest)
            leaves *= 2
        self.parts.append((leaves, digest))

    def root(self):
        digest = self.parts[-1][1] if self.parts else sha256(b"")
        for _, left in reversed(self.parts[:-1]):
            digest = sha256(b"\x01" + left + digest)
        return digest


def verify(lines, vkey, known):
    """The lines as bytes with their ends. Raises Bad; the entries from `proven` on are in doubt then."""
    tree, proven, shown, kept, over, number = Tree(), 0, 0, 0, False, 0
    try:
        for number, line in enumerate(lines, 1):
            if over or not line.endswith(b"\n"):
                raise Bad("the line is not one of an export")
            line = line[:-1].decode()
            event, hidden, checkpoint = EVENT.fullmatch(line), HIDDEN.fullmatch(line), CHECKPOINT.fullmatch(line)
            if event or hidden:
                if int(event[2] if event else hidden[3]) != tree.size:
                    raise Bad(f"entry {tree.size} should stand here")
            if event:
                json.loads(event[1])
                leaf = sha256(b"\x00" + event[1].encode())
                if base64.b64encode(leaf).decode() != event[3]:
                    raise Bad(f"entry {tree.size} is not what its hash was made of")
                tree.add(leaf)
                shown += 1
            elif hidden:
                tree.add(unbase64(hidden[1]), int(hidden[2]))
            elif checkpoint:
                note = json.loads(checkpoint[1])
                if json.dumps(note, ensure_ascii=False) != checkpoint[1]:
                    raise Bad("the line is not one of an export")
                if checkpoint[2] is not None and int(checkpoint[2]) != kept:
                    raise Bad("a checkpoint is missing, or one too many is there")
                if read_checkpoint(note, vkey) != (tree.size, tree.root()):
                    raise Bad(f"entries {proven} to {tree.size - 1} are not those of the checkpoint")
                proven, kept, over = tree.size, kept + 1, checkpoint[2] is not None
            else:
                raise Bad("the line is not one of an export")
            if known.pop(tree.size, tree.root()) != tree.root():
                raise Bad(f"entries {proven} to {tree.size - 1} are not those of a checkpoint that you gave")
        number += 1
        if not over or any(size > tree.size for size in known):
            raise Bad(f"entry {tree.size} and what follows is missing")
    except (Bad, ValueError) as bad:
        raise Bad(f"line {number}: {bad}")
    return tree.size, shown, kept


def main():
    try:
        path, key, *files = sys.argv[1:]
        vkey, known = read_vkey(key), {}
        for file in files:
            size, root = read_checkpoint(open(file, encoding="utf-8", newline="").read(), vkey)
            if known.setdefault(size, root) != root:
                raise Bad(f"two of the given checkpoints cover {size} entries but differ, so there are two versions of the log")
        with open(path, "rb") as export:
            size, shown, kept = verify(export, vkey, known)
    except (OSError, ValueError) as trouble:
        print(f"not checked: {trouble}\n{__doc__}", file=sys.stderr)
        return 2
    except Bad as bad:
        print(f"TAMPERED: {bad}")
        return 1
    print(f"good: {size} entries, {shown} of them shown, {kept} checkpoints")
    if not files:
        print("NOT PROVEN without a checkpoint that was kept elsewhere: that nobody has rewritten the whole log, or cut off its end")
    if known:
        print("not compared, within entries that this export hides:", *known, file=sys.stderr)
    return 2 if known else 0


if __name__ == "__main__":
    sys.exit(main())
