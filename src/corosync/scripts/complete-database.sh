# shellcheck shell=sh
# Completes the NSS database that request-key.sh began, and has NSS itself verify it. The next part of the script installs it.
# Arguments: STAGE LIVE NICKNAME COMMON-NAME USAGE CA-TRUST GROUP SHA256 CA-NICKNAME
# GROUP: who may read it besides root; `-` is the group of its parent directory.
# Payload: the CA certificate and the host's certificate, PEM.
stage=$1
live=$2
nickname=$3
name=$4
usage=$5
trust=$6
group=$7
sha256=$8
ca=$9
# An earlier run reached the swap, which comes after all checks.
[ -L "$live" ] && [ "$(readlink "$live")" = "${stage##*/}" ] && exit 0
[ -d "$stage" ] || refuse stage_missing "$stage no longer exists"
printf '%s\n' "$PAYLOAD_CA" >"$stage/ca.pem"
printf '%s\n' "$PAYLOAD_CERTIFICATE" >"$stage/own.pem"
# One certutil batch, because each process would reopen the database and test its ciphers again. It stops at the first failing line.
# An existing certificate is recognised by issuer and serial and not added twice.
# `certutil -V` only validates a client or server certificate under a CA trusted for both; afterwards the trust is reduced to the
# minimum. The final list shows "u" only for a certificate whose private key is present.
cat >"$stage/batch" <<BATCH
-A -n "$ca" -t CT,, -a -i $stage/ca.pem
-A -n "$nickname" -t u,u,u -a -i $stage/own.pem
-V -u $usage -n "$nickname"
-L -n "$nickname" -r -o $stage/own.der
-M -n "$ca" -t $trust
-L
BATCH
said=$(certutil -B -i "$stage/batch" -d "sql:$stage" -f "$stage/pwdfile.txt" 2>&1)
status=$?
printf '%s\n' "$said" >&2
case $said in
  *'certificate is valid'*) [ "$status" -eq 0 ] || refuse certificate_not_installed 'certutil did not finish' ;;
  *'certificate is invalid'*) refuse certificate_not_valid 'certutil -V does not accept the certificate' ;;
  *) refuse certificate_not_installed 'certutil refused the CA or the certificate' ;;
esac
case $said in *"$nickname "*u,u,u*) ;; *) refuse certificate_not_valid 'the private key of the certificate is missing' ;; esac
# Compare with the exact bytes issued. This covers the common name, which `certutil -V` does not check.
[ "$(sha256sum <"$stage/own.der")" = "$sha256  -" ] || refuse certificate_not_valid "a certificate other than the one for $name has this nickname"
rm -f "$stage/request.der" "$stage/ca.pem" "$stage/own.pem" "$stage/own.der" "$stage/batch"
if [ "$group" = root ]; then
  chmod 0770 "$stage" && chmod 0660 "$stage"/*
else
  [ "$group" != - ] || group=$(stat -L -c %g "$(dirname "$live")")
  chown -R "root:$group" "$stage" && chmod 0750 "$stage" && chmod 0640 "$stage"/*
fi
sync "$stage"/*
