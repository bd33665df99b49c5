# shellcheck shell=sh
# Tests whether qnetd accepts this node's certificate. Changes nothing and leaves nothing behind.
# Arguments: DATABASE HOST PORT CLUSTER-NAME. Prints `accepted`, or `closed` or `failed` with the error message.
#
# NSS's tstclnt handles TLS and this database, but not the two plaintext messages that qnetd expects first (PREINIT, STARTTLS;
# msg.h, tlv.h of corosync-qdevice). So perl, which every Debian has, sends these and then relays bytes. One ECHO_REQUEST is sent
# over TLS: qnetd checks the certificate and name, and only then answers that INIT is missing (error 11). INIT, which would register
# the client, is never sent.
[ "${UMPIRE_GATE:-}" != routine ] || require_own_arbiter "$2" "$3"
command -v tstclnt >/dev/null || { printf 'failed\ntstclnt is not installed\n'; exit 0; }
exec perl - "$@" <<'PERL'
use strict;
use warnings;
# IO::Socket takes longer to load than the whole test takes.
use Fcntl qw(F_SETFL);
use Socket;

my ($database, $host, $port, $name) = @ARGV;
# SERVER_ERROR, its length, and among its options the error code INIT_REQUIRED.
my $ACCEPTED = qr/\x00\x05\x00\x00\x00.{1,20}\x00\x06\x00\x02\x00\x0b/s;
my $child = 0;

sub tell_and_leave {
    my ($verdict, $words) = @_;
    kill 'TERM', $child if $child;
    print "$verdict\n", $words eq '' ? '' : "$words\n";
    exit 0;
}
$SIG{ALRM} = sub { tell_and_leave('failed', 'no answer within 10 seconds') };
$SIG{PIPE} = 'IGNORE';
alarm 10;

# A name may have several addresses, and one that works is enough.
sub dial {
    my ($error, @targets) = Socket::getaddrinfo($host, $port, { socktype => SOCK_STREAM });
    for my $target (@targets) {
        my ($socket, $waiting) = (undef, '');
        socket($socket, $target->{family}, SOCK_STREAM | Socket::SOCK_NONBLOCK, 0)
            && (connect($socket, $target->{addr}) || $!{EINPROGRESS}) or $error = "$!", next;
        vec($waiting, fileno $socket, 1) = 1;
        select(undef, $waiting, undef, 5) > 0 or $error = 'Connection timed out', next;
        $! = unpack 'i', getsockopt $socket, SOL_SOCKET, SO_ERROR;
        return $socket if !$! && fcntl $socket, F_SETFL, 0;
        $error = "$!";
    }
    tell_and_leave('failed', "no connection to $host:$port: $error");
}

my $qnetd = dial();
syswrite $qnetd, pack('nN', 0, 12 + length $name) . pack('nnN', 0, 4, 1) . pack('nn', 1, length $name) . $name;
my $reply = '';
until (length $reply >= 6 && length $reply >= 6 + unpack 'x2N', $reply) {
    sysread($qnetd, $reply, 4096, length $reply) or tell_and_leave('failed', 'qnetd did not answer PREINIT');
}
tell_and_leave('failed', 'qnetd did not answer PREINIT as it should') unless 1 == unpack 'n', $reply;
syswrite $qnetd, pack 'nNnnN', 2, 8, 0, 4, 2;

my $door;
socket($door, PF_INET, SOCK_STREAM, 0) && bind($door, pack_sockaddr_in 0, INADDR_LOOPBACK) && listen($door, 1)
    or tell_and_leave('failed', "no socket: $!");
my ($door_port) = unpack_sockaddr_in getsockname $door;
pipe my $their_in, my $to_client or die;
pipe my $from_client, my $their_out or die;
$child = fork;
if (!$child) {
    open STDIN, '<&', $their_in;
    open STDOUT, '>&', $their_out;
    open STDERR, '>&', $their_out;
    close $_ for $qnetd, $to_client, $from_client;
    # The name that is asked for is the one in qnetd's own certificate.
    exec 'tstclnt', '-h', '127.0.0.1', '-p', $door_port, '-a', 'Qnetd Server', '-d', "sql:$database",
        '-n', 'Cluster Cert', '-w', '';
}
close $_ for $their_in, $their_out;
accept my $client, $door or tell_and_leave('failed', 'tstclnt did not connect');
syswrite $to_client, pack 'nNnnN', 8, 8, 0, 4, 3;

my $said = '';
my %peer = ($qnetd => $client, $client => $qnetd);
my @sources = ($qnetd, $client, $from_client);
my $open = '';
vec($open, fileno $_, 1) = 1 for @sources;
while (select(my $ready = $open, undef, undef, undef) > 0) {
    for my $from (grep { vec $ready, fileno $_, 1 } @sources) {
        my $count = sysread $from, my $bytes, 16384;
        if (!$count) {
            # The output of the client comes last.
            tell_and_leave('closed', $said =~ s/[^ -~\n]//gr) if $from == $from_client;
            vec($open, fileno $from, 1) = 0;
            shutdown $peer{$from}, 1;
            close $to_client if $from == $qnetd;
        } elsif ($from == $from_client) {
            $said .= $bytes;
            tell_and_leave('accepted', '') if $said =~ $ACCEPTED;
        } else {
            syswrite $peer{$from}, $bytes;
        }
    }
}
PERL
