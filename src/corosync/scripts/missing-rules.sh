# shellcheck shell=sh
# A function that prints the unit of each firewall and redirect of which nft has fewer rules than its file.
missing_rules() {
  loaded=$(nft -t list ruleset inet) || return
  # shellcheck disable=SC2046 # one word a file
  printf '%s\n' "$loaded" | awk '
    $1 == "table" { table = $3 }
    !/tcp dport/ { next }
    FILENAME == "-" { missing[table]--; next }
    { missing[table]++; file[table] = FILENAME }
    END { for (table in file) if (missing[table] > 0) print file[table] }
  ' - $(ls /etc/umpire-firewall/*.nft /etc/umpire-redirect/*.nft 2>/dev/null) | sed -E 's|.*/([^/]+)/([0-9]+)\.nft$|\1@\2.service|'
}
