# shellcheck shell=sh
# Runs before the scripts that change a node's live NSS database.

# Keeps a copy as STAGE.kept, for the undo, which has to restore every byte (give-back-database.sh). The copy is created atomically.
# Arguments: STAGE LIVE
keep_database() {
  if [ ! -d "$1.kept" ]; then
    rm -rf "$1.kept.new"
    if ! { mkdir -m 0700 "$1.kept.new" && cp -p "$2/cert9.db" "$2/key4.db" "$1.kept.new/" &&
      sync "$1.kept.new"/* && mv -T "$1.kept.new" "$1.kept"; }; then
      rm -rf "$1.kept.new"
      refuse database_not_copied "$2 cannot be backed up"
    fi
  fi
  count_anew "$2"
}

# qdevice keeps the files open and caches them until their change counter differs (SQLite file format, 1.3.7: four bytes at offset
# 24). An undo restores the old counter, so the next change would reach the same numbers with different certificates. Each change
# therefore starts from its own number. Arguments: LIVE
count_anew() {
  for file in cert9.db key4.db; do
    dd if=/dev/urandom of="$1/$file" bs=4 seek=6 count=1 conv=notrunc status=none ||
      refuse database_not_swapped "$1/$file cannot be written"
  done
}
