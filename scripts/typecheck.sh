#!/bin/sh
# Checks the types of everything, which the build does not. The dashboard is a project of its own, because it runs in a browser.
set -eu
cd "$(dirname "$0")/.."

# The path is spelled out because TypeScript 6, which the Nest command needs, also has a tsc.
tsc() { node node_modules/@typescript/native/bin/tsc "$@"; }
tsc --noEmit
tsc --project web
