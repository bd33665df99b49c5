# shellcheck shell=sh
# What systemd needs in order to start a daemon again. These functions change nothing, and print one line for each obstacle: a word, and
# what is wrong (see start-needs.ts).

# Compares the command line of the next start with the running one. Any other option may be one that the daemon refuses, except for
# debugging and for the backlog, which qnetd-settings.sh adds. If a value spans lines, nothing is reported.
# Arguments: PID EXEC-START [ENVIRONMENT-FILE…]
changed_options() {
  running=$(tr '\0' ' ' 2>/dev/null <"/proc/$1/cmdline")
  # A wrapper has a command line of its own.
  case ${running%% *} in */corosync*) [ "${running%% *}" = "${2%% *}" ] || return 0 ;; *) return 0 ;; esac
  environment=/proc/$1/environ
  planned=$2
  shift 2
  tr '\0' '\n' 2>/dev/null <"$environment" | running=$running planned=$planned awk '
    function options(line,    words, count, at, kept) {
      count = split(line, words, /[ \t\r,]+/)
      for (at = 2; at <= count; at++) if (words[at] != "" && words[at] !~ /^(-S|-[df]+|listen_backlog=[0-9]+)$/) kept = kept " " words[at]
      return kept
    }
    { name = $0; sub(/^[ \t]+/, "", name); if (sub(/[ \t]*=.*/, "", name)) values[name] = substr($0, index($0, "=") + 1) }
    END {
      count = split(ENVIRON["planned"], words, " ")
      for (at = 1; at <= count; at++) {
        name = words[at]
        line = line (at > 1 ? " " : "") (gsub(/^[$][{]?|[}]$/, "", name) ? values[name] : name)
      }
      if (gsub(/["\047]/, "", line) % 2 || line ~ /[$\\]/ || options(line) == options(ENVIRON["running"])) exit
      print "options-changed its command line has been changed to: " line
    }' - "$@"
}

# Fails if systemd does not answer. Arguments: UNIT
unit_needs() (
  shown=$(timeout -s KILL 5 systemctl show -p MainPID,ExecStart,EnvironmentFiles "$1" 2>/dev/null) || exit 1
  pid=0 program='' command=''
  set --
  IFS='
'
  while read -r line; do
    value=${line#*=}
    case $line in
    MainPID=*) pid=$value ;;
    'ExecStart={ path=/'*) program=${value#*=} command=${value#*'argv[]='} ;;
    EnvironmentFiles=/*)
      # It may be a pattern.
      for file in ${value% (*}; do
        if [ -f "$file" ]; then
          set -- "$@" "$file"
        elif [ ! -e "$file" ] && [ "${value##*=}" = 'no)' ]; then
          echo "environment-missing its EnvironmentFile $file is missing"
        fi
      done
      ;;
    esac
  done <<SHOWN
$shown
SHOWN
  program=${program%% ; *}
  [ -n "$program" ] || exit 0
  if [ -x "$program" ]; then
    ldd "$program" 2>&1 | sed -n '/=> not found$\|: version .* not found (\|error while loading/{s/^[[:space:]]*/program-missing a library does not load: /p;q}'
  else
    echo "program-missing its program $program is missing or not executable"
  fi
  changed_options "$pid" "${command%% ; *}" "$@"
)
