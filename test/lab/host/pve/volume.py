"""Only the lab has this program. It writes its input to each volume that is named, on this node."""

import os
import sys

from storage import Storages
from tools import read

storages, content = Storages(read("storage.cfg"), {}), sys.stdin.read()
for path in map(storages.path, sys.argv[1:]):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "w", encoding="utf-8") as file:
        file.write(content)
