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

is_from_version_1() { [ -n "${older:-}" ] && version_of "$older" | grep -q '^1\.'; }

# Arguments: the name, and optionally a pattern for a part of its value.
has_setting() { grep -aqiE "^[[:space:]]*(export[[:space:]]+)?$1[[:space:]]*=.*${2:-}" "$SETTINGS"; }

# A step that could not be checked must not look as if it did not apply. Argument: what the step is about.
cannot_check() { unchecked="${unchecked:+$unchecked, }$1" && return 1; }

# Arguments: what the step is about, a JavaScript condition on "answer", and the arguments of "umpire api GET".
needs_step() {
  subject=$1 condition=$2
  shift 2
  answer=$(as_admin api GET "$@" 2>/dev/null) || cannot_check "$subject" || return
  printf '%s\n' "$answer" | "$node" --eval "const answer = JSON.parse(fs.readFileSync(0)); process.exit(($condition) ? 0 : 1)"
}

# Version 1 showed all clusters to this machine without a token. It counts its requests, but does not say which had a token.
has_local_scraper() {
  if ! is_from_version_1 || has_setting UMPIRE_METRICS_ALLOW; then return 1; fi
  metrics=$("$node" --eval '
    fetch(process.argv[1], { signal: AbortSignal.timeout(30000) })
      .then(async (answer) => answer.ok ? console.log(await answer.text()) : process.exit(1))' "$url/metrics" 2>/dev/null) ||
    cannot_check Prometheus || return
  printf '%s\n' "$metrics" | grep -q 'route="/metrics'
}

# All steps are printed in the order of the changelog. It has these under "Before you upgrade".
print_missed_steps() {
  if [ -n "${was_scraped:-}" ]; then
    echo 'Something reads /metrics. If it runs on this machine without a token, it now sees no clusters.'
    echo 'Give it a token with the scope "read". Or, unless a proxy runs on this machine:'
    echo '  sudo umpire set UMPIRE_METRICS_ALLOW=127.0.0.1/32,::1/128'
  fi
  if needs_step 'the heartbeat' 'answer.notReady.some((one) => one.subject === "receivers")' fleet/status; then
    echo 'No receiver would get an alarm, so /readyz and the heartbeat fail. Add one, or repair one of these:'
    echo '  umpire notify list'
  fi
  if has_setting UMPIRE_SMTP_URL 'office365\.com' && ! has_setting UMPIRE_SMTP_OAUTH_URL; then
    echo "Microsoft 365 takes no passwords for mail. Switch to OAuth: $url/manual/how-to/alerts#send-mail"
  fi
}

# Until they are signed, nodes are watched with the scripts that were signed before.
print_steps_for_restricted_nodes() {
  if needs_step 'the signature for restricted nodes' answer.signatureNeeded restrictions; then
    echo 'This version has another allow-list, so the restricted nodes need one signature. Until then they are watched, but not renewed.'
    echo 'Install this version of the command on the machine that has your SSH key, and run there:'
    echo '  umpire restrict --sign'
  fi
  if needs_step 'the gates of restricted nodes' 'answer.clusters.some((one) => one.outdated.includes("gate"))' restrictions; then
    echo 'This version has a new gate for the restricted nodes. It needs an access window, so run this where your SSH key is:'
    echo '  umpire restrict --update'
  fi
}

print_steps_after_version_1() {
  if has_setting UMPIRE_OIDC_ISSUER; then
    echo 'Test single sign-on: the answers of your provider are now checked more strictly.'
  fi
  if needs_step 'planned maintenance' 'answer.items.some((one) => !one.stopsCluster && !one.arbiterId)' \
    maintenance-windows state=planned --all; then
    echo 'If a whole cluster stops in one of these windows, cancel it, and announce it again with --whole-cluster:'
    echo '  umpire maintenance list'
  fi
  if needs_step 'shared SSH keys' 'answer.sharedKeys !== null' fleet/summary; then
    echo 'Some customers share an SSH key. Give each its own:'
    echo '  umpire keys separate'
  fi
  if needs_step 'old fleet files' 'answer.items.length > 0' webhooks; then
    echo 'Fleet files from version 1 contain the URLs of your receivers. If others could read one, replace those URLs. For a new file:'
    echo '  umpire export'
  fi
  if needs_step tunnels 'answer.items.length > 0' tunnels; then
    echo 'The sshd of a node behind a tunnel must refuse passwords. Check each such cluster:'
    echo '  umpire conformance NAME --now'
  fi
  # Umpire does not record which version has made an invitation.
  if needs_step invitations 'answer.items.length > 0' invitations state=open; then
    echo 'Invitation commands from version 1.1 or earlier no longer work. If an open one is that old, invite its customer again:'
    echo '  umpire invitations'
  fi
  if needs_step Teams 'answer.items.some((one) => one.format === "teams" && !one.monthlyTest)' webhooks --all; then
    echo 'Microsoft may switch off an idle workflow, so let Umpire test each receiver for Teams every month:'
    echo '  umpire notify monthly-test NAME on'
  fi
}

print_what_is_left() {
  if is_from_version_1; then print_missed_steps; fi
  print_steps_for_restricted_nodes
  if is_from_version_1; then print_steps_after_version_1; fi
  if has_new_support_files; then
    echo 'This version has new support files for the nodes. Install them when it suits you; no device is restarted:'
    echo '  umpire campaign reconcile --all --reason "support files"'
  fi
  if [ -n "${unchecked:-}" ]; then
    echo "Umpire could not be asked, so the installer could not check these: $unchecked."
    echo "See whether their steps apply to you, and what else an upgrade needs: $url/manual/changelog"
  elif [ -n "${older:-}" ]; then
    echo "Read what else an upgrade needs: $url/manual/changelog"
  fi
}

print_next_steps() {
  printf 'To sign in to the dashboard, run: umpire open\n\n'
  print_what_is_left
  if has_no arbiters; then
    echo 'Next, make this server the arbiter, the host that casts the extra votes. NAME is its DNS name.'
    echo 'Skip this if it is to be the second server of another Umpire.'
    echo '  sudo umpire install --arbiter NAME --tunnel-address NAME'
  elif has_no clusters; then
    echo 'Next, give a cluster its vote. For one behind a router, use "umpire invite" instead.'
    echo '  umpire onboard --customer NAME root@NODE'
  else
    echo 'Next, see whether anything needs attention:'
    echo '  umpire status'
  fi
  echo
}
