#!/bin/sh
# Stands in for node:26-bookworm-slim, with the user of that image and the library that it installs for Node. The test adds Node and npm.
set -eu
apt-get install -q -y --no-install-recommends libatomic1
groupadd --gid 1000 node
useradd --uid 1000 --gid node --shell /bin/bash --create-home node
