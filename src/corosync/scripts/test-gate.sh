# shellcheck shell=sh disable=SC2154
# Runs a copy of the new gate, with the new signers and with what this node has stored. Only that copy changes.
# Payload: GATE, IDENTITY and SIGNERS, the files; REQUEST, a routine call of look-login.sh as the service sends it.
copy=/run/umpire/gate-test
trap 'rm -rf "$copy"' EXIT

# The input stays open, as over SSH, or the script would take the service for gone. Arguments: the command that starts a gate.
require_answer() {
  printf '%s' "$PAYLOAD_REQUEST" >"$copy/request"
  answer=$(
    exec 6<>"$copy/input"
    cat "$copy/request" >&6 &
    timeout 20 "$@" <&6 2>"$copy/errors"
  ) && printf '%s\n' "$answer" | grep -qx routine && return
  refuse gate_test_failed "the gate runs no script of the allow-list here: $(tail -n 1 "$copy/errors" | cut -c 1-200)"
}

write_copy() {
  rm -rf "$copy" && mkdir -m 700 "$copy" "$copy/state" && mkfifo "$copy/input" &&
    printf '%s\n' "$PAYLOAD_IDENTITY" >"$copy/identity" && printf '%s\n' "$PAYLOAD_SIGNERS" >"$copy/signers" &&
    printf '%s\n' "$PAYLOAD_GATE" |
    sed "s|^config=.*|config=$copy|; s|^state=.*|state=$copy/state|; s|^counts=.*|counts=$copy/counts|" >"$copy/gate" &&
    { [ ! -e /var/lib/umpire-gate/routine ] || cp /var/lib/umpire-gate/routine "$copy/state"; }
}

# Without it the gate would work, but log nothing.
command -v logger >/dev/null || refuse gate_test_failed 'logger is missing, so install the package bsdutils'
write_copy || refuse run_not_written "$copy cannot be written: is /run full?"
asked='SSH_ORIGINAL_COMMAND=env LC_ALL=C sh -s'
require_answer env "$asked" sh "$copy/gate"
