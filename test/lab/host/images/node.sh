#!/bin/sh
# Stands in for node:26-bookworm-slim, with the user of that image. The test adds Node and npm.
set -eu
groupadd --gid 1000 node
useradd --uid 1000 --gid node --shell /bin/bash --create-home node
