# shellcheck shell=sh disable=SC2154
# What these qnetd instances see of all their clusters. Changes nothing. Arguments: NONCE INSTALLATION INSTANCE…
# (see report.sh, qnetd-instance.sh).
#
# This runs every few seconds, even on an arbiter with fifty instances, and each new process costs milliseconds. So one process
# queries all sockets with the protocol of corosync-qnetd-tool (store_command and read_ipc_reply in corosync-qnetd-tool.c) and
# prints what the tool would print: `status.INSTANCE` and `clients.INSTANCE`. An empty `outdated.INSTANCE` follows if an upgrade has
# replaced the program since that instance was started, and `started.INSTANCE` is the second at which it made its socket.
# `clock` is the time in milliseconds, by which qnetd checks certificates. `failure.INSTANCE` is the error with which a start has failed.

# Customers see this line too, so it is only one of those that qnetd logs before it has clients (main in corosync-qnetd.c). After
# ten journals, or one that is slow, the other instances wait for a later reading.
journals_left=10
report_failure() {
  [ "$journals_left" -gt 0 ] || return 0
  journals_left=$((journals_left - 1))
  logged=$(timeout -s KILL 1 journalctl -q -b -o cat -n 10 -u "$qnetd_unit" 2>/dev/null) || journals_left=0
  logged=$(printf '%s\n' "$logged" |
    grep -E "^(NSS error|Can't (open NSS DB|acquire lock|create unix socket|initialize qnetd)|Another instance is running)" | tail -n 1)
  # qnetd logs nothing if systemd cannot run it.
  [ -n "$logged" ] || [ "$journals_left" = 0 ] || logged=$(unit_needs "$qnetd_unit" | sed -n '1s/^[a-z]*-missing //p')
  [ -z "$logged" ] || section "failure.$qnetd_key" echo "$logged"
}

section sshd sshd_stamp
[ ! -d /etc/umpire-redirect ] || section missingRules missing_rules
shift
for instance in "$@"; do
  qnetd_instance "$instance"
  [ -S "$qnetd_socket" ] || report_failure
  shift
  set -- "$@" "$instance" "$qnetd_socket"
done
# Two sockets each for up to 500 instances. Not POSIX, but every sh in Debian supports it.
# shellcheck disable=SC3045
ulimit -S -n 4096 2>/dev/null || :
perl - "$nonce" "$@" <<'PERL'
use strict;
use warnings;
use Socket;

# Timeouts in seconds: overall, and for silent instances once others have answered, so that those answers are not delayed.
my ($left, $silence) = (3, 1);
# The size limit of a list (MOST_OF_LIST).
my $most = 4 * 1024 * 1024;
my @questions = (['status', "status verbose \n"], ['clients', "list verbose \n"]);
my ($nonce, @instances) = @ARGV;
my ($open, $answered, @asked) = ('', 0);
$SIG{PIPE} = 'IGNORE';

while (my ($instance, $path) = splice @instances, 0, 2) {
    for (@questions) {
        my ($name, $question) = @$_;
        # Until it answers, treat it like a tool that was killed for hanging.
        my %one = (section => "$name.$instance", said => '', exit => 137, why => '');
        socket $one{qnetd}, PF_UNIX, SOCK_STREAM | Socket::SOCK_NONBLOCK, 0 or die "no socket: $!";
        if (connect $one{qnetd}, pack_sockaddr_un $path) {
            syswrite $one{qnetd}, $question;
            vec($open, fileno $one{qnetd}, 1) = 1;
        } elsif (!$!{EAGAIN}) {    # a frozen instance with a full backlog
            @one{'exit', 'why'} = (3, "corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): $!");
        }
        push @asked, \%one;
    }
    push @asked, { section => "outdated.$instance", said => '', exit => 0, why => '' } if is_outdated($asked[-1]{qnetd});
    push @asked, { section => "started.$instance", said => (stat _)[9], exit => 0, why => '' } if -S $path;
}

# A socket names the process that listens at its other end (unix(7)), and the kernel marks a program that is gone (proc(5)).
sub is_outdated {
    my $pid = unpack 'i', getsockopt($_[0], SOL_SOCKET, SO_PEERCRED) // '';
    return $pid && (readlink("/proc/$pid/exe") // '') =~ / \(deleted\)$/;
}

sub finish {
    my ($one) = @_;
    vec($open, fileno $one->{qnetd}, 1) = 0;
    $answered = 1;
    if (length $one->{said} > $most) { @$one{'exit', 'why', 'said'} = (1, 'more than is read of it', '') }
    elsif ($one->{said} =~ s/^OK\r?\n//) { $one->{exit} = 0 }
    else { @$one{'exit', 'why', 'said'} = (4, substr($one->{said}, 0, 300), '') }
}

while ($open =~ /[^\0]/) {
    my $patience = $answered && $silence < $left ? $silence : $left;
    my ($count, $unused) = select my $ready = $open, undef, undef, $patience;
    $left -= $patience - $unused;
    last if $count < 1;
    for my $one (grep { $_->{qnetd} && vec $ready, fileno $_->{qnetd}, 1 } @asked) {
        my $read = sysread $one->{qnetd}, $one->{said}, 65536, length $one->{said};
        finish($one) if !$read || length $one->{said} > $most;
    }
}

push @asked, { section => 'clock', said => sprintf('%010d000', time), exit => 0, why => '' };
for (@asked) {
    my ($section, $said, $exit, $why) = @$_{qw(section said exit why)};
    print "--$nonce out $section\n$said\n--$nonce err $section $exit\n$why\n--$nonce end $section\n";
}
PERL
