#!/bin/sh
# Gives a lab host with Debian 13 a container engine: Docker's own client and Compose, which talk to podman.
# It runs in the machine's network, with the machine's resolver. Usage: engine.sh <user who may use it> <file of apt sources>
set -eu

# The lab's own repository cannot be reached from this network.
apt() { DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dir::Etc::SourceList="$sources" "$@"; }
user=$1 sources=$2
apt update --error-on=any -o Acquire::Languages=none
apt install -y --no-install-recommends aardvark-dns buildah crun docker-cli docker-compose netavark podman

# An overlay cannot be written on top of the host's own, and this directory also outlives a power cut.
cat >/etc/containers/storage.conf <<'CONF'
[storage]
driver = "overlay"
graphroot = "/run/umpire-lab/containers"
runroot = "/run/containers/storage"
CONF
# A lab host has no cgroup controllers, and may not raise the machine's limits.
cat >/etc/containers/containers.conf <<'CONF'
[containers]
pids_limit = 0
default_ulimits = ["nofile=8192:8192", "nproc=4096:4096"]
[network]
firewall_driver = "nftables"
CONF

install -d /etc/systemd/system/podman.socket.d
printf '[Socket]\nListenStream=\nListenStream=/run/docker.sock\nSocketGroup=%s\n' "$user" >/etc/systemd/system/podman.socket.d/docker.conf
systemctl daemon-reload
systemctl enable podman.socket podman-restart.service
systemctl restart podman.socket
