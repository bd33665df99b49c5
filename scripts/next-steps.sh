# shellcheck shell=sh disable=SC2154
# The last lines of install.sh, which name the next command. Empty lines set them apart from what apt prints afterwards.

# Argument: "arbiters" or "clusters". Fails too if Umpire cannot be asked, for example without an admin token in its settings.
has_no() { names=$(as_admin "$1" --quiet 2>/dev/null) && [ -z "$names" ]; }

# Umpire itself says so only after its next check of each cluster, which can be hours away.
has_new_support_files() {
  [ -n "${older:-}" ] || return 1
  for file in umpire-alone.sh umpire-supervisor.sh device-wait.sh describe-wait.sh last-members.sh boot-wait.sh; do
    cmp -s "$older/dist/src/corosync/scripts/$file" "$release/dist/src/corosync/scripts/$file" || return 0
  done
  return 1
}

has_outdated_gates() { as_admin restrict --json 2>/dev/null | grep -Eq '^ *"gate",?$'; }

print_what_is_left() {
  mention_signature
  if has_outdated_gates; then
    echo 'This version has a new gate for the restricted nodes. It needs an access window, so run this where your SSH key is:'
    echo '  umpire restrict --update'
  fi
  if has_new_support_files; then
    echo 'This version has new support files for the nodes. Install them when it suits you; no device is restarted:'
    echo '  umpire campaign reconcile --all --reason "support files"'
  fi
  [ -z "${older:-}" ] || echo "Read what else an upgrade needs: $url/manual/changelog"
  echo 'Next, see whether anything needs attention:'
  echo '  umpire status'
}

print_next_steps() {
  printf 'To sign in to the dashboard, run: umpire open\n\n'
  if has_no arbiters; then
    echo 'Next, make this server the arbiter, the host that casts the extra votes. NAME is its DNS name.'
    echo 'Skip this if it is to be the second server of another Umpire.'
    echo '  sudo umpire install --arbiter NAME --tunnel-address NAME'
  elif has_no clusters; then
    echo 'Next, give a cluster its vote. For one behind a router, use "umpire invite" instead.'
    echo '  umpire onboard --customer NAME root@NODE'
  else
    print_what_is_left
  fi
  echo
}
