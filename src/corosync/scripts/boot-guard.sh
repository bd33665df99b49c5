# shellcheck shell=sh disable=SC2154
# Functions that keep a lost arbiter from voting when it boots again after another host has taken its address or its name. Nodes could
# otherwise reach either of them. They need qnetd-instance.sh, qnetd-settings.sh and duplicate-address.sh.
guard_home=/etc/umpire-guard
guard_drop_in=/etc/systemd/system/corosync-qnetd.service.d/umpire-guard.conf

# Exits with 75 only if another host has answered: any other failure must not keep qnetd from starting. Its arguments are one of:
#   PORT                             before a qnetd starts
#   PORT ADDRESS NETWORK FORMER…     before a take-over, which also tries the addresses that the old host had
#   network ADDRESS                  prints whether this network answers for addresses that no other host has, as some clouds do
# No qnetd has the PORT 0, so that only asks whether another host has the address of this one.
guard_program() {
  cat <<'PERL'
# Before the modules are loaded, because hundreds of qnetds may start at once.
BEGIN { exit if @ARGV == 1 && -e '/run/umpire/unrivalled' }
use strict;
use IO::Select;
use IO::Socket::IP;
use List::Util qw(any uniq);
use Socket qw(:DEFAULT :addrinfo inet_pton);

sub text_of { open my $file, '<', $_[0] or return ''; scalar <$file> }
sub mac_in { pack 'H*', text_of($_[0]) =~ s/[:\s]//gr }

# An ARP probe (RFC 5227). With IPv6, the kernel does the same by itself.
sub has_twin {
    my ($ip, $index, $interface) = @_;
    my $bytes = $ip =~ /:/ ? return : inet_aton $ip;
    my %own = map { mac_in($_) => 1 } glob '/sys/class/net/*/address';
    socket my $link, 17, SOCK_DGRAM, unpack 'S', pack 'n', 0x806 or return;
    my $probe = pack 'nnCCna6x10a4', 1, 0x800, 6, 4, 1, mac_in("/sys/class/net/$interface/address"), $bytes;
    for (1 .. 3) {
        send $link, $probe, 0, pack 'SniSCCa8', 17, 0x806, $index, 0, 0, 6, "\xff" x 6;
        select undef, undef, undef, 0.15;
        while (recv $link, my $frame, 64, MSG_DONTWAIT) {
            my ($operation, $mac, $sender) = unpack 'x6na6a4', $frame;
            return 1 if $operation == 2 && $sender eq $bytes && !$own{$mac};
        }
    }
    return;
}

# Our own qnetd is not running, so whichever answers a PREINIT is another one.
sub is_served {
    my $qnetd = IO::Socket::IP->new(PeerHost => $_[0], PeerPort => $_[1], Timeout => 1) or return;
    syswrite $qnetd, pack 'nNnnNnna5', 0, 17, 0, 4, 1, 1, 5, 'guard';
    IO::Select->new($qnetd)->can_read(1) && sysread($qnetd, my $type, 2) or return;
    return $type eq "\0\1";
}

sub addresses_of {
    my (undef, @found) = getaddrinfo $_[0], '', { socktype => SOCK_STREAM };
    return map { (getnameinfo $_->{addr}, NI_NUMERICHOST)[1] } @found;
}

# What the nodes are told, whatever /etc/hosts says here. The name server of systemd-resolved would answer from that file too.
sub addresses_in_dns {
    open my $settings, '<', '/etc/resolv.conf' or return;
    my $has_resolved = grep { /^nameserver\s+127\.0\.0\.53\b/ } <$settings>;
    my @lookup = $has_resolved ? qw(resolvectl query --legend=no --synthesize=no) : qw(getent -s dns ahosts);
    local $ENV{RES_OPTIONS} = 'timeout:2 attempts:1';
    open my $answer, '-|', 'timeout', 5, @lookup, '--', $_[0] or return;
    return uniq grep { inet_pton(/:/ ? AF_INET6 : AF_INET, $_) } map { split } <$answer>;
}

my ($port, $address, $network, @former) = @ARGV;
my $ask = '/etc/umpire-guard/standby/ask';
exit 75 if !$address && -e $ask && system('sh', $ask) >> 8 == 75;
($address, $network) = split ' ', text_of '/etc/umpire-guard/address' if !$address;
my %place = map { /^(\d+): (\S+)\s+inet6? ([^\/ ]+)/ ? ($3 => [$3, $1, $2]) : () } `ip -o addr show scope global`;
my $is_name = $address !~ /^[\d.]+$|:/;
my @found = addresses_of $address;
my @in_dns = $is_name && @found ? addresses_in_dns $address : ();
my @own = grep { $place{$_} } uniq @found, @in_dns;
# Nodes may dial any address of a host that has its name on loopback. And a name may lead here only after the network was examined.
@own = keys %place if !@own && ($port eq 'network' || any { /^127\./ } @found);
my $has_twin = $network ne 'answers' && any { has_twin @{ $place{$_} } } @own;
if ($port eq 'network') { print $has_twin ? 'answers' : 'silent'; exit }
my @elsewhere = uniq map { (any { $place{$_} } @$_) ? () : @$_ } \@found, \@in_dns;
exit unless $has_twin || any { is_served $_, $port } uniq $is_name ? @elsewhere : (), grep { !$place{$_} } @former;
print "umpire: qnetd is not started, because another host answers for $address. If none does: touch /run/umpire/unrivalled\n";
exit 75;
PERL
}

guard_is_current() { guard_program | cmp -s - "$guard_home/check"; }

# Arguments: as for put_guard
put_guard_files() {
  mkdir -p "$guard_home"
  # An earlier program may have examined the network at fewer addresses than this one tries.
  if ! guard_is_current || ! grep -qsF -x -e "$1 silent" -e "$1 answers" "$guard_home/address"; then
    # The other host would pass for a network that answers, and the guard would never notice it again.
    if has_duplicate_address && [ "$guarded_address" = "$1" ]; then return 0; fi
    echo "$1 $(guard_program | perl - network "$1")" | put_file "$guard_home/address"
  fi
  guard_program | put_file "$guard_home/check"
}

# Arguments: the address that nodes have for this arbiter. Jobs of earlier releases give none.
put_guard() {
  [ -n "$1" ] || return 0
  put_guard_files "$1"
  if [ "$qnetd_unit" = corosync-qnetd.service ] && [ ! -e "$guard_drop_in" ]; then
    mkdir -p "${guard_drop_in%/*}"
    printf '[Service]\n%s\n' "$(guard_condition 5403)" | put_file "$guard_drop_in"
    systemctl daemon-reload
  fi
}

# Removes what no other instance needs.
drop_guard() {
  if [ "$qnetd_unit" = corosync-qnetd.service ] && [ -e "$guard_drop_in" ]; then
    rm -f "$guard_drop_in"
    rmdir "${guard_drop_in%/*}" 2>/dev/null
    systemctl daemon-reload
  fi
  [ -e "$guard_drop_in" ] || [ -e "$qnetd_template" ] || rm -rf "$guard_home"
}
