#!/usr/bin/env python3
"""Verifies Umpire's archive for an auditor, or an export of its audit log, with none of the service's code.

    python3 verify-audit.py UNPACKED-ARCHIVE [KEY [CHECKPOINT-FILE ...]]
    python3 verify-audit.py EXPORT.ndjson KEY [CHECKPOINT-FILE ...]

KEY is the log's key, or a file with it. Needs only Python 3.8. Exit codes: 0 good, 1 tampered, 2 not checked.
"""
import sys

if not sys.flags.isolated:
    del sys.path[0]  # Or a file that was added to the archive could take the place of a module.
import base64, hashlib, json, os, pathlib, re

LISTED = re.compile(r"([0-9a-f]{64})  ([\w./-]+)", re.ASCII)
OF_FILE_MANAGERS = {".DS_Store", "Thumbs.db", "desktop.ini"}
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
    if text.count("+") < 2:
        raise ValueError("the key is neither a file nor a verifier key (NAME+ID+KEY)")
    name, key_id, encoded = text.strip().split("+", 2)
    key = unbase64(encoded)
    if len(key) != 33 or key[0] != 1 or sha256(name.encode() + b"\n" + key)[:4].hex() != key_id:
        raise ValueError("not a verifier key")
    return name, key_id, key[1:]


# Ed25519 (RFC 8032), which Python does not have. A point is (X, Y, Z, T), with x = X/Z, y = Y/Z and xy = T/Z.
P = 2**255 - 19
ORDER = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, -1, P) % P


def integer(data):
    return int.from_bytes(data, "little")


def point_of(data):
    is_odd, y = divmod(integer(data), 2**255)
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    x = pow(square, (P + 3) // 8, P)
    if x * x % P != square:
        x = x * pow(2, (P - 1) // 4, P) % P
    if y >= P or x == 0 or x * x % P != square:
        raise ValueError("not an Ed25519 key")
    x = x if x % 2 == is_odd else P - x
    return x, y, 1, x * y % P


def plus(one, other):
    (x1, y1, z1, t1), (x2, y2, z2, t2) = one, other
    a, b, c, d = (y1 - x1) * (y2 - x2) % P, (y1 + x1) * (y2 + x2) % P, 2 * D * t1 * t2 % P, 2 * z1 * z2 % P
    return (b - a) * (d - c) % P, (d + c) * (b + a) % P, (d - c) * (d + c) % P, (b - a) * (b + a) % P


BASE = point_of((4 * pow(5, -1, P) % P).to_bytes(32, "little"))


def is_signed(key, message, signature):
    """The signature is R and s. It is good if R = s * BASE - k * key."""
    s, k = integer(signature[32:]), integer(hashlib.sha512(signature[:32] + key + message).digest()) % ORDER
    if len(signature) != 64 or s >= ORDER:
        return False
    x, y, z, t = point_of(key)
    minus_key, total = (-x, y, z, -t), (0, 1, 1, 0)
    steps = {(1, 0): BASE, (0, 1): minus_key, (1, 1): plus(BASE, minus_key)}
    for bit in reversed(range(ORDER.bit_length())):
        total = plus(total, total)
        step = steps.get((s >> bit & 1, k >> bit & 1))
        total = plus(total, step) if step else total
    x, y = (part * pow(total[2], -1, P) % P for part in total[:2])
    return y + x % 2 * 2**255 == integer(signature[:32])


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
            if is_signed(key, (body + "\n").encode(), data[4:]):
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
            if over:
                raise Bad("there are more lines after the last checkpoint")
            if not line.endswith(b"\n"):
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


def verify_files(folder, vkey):
    """Compares the files of an archive with its signed list. Returns how many it has."""
    found = {path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_symlink() or not path.is_dir()}
    listing = read_from(folder, "SHA256SUMS")
    if not is_signed(vkey[2], listing, read_from(folder, "SHA256SUMS.sig")):
        raise Bad("SHA256SUMS is not signed by the key")
    lines = [LISTED.fullmatch(line) for line in listing.decode("latin-1").splitlines()]
    if not lines or not all(lines):
        raise Bad("SHA256SUMS is not a list of files")
    for digest, name in (line.groups() for line in lines):
        if sha256(read_from(folder, name)).hex() != digest:
            raise Bad(f"{name} was changed")
    for name in sorted(found - {line[2] for line in lines} - {"SHA256SUMS", "SHA256SUMS.sig"}):
        if os.path.basename(name) not in OF_FILE_MANAGERS:
            raise Bad(f"{ascii(name)[1:-1]} was added")
    return len(lines)


def read_from(folder, name):
    if not (folder / name).is_file():
        raise Bad(f"{name} is missing")
    return (folder / name).read_bytes()


def text_in(path, field):
    """The text of a file, or its field if it is JSON from the API or the dashboard."""
    text = pathlib.Path(path).read_bytes().decode()
    if not text.startswith("{"):
        return text
    document = json.loads(text)
    for part in (document, document.get("key")):
        if isinstance(part, dict) and isinstance(part.get(field), str):
            return part[field]
    raise ValueError(f"{path} has no {field}")


def main():
    try:
        path, *given = sys.argv[1:]
        path, files, known = pathlib.Path(path), given[1:], {}
        is_archive = path.is_dir()
        if is_archive and not any((path / name).exists() for name in ("SHA256SUMS", "audit.ndjson")):
            raise ValueError(f"{path} is not the folder of an archive")
        if given:
            key = text_in(given[0], "vkey") if os.path.isfile(given[0]) else given[0]
        elif is_archive:
            key = read_from(path, "key.txt").decode()
        else:
            raise ValueError("an export needs the key")
        vkey = read_vkey(key)
        count = verify_files(path, vkey) if is_archive else 0
        for file in files + [path / "checkpoint.txt"] * is_archive:
            note = text_in(file, "text")
            if "\n\n\u2014 " not in note:
                raise ValueError(f"{file} is not a checkpoint")
            size, root = read_checkpoint(note, vkey)
            if known.setdefault(size, root) != root:
                raise Bad(f"two of the given checkpoints cover {size} entries but differ, so there are two versions of the log")
        with open(path / "audit.ndjson" if is_archive else path, "rb") as export:
            size, shown, kept = verify(export, vkey, known)
    except (OSError, ValueError) as trouble:
        print(f"not checked: {trouble}\n{__doc__}", file=sys.stderr)
        return 2
    except Bad as bad:
        print(f"TAMPERED: {bad}")
        return 1
    if is_archive:
        print(f"good: {count} files, none changed, removed or added")
    print(f"good: {size} entries, {shown} of them shown, {kept} checkpoints")
    if not given:
        print(f"NOT PROVEN until you have compared it with the key that the provider gave you: that this is its key\n{key.strip()}")
    if not files:
        print("NOT PROVEN without a checkpoint that was kept elsewhere: that nobody has rewritten the whole log, or cut off its end")
    if known:
        print("not compared, within entries that this export hides:", *known, file=sys.stderr)
    return 2 if known else 0


if __name__ == "__main__":
    sys.exit(main())
