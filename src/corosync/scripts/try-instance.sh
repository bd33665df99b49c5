# shellcheck shell=sh disable=SC2154
# Runs a standby's copy of an instance for a test, for a minute or until park-instance.sh ends it. It needs test-unit.sh
# and unit-hardening.sh.
# Arguments: INSTANCE (see qnetd-instance.sh), its PORT, and the name of the stand-in CLUSTER.
#
# The address that nodes dial may lead to this host at any moment, and it cannot see one that a router translates. So this qnetd listens
# only on loopback, and a relay on its port passes on nobody but the stand-in cluster (invariant 32).
qnetd_instance "$1"
! systemctl -q is-active "$qnetd_unit" || refuse standby_in_use "$qnetd_unit runs on the standby"
remove_test_unit

# Arguments: PORT LOOPBACK-PORT CLUSTER. It goes into the background once it listens.
relay_program() {
  cat <<'PERL'
use strict;
use warnings;
use IO::Select;
use IO::Socket::IP;

my ($port, $inner_port, $cluster) = @ARGV;
my @listening = (LocalPort => $port, Listen => 64, ReuseAddr => 1);
my $listener = IO::Socket::IP->new(LocalHost => '::', V6Only => 0, @listening)
    || IO::Socket::IP->new(LocalHost => '0.0.0.0', @listening) or die "cannot listen on port $port: $@\n";
exit if fork // die "cannot fork: $!\n";
$SIG{PIPE} = 'IGNORE';

# A client begins with PREINIT: a header, a sequence number and the name of its cluster (msg.h, tlv.h of corosync-qdevice).
my $header = pack 'nNnn', 0, 12 + length $cluster, 0, 4;
my $name = pack 'nn/a*', 1, $cluster;
my $open = IO::Select->new($listener);
my (%greeting, %peer);

sub hang_up {
    my @sockets = ($_[0], $peer{ $_[0] } // ());
    for my $socket (@sockets) {
        delete $_->{$socket} for \%greeting, \%peer;
        $open->remove($socket);
        close $socket;
    }
}

sub greet {
    my ($client, $bytes) = @_;
    my $said = $greeting{$client} .= $bytes;
    return hang_up $client if index($header, substr $said, 0, length $header) != 0;
    return if length $said < length($header) + 4 + length $name;
    return hang_up $client if substr($said, length($header) + 4) ne $name;
    my $qnetd = IO::Socket::IP->new(PeerHost => '127.0.0.1', PeerPort => $inner_port, GetAddrInfoFlags => 0)
        or return hang_up $client;
    @peer{ $client, $qnetd } = ($qnetd, $client);
    $open->add($qnetd);
    syswrite $qnetd, $said;
}

while (1) {
    for my $socket ($open->can_read) {
        next unless defined fileno $socket;
        if ($socket == $listener) { $open->add($listener->accept // next) }
        elsif (!sysread $socket, my $bytes, 16384) { hang_up $socket }
        elsif ($peer{$socket}) { syswrite $peer{$socket}, $bytes }
        else { greet $socket, $bytes }
    }
}
PERL
}

# The instance's own unit, so that its user, limits and options are tested too. A command of another form is left out, and the start fails.
# The status socket has another name, so that nothing takes this process for the instance. Arguments: PORT LOOPBACK-PORT CLUSTER
test_unit_text() {
  systemctl cat "$qnetd_unit" | sed -E "
    s#^ExecStart=[^ ]*/corosync-qnetd [^;]*[^;\\\\]\$#& -l 127.0.0.1 -p $2 -S local_socket_file=$qnetd_run/test.sock#
    t
    /^ *ExecStart *= *[^ ]/d
    /^ExecCondition=.*umpire-guard/d"
  cat <<UNIT
[Unit]
Description=Test of $qnetd_unit
# A promotion in the middle of a test ends it.
Conflicts=$qnetd_unit
Before=$qnetd_unit
[Service]
ExecStartPost=/usr/bin/perl $test_relay $1 $2 $3
Restart=no
RuntimeMaxSec=60
UNIT
  # Debian's unit has hardly any restrictions, and the relay answers strangers.
  [ "$qnetd_key" != stock ] || hardening_text '' 'AF_UNIX AF_INET AF_INET6 AF_NETLINK'
}

free_port=$(perl -MIO::Socket::INET -e 'print IO::Socket::INET->new(LocalAddr => "127.0.0.1", Listen => 1)->sockport')
{ relay_program >"$test_relay" && test_unit_text "$2" "$free_port" "$3" >"$test_unit_file" && chmod 644 "$test_relay" "$test_unit_file"; } ||
  refuse unit_not_written "$test_unit_file cannot be written"
restart_unit "$test_unit"
