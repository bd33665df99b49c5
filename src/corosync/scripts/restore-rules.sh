# shellcheck shell=sh
# Loads the firewalls and redirects again that something else has removed, such as `nft flush ruleset`. Those whose units were stopped
# stay away. An arbiter runs this by itself, see rules-timer.sh.
for unit in $(missing_rules); do
  systemctl -q is-active "$unit" || continue
  echo "The rules of $unit were removed. Loading them again."
  # Without this mode, the reload would cancel a stop that has just been requested.
  systemctl reload --job-mode=fail "$unit"
done
