#!/bin/sh
# Runs the umpire command in Umpire's container, or in the service "api" of compose.yaml.
set -eu

container=$(docker ps --quiet --filter 'name=^umpire$' --filter 'name=^umpire-api-1$' | head -n 1)
if [ -z "$container" ]; then
  echo 'The container "umpire" is not running. "docker logs umpire" says why; with Compose, "docker compose logs api".' >&2
  exit 3
fi
if [ -t 0 ] && [ -t 1 ]; then flags=-it; else flags=-i; fi
# The container cannot see who is typing, or how they have reached this server.
exec docker exec "$flags" --env "USER=${SUDO_USER:-$(id -un)}" --env "SSH_CONNECTION=${SSH_CONNECTION:-}" "$container" umpire "$@"
