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

# Version 1 showed all clusters to this machine without a token. It counts its requests, but does not say which had a token.
has_local_scraper() {
  ! has_setting UMPIRE_METRICS_ALLOW && "$node" --eval '
    fetch(process.argv[1], { signal: AbortSignal.timeout(30000) })
      .then((answer) => answer.text())
      .then((text) => process.exit(/route=.\/metrics/.test(text) ? 0 : 1), () => process.exit(1))' "$url/metrics"
}

# Arguments: the name, and optionally a pattern for a part of its value.
has_setting() { grep -aqiE "^[[:space:]]*(export[[:space:]]+)?$1[[:space:]]*=.*${2:-}" "$SETTINGS"; }

# Arguments: a path of the API, and a pattern for a line of its answer.
answers_with() { as_admin api GET "$1" 2>/dev/null | grep -Eq "$2"; }

print_steps_after_version_1() {
  if [ -n "${was_scraped:-}" ]; then
    echo 'Something reads /metrics. If it runs on this machine without a token, it now sees no clusters.'
    echo 'Give it a token with the scope "read". Or, unless a proxy runs on this machine:'
    echo '  sudo umpire set UMPIRE_METRICS_ALLOW=127.0.0.1/32,::1/128'
  fi
  if answers_with fleet/summary '"customers_share_key"'; then
    echo 'Some customers share an SSH key. Give each its own:'
    echo '  umpire keys separate'
  fi
  if has_setting UMPIRE_SMTP_URL 'office365\.com' && ! has_setting UMPIRE_SMTP_OAUTH_URL; then
    echo "Microsoft 365 takes no passwords for mail. Switch to OAuth: $url/manual/how-to/alerts#send-mail"
  fi
  if has_setting UMPIRE_OIDC_ISSUER; then
    echo 'Test single sign-on: the answers of your provider are now checked more strictly.'
  fi
  if answers_with webhooks '"format": "teams"'; then
    echo 'Let Umpire test each receiver for Teams every month:'
    echo '  umpire notify monthly-test NAME on'
  fi
  if answers_with tunnels '"id"'; then
    echo 'The sshd of a node behind a tunnel must refuse passwords. Check each such cluster:'
    echo '  umpire conformance NAME --now'
  fi
  if as_admin maintenance list --json 2>/dev/null | grep -q '"stopsCluster": false'; then
    echo 'If a whole cluster stops in one of these windows, announce it again with --whole-cluster:'
    echo '  umpire maintenance list'
  fi
}

print_what_is_left() {
  [ -z "${older:-}" ] || case $(version_of "$older") in 1.*) print_steps_after_version_1 ;; esac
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
