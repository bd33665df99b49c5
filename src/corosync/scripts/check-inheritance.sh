# shellcheck shell=sh disable=SC2154
# Runs after complete-database.sh: checks that the new database has everything the live one has, so that no revocation or CA still
# in use is lost. The exceptions are the host's own certificate and the trust of its CA, which were replaced, and expired distrusted
# certificates, which are refused anyway.
entries() {
  certutil -L -d "sql:$1" -f "$stage/pwdfile.txt" |
    awk -v own="$nickname" -v ca="$ca" 'NF > 1 { trust = $NF; sub(/ +[^ ]+ *$/, ""); if ($0 != own) print ($0 == ca ? $0 : $0 " " trust) }' |
    grep -vwFf "$stage/ended" | sort
  crlutil -L -d "sql:$1" 2>/dev/null | sort
}

# The nicknames of distrusted certificates that expired at least a day ago. certutil lists all certificates of a subject together,
# so the nickname is derived from the serial, which is printed on separate lines.
ended() {
  certutil -L -d "sql:$1" | sed -n 's/^\(umpire-revoked-[0-9a-f]*\) .*/-L -n \1/p' | certutil -B -i /dev/stdin -d "sql:$1" |
    awk -v yesterday="$(date -u -d yesterday +%Y%m%d)" '
      /^ *Serial Number:/ { serial = ""; inside = 1; next }
      /^ *Signature Algorithm:/ { inside = 0 }
      inside { gsub(/[ :]/, ""); serial = serial $0 }
      /^ *Not After *:/ {
        month = (index("JanFebMarAprMayJunJulAugSepOctNovDec", $5) + 2) / 3
        if (sprintf("%d%02d%02d", $8, month, $6) < yesterday) print "umpire-revoked-" serial
      }' | sort -u
}

ended "$live" >"$stage/ended"
entries "$live" >"$stage/was" && entries "$stage" >"$stage/is"
lost=$(comm -23 "$stage/was" "$stage/is" | head -n 3)
rm -f "$stage/was" "$stage/is"
[ -z "$lost" ] || refuse database_not_copied "the new database lacks what the live one has: $(echo "$lost" | tr '\n' ';')"

# Otherwise they would pile up forever. Any that are not deleted within a few seconds are deleted from the next copy.
while read -r nickname; do
  read -r now _ </proc/uptime
  [ $((${now%%.*} - up)) -lt 20 ] || break
  certutil -D -n "$nickname" -d "sql:$stage" -f "$stage/pwdfile.txt" 2>/dev/null
done <"$stage/ended"
rm -f "$stage/ended"
sync "$stage"/*
