#!/bin/sh
# Succeeds if nothing that the project in this directory is built from was changed, added or removed since its last build.
[ -e dist/.built ] || exit 1
changed=$(find src scripts client web migrations docs README.md CHANGELOG.md package.json tsconfig*.json nest-cli.json rolldown.config.ts -newer dist/.built 2>/dev/null)
[ -z "$changed" ]
