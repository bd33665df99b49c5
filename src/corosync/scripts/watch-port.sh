# shellcheck shell=sh disable=SC2154
# Who tries to connect to a port with a firewall, and whom that firewall admits. Changes nothing.
# Arguments: NONCE INSTALLATION PORT SECONDS DIALLED-PORT (see report.sh, firewall.sh). Packets are seen before they are redirected.
firewall_of "$2"

# Nothing is dropped unless the rules are loaded.
loaded() {
  nft list tables >/dev/null || return 1
  if nft list table inet "umpire_qnetd_$rules_port" >/dev/null 2>&1; then echo yes; else echo no; fi
}

# A packet socket (packet(7)) sees packets before nftables does, so the rules need not record what they drop. Only the headers of
# packets to the port are read. Prints a line for each connection attempt: ADDRESS SOURCE-PORT FIRST LAST, the last two in seconds.
attempts() {
  perl - "$@" <<'PERL'
use strict;
use warnings;
use Socket qw(:DEFAULT inet_ntop);

my ($port, $seconds) = @ARGV;
my ($AF_PACKET, $ETH_P_ALL, $SO_ATTACH_FILTER, $PACKET_HOST, $ARPHRD_LOOPBACK) = (17, 3, 26, 0, 772);
my ($TCP, $SYN, $ACK) = (6, 0x02, 0x10);
my ($most_addresses, $most_ports) = (500, 200);
my $lines_left = 3000;

# Classic BPF, so that the kernel discards other traffic.
my @filter = (
    [0x30, 0, 0, 0],        # the first byte
    [0x54, 0, 0, 0xf0],     # its IP version
    [0x15, 0, 2, 0x60],     # if that is 6:
    [0x28, 0, 0, 42],       #   the destination port
    [0x05, 0, 0, 2],        # otherwise:
    [0xb1, 0, 0, 0],        #   the length of the IPv4 header
    [0x48, 0, 0, 2],        #   the destination port
    [0x15, 0, 1, $port],    # if it is ours:
    [0x06, 0, 0, 80],       #   pass the headers
    [0x06, 0, 0, 0],
);
my $program = join '', map { pack 'SCCL', @$_ } @filter;
socket my $packets, $AF_PACKET, SOCK_DGRAM, unpack 'S', pack 'n', $ETH_P_ALL or die "no packet socket: $!\n";
setsockopt $packets, SOL_SOCKET, $SO_ATTACH_FILTER, pack 'S x![P] P', scalar @filter, $program or die "no filter: $!\n";

# The source address and the TCP header of a packet; nothing if it is not TCP.
sub opened {
    my ($protocol, $packet) = @_;
    return if length $packet < 40;
    if ($protocol == 0x0800) {
        my ($first, $fragment, $carried, $source) = unpack 'C x5 n x C x2 a4', $packet;
        return if $carried != $TCP || $fragment & 0x1fff;
        return inet_ntop(AF_INET, $source), substr $packet . "\0" x 20, 4 * ($first & 15);
    }
    my ($carried, $source) = unpack 'x6 C x a16', $packet;
    return $protocol == 0x86dd && $carried == $TCP ? (inet_ntop(AF_INET6, $source), substr $packet, 40) : ();
}

my ($open, $began, %seen) = ('', time);
vec($open, fileno $packets, 1) = 1;
while ((my $elapsed = abs time - $began) <= $seconds) {
    next if select(my $ready = $open, undef, undef, 0.2) < 1;
    my $link = recv $packets, my $packet, 80, 0 or next;
    my ($protocol, $hardware, $direction) = unpack 'x2 n x4 S C', $link;
    next if $direction != $PACKET_HOST || $hardware == $ARPHRD_LOOPBACK;
    my ($address, $header) = opened $protocol, $packet;
    next if length($header // '') < 14;
    my ($from, $to, $flags) = unpack 'n n x9 C', $header;
    next if $to != $port || ($flags & ($SYN | $ACK)) != $SYN;
    next unless $seen{$address} || keys %seen < $most_addresses;
    my $ports = $seen{$address} //= {};
    if ($ports->{$from}) { $ports->{$from}[1] = $elapsed }
    elsif (keys %$ports < $most_ports && $lines_left-- > 0) { $ports->{$from} = [$elapsed, $elapsed] }
}
for my $address (sort keys %seen) {
    print "$address $_ @{$seen{$address}{$_}}\n" for sort keys %{$seen{$address}};
}
PERL
}

section attempts attempts "$4" "$3"
section loaded loaded
section admitted firewall_admitted
