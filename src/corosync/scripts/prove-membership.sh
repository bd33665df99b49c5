# shellcheck shell=sh
# Runs on several hosts at once, and shows which of them are at each other's ring addresses. Changes nothing.
# Arguments: NONCE INSTALLATION (see report.sh) SECONDS OWN-PORT OTHER-PORT…
#
# Each host sends empty UDP datagrams from its own port to the members of its running corosync, and prints the ports of the others that
# it hears. They go to corosync's port, because no other is sure to be open between nodes. Kronosnet drops an empty datagram before it
# decrypts or parses anything (udp_transport_rx_is_data), and a raw socket gets a copy without taking anything from corosync.
shift
ring=$(ring_members)

# shellcheck disable=SC2329 # called by section
exchange() {
  perl - "$ring" "$@" <<'PERL'
use strict;
use warnings;
use Socket qw(:DEFAULT IPPROTO_UDP AI_NUMERICHOST MSG_DONTWAIT getaddrinfo);

my ($ring, $seconds, $own_port, @other_ports) = @ARGV;
my %awaited = map { $_ => 1 } @other_ports;

# Listen before sending, so that a host that receives a datagram can rely on its reply being heard. A kernel may lack one of the two families.
my %listeners;
for my $family (AF_INET, AF_INET6) {
    socket(my $listener, $family, SOCK_RAW, IPPROTO_UDP) or next;
    $listeners{$family} = $listener;
}
%listeners or die "cannot open a raw socket: $!\n";

sub endpoint {
    my (undef, $found) = getaddrinfo(@_, { flags => AI_NUMERICHOST, socktype => SOCK_DGRAM });
    return $found // ();
}

# Firewalls between nodes often admit only ring addresses, so each link is used from this node's address on it.
my ($self) = $ring =~ /^self (\d+)$/m;
my @links = map { [split] } $ring =~ /^(\d+ \S+ \d+)$/mg;
my @routes;
for my $own (grep { $_->[0] eq ($self // '') } @links) {
    my ($from) = endpoint($own->[1], $own_port) or next;
    socket(my $sender, $from->{family}, SOCK_DGRAM, 0) or next;
    bind($sender, $from->{addr}) or next;
    push @routes, map { [$sender, $_->{addr}] } map { endpoint($_->[1], $_->[2]) } grep { $_->[2] == $own->[2] } @links;
}

sub call { send($_->[0], '', MSG_DONTWAIT, $_->[1]) for @routes }

sub hear {
    my ($family) = @_;
    defined recv($listeners{$family}, my $packet, 68, MSG_DONTWAIT) or return;
    # Only IPv4 delivers its own header too.
    my $start = $family == AF_INET ? 4 * (ord($packet) & 15) : 0;
    return if length $packet < $start + 8;
    my ($port, undef, $length) = unpack "x$start n3", $packet;
    print "$port\n" if $length == 8 && delete $awaited{$port};
}

my $all = '';
vec($all, fileno $_, 1) = 1 for values %listeners;
# Counts the time that select leaves, because perl-base has no clock finer than a second. Under a flood it never waits, hence $until.
my $until = time + $seconds + 2;
for (1 .. 5 * $seconds) {
    call();
    my $left = 0.2;
    while (%awaited && $left > 0 && time < $until) {
        (undef, $left) = select(my $ready = $all, undef, undef, $left);
        hear($_) for keys %listeners;
    }
    last unless %awaited;
}
# For those that began to listen after the last call. Twice, because a datagram may be lost.
call() for 1 .. 2;
PERL
}

# corosync takes some seconds to miss a member that was cut off, so only those count that are still there afterwards.
# shellcheck disable=SC2329 # called by section
lasting_members() { [ -z "$ring" ] || ring_members | grep -xF -- "$ring"; }

section heard exchange "$@"
section ring lasting_members
