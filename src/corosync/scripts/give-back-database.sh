# shellcheck shell=sh
# Undoes adopt-certificate.sh byte for byte, writing into the files that a running qdevice has open. Arguments: STAGE LIVE
kept=$1.kept
live=$2
[ -d "$kept" ] || exit 0
# A journal left by an interrupted certutil would be rolled back into the restored file.
rm -f "$live/cert9.db-journal" "$live/key4.db-journal"
for file in cert9.db key4.db; do
  if ! { dd if="$kept/$file" of="$live/$file" conv=notrunc,fsync status=none &&
    truncate -s "$(stat -c %s "$kept/$file")" "$live/$file" && cmp -s "$kept/$file" "$live/$file"; }; then
    refuse database_not_swapped "$live/$file cannot be written"
  fi
done
sync "$live"/*
rm -rf "$kept"
