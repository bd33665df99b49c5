import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { initMessage } from '../fixtures/tools/plain-client.ts';
import type { LabHost } from '../lab/host.ts';
import type { Door } from './qnetd-verdicts.ts';
import type { Authority } from './leaked-authority.ts';

/** A node disconnects if it does not trust qnetd's certificate. The intruder accepts any (`-o`), so that qnetd decides. */
const TRY = readFileSync(new URL('../../src/corosync/scripts/try-certificate.sh', import.meta.url), 'utf8').replace(
  "exec 'tstclnt', ",
  "exec 'tstclnt', '-o', ",
);
const OWN = '/etc/corosync/qdevice/net/nssdb';
const HOME = '/root/intruder';
/** The number of concurrent connections that send garbage: more than one qnetd may hold (LimitNOFILE=). */
const FLOOD = 6_000;

/** PREINIT under a name and INIT right after it, without TLS; stays until qnetd has answered. */
const PLAIN = `
use IO::Socket::IP;
my ($host, $port, $name, $init) = @ARGV;
my $qnetd = IO::Socket::IP->new(PeerHost => $host, PeerPort => $port, Timeout => 5) or die "no connection: $@";
syswrite $qnetd, pack('nN', 0, 12 + length $name) . pack('nnN', 0, 4, 1) . pack('nn', 1, length $name) . $name;
sysread $qnetd, my $reply, 4096;
syswrite $qnetd, pack('H*', $init);
alarm 5;
sysread $qnetd, my $answer, 4096;
`;

const INIT = initMessage(1).toString('hex');

/** Opens many connections, sends garbage on each, and holds them for a while. */
const FLOODING = `
use IO::Socket::IP;
my ($host, $port, $count) = @ARGV;
my @held;
my $end = time + 8;
$SIG{PIPE} = 'IGNORE';
for my $n (1 .. $count) {
  last if time > $end;
  my $one = IO::Socket::IP->new(PeerHost => $host, PeerPort => $port, Timeout => 2) or next;
  syswrite $one, join '', map { chr int rand 256 } 1 .. 200;
  push @held, $one;
}
sleep 2;
print scalar @held;
`;

export interface Forgery {
  readonly by: Authority;
  readonly subject: string;
  readonly hasEnded?: boolean;
}

/** A node of one customer, controlled by an attacker who wants another customer's vote. */
export class Intruder {
  readonly #node: LabHost;

  private constructor(node: LabHost) {
    this.#node = node;
  }

  static async on(node: LabHost): Promise<Intruder> {
    await node.run(`mkdir -p ${HOME}`);
    return new Intruder(node);
  }

  /** Shows qnetd the certificate in this database, under this name. @returns how qnetd judged it, one of `JUDGED` */
  tryWith(database: string, door: Door, name: string): Promise<string> {
    const words = ['sh', '-c', TRY, 'try', database, door.address, String(door.port), name];
    return door.judges(() => this.#node.run(words));
  }

  tryOwn(door: Door, name: string): Promise<string> {
    return this.tryWith(OWN, door, name);
  }

  /** Tries to join under this name without TLS. @returns how qnetd judged it */
  tryPlain(door: Door, name: string): Promise<string> {
    return door.judges(() => this.#node.run(['perl', '-e', PLAIN, door.address, String(door.port), name, INIT]));
  }

  /** Shows qnetd a certificate that was never issued, signed by this CA for this subject. @returns how qnetd judged it */
  async tryForged({ by, subject, hasEnded = false }: Forgery, door: Door, name: string): Promise<string> {
    const database = `${HOME}/forged`;
    const nss = `-d sql:${database} -f ${database}/pwdfile.txt`;
    const life = hasEnded ? '-w -3 -v 2' : '-v 1';
    await this.#node.run(`rm -rf ${database} && mkdir ${database} && : >${database}/pwdfile.txt && certutil -N ${nss}`);
    await this.#node.writeFile(`${HOME}/ca.pem`, `${by.certificate}\n${by.privateKey}`);
    await this.#node.run(
      `openssl pkcs12 -export -in ${HOME}/ca.pem -name CA -passout pass: -out ${HOME}/ca.p12 &&
       pk12util -i ${HOME}/ca.p12 -W '' -d sql:${database} -k ${database}/pwdfile.txt &&
       head -c 64 /dev/urandom >${HOME}/noise &&
       certutil -S -n 'Cluster Cert' -s 'CN=${subject}' -c CA -t ,, -k ec -q nistp256 -m ${randomInt(2 ** 31)} -z ${HOME}/noise ${life} ${nss}`,
    );
    return this.tryWith(database, door, name);
  }

  /** Copies another node's key and certificate. @returns the database that holds them here */
  async steal(node: LabHost): Promise<string> {
    const database = `${HOME}/stolen`;
    const { stdout } = await node.run(`tar -C ${OWN}/ -ch . | base64 -w0`);
    await this.#node.run(`rm -rf ${database} && mkdir ${database}`);
    await this.#node.writeFile(`${HOME}/stolen.tar`, Buffer.from(stdout, 'base64'));
    await this.#node.run(`tar -C ${database} -xf ${HOME}/stolen.tar && rm ${HOME}/stolen.tar`);
    return database;
  }

  /** @returns how many connections were held at once */
  async flood(address: string, port: number): Promise<number> {
    const { stdout } = await this.#node.run([
      'sh',
      '-c',
      'ulimit -n 65536 2>/dev/null; exec perl -e "$0" "$@"',
      FLOODING,
      address,
      String(port),
      String(FLOOD),
    ]);
    return Number(stdout);
  }
}
