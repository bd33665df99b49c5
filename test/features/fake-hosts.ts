import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import type { Clock } from '../../src/kernel/time.ts';
import type { HostAddress } from '../../src/kernel/names.ts';
import { SUPPORT_DIGEST } from '../../src/corosync/node-support.ts';
import { within } from '../../src/platform/ssh/deadline.ts';
import type { Payload, Script } from '../../src/platform/ssh/script.ts';
import { SshFailure } from '../../src/platform/ssh/ssh-failure.ts';
import type {
  ConnectOptions,
  FinishedCommand,
  ScriptOptions,
  SshConnection,
  SshTarget,
} from '../../src/platform/ssh/ssh.ts';
import { report } from '../unit/corosync/facts/frames.ts';
import { ACCESS_SCRIPTS, FakeAccess, type FakeLogin } from './fake-access.ts';
import { ARBITER_SCRIPTS } from './fake-arbiter.ts';
import { ARBITER_ADDRESS, DONE, FakeCluster, linkOf, refusing, sha256, told, type FakeNode } from './fake-cluster.ts';
import { BEFORE_REFUSAL, handOverFiles } from './fake-device.ts';
import { FakeGate, type GateSettings } from './fake-gate.ts';
import { NODE_SCRIPTS } from './fake-node.ts';

export { refusing };

/** One script that was run on one host. */
export interface Call {
  readonly address: string;
  readonly script: string;
  readonly args: readonly string[];
  readonly payload: Payload;
}

/** Intercepts a script: a returned result replaces it, otherwise it runs. */
export type Interference = (call: Call) => Promise<ToolOutput | void> | ToolOutput | void;

const LOOKS = [
  'gather-node.sh',
  'gather-arbiter.sh',
  'discover-cluster.sh',
  'prove-membership.sh',
  'look-node.sh',
  'look-journal.sh',
  'look-guests.sh',
  'look-drain.sh',
  'look-arbiter.sh',
  'config-state.sh',
  'look-access.sh',
  'look-gates.sh',
  'look-rejoin.sh',
  'look-unit.sh',
  'look-clients.sh',
  'look-lines.sh',
  'gather-certificates.sh',
  'look-conformance-arbiter.sh',
  'look-conformance-instance.sh',
  'look-conformance-node.sh',
  'look-login.sh',
  'look-standby.sh',
  'watch-port.sh',
];
const WAITS = ['await-config.sh', 'try-certificate.sh', 'try-port.sh', 'look-refusals.sh'];
/** Only changes the host's record of our jobs. */
const REMEMBERED = ['raise-fence.sh', 'leave.sh'];
/** Reads under the host's lock, so that nothing changes meanwhile. */
const READS = ['read-revocations.sh'];

/** Every script that a fake host answers. Each needs a case in test/unit/fakes, which runs it against the real script too. */
export const IMITATED = {
  node: Object.keys(NODE_SCRIPTS),
  arbiter: Object.keys(ARBITER_SCRIPTS),
  either: [...ACCESS_SCRIPTS, ...LOOKS, ...REMEMBERED],
} as const;

const endingsOn = (address: HostAddress) => ({
  timedOut: () => new SshFailure('ssh_command_timeout', address),
  aborted: () => new SshFailure('ssh_aborted', address),
});

const DATABASE_FILES = ['/etc/corosync/qdevice/net/nssdb/cert9.db\n', '/etc/corosync/qdevice/net/nssdb\n'];
const NO_LINK: ToolOutput = { exitCode: 1, stdout: '', stderr: '' };

const flat = (address: string): string => sha256(address).slice(0, 32);

/** Fakes the SSH port for one cluster and its arbiter. Each script changes the state as it would on a real host. */
export class FakeHosts {
  readonly calls: Call[] = [];
  /** Every address that was logged in to. */
  readonly logins: string[] = [];
  /** The authentication methods that each sshd offers. */
  methods = ['publickey'];
  readonly cluster: FakeCluster;
  /** Additional or replacement output, by host address and section. */
  readonly printed = new Map<string, Readonly<Record<string, ToolOutput>>>();
  /** Addresses that lead the service to the same node of another cluster from the same template. */
  readonly twins = new Set<string>();
  /** The SSH host key, in base64, that the other nodes see at the ring address of a node, by its id. */
  readonly ringKeys = new Map<number, string>();
  /** The lines of `authorized_keys`, by address. A host without an entry does not store them. */
  readonly authorizedKeys = new Map<string, Set<string>>();
  /** The gates of the restricted nodes, by address. */
  readonly gates = new Map<string, FakeGate>();
  /** What a gate has refused, as its node would log it. These are not among the `calls`. */
  readonly refusedByGates: Call[] = [];
  readonly access: FakeAccess;
  /** Nodes lack the tools to test a certificate. */
  withoutMeans = false;
  private readonly clock: Clock;
  /** The highest fencing number that each host has seen for each subject. */
  private readonly fences = new Map<string, number>();
  private readonly interferences = new Map<string, Interference>();

  constructor(nodeCount: number, clock: Clock) {
    this.cluster = new FakeCluster(nodeCount);
    this.clock = clock;
    this.access = new FakeAccess(this.authorizedKeys, this.gates, clock);
  }

  /** The runs that changed something, in order. */
  get changes(): readonly Call[] {
    return this.calls.filter(({ script }) => ![...LOOKS, ...WAITS, ...REMEMBERED, ...READS].includes(script));
  }

  /** Puts Umpire's key behind a gate on every node. */
  restrict(settings: GateSettings): void {
    for (const { address } of this.cluster.nodes) this.gates.set(address, new FakeGate(settings, this.clock));
  }

  /** Intercepts a script on every host or on one. */
  before(script: string, interfere: Interference, address?: string): void {
    this.interferences.set(script, (call) =>
      address === undefined || call.address === address ? interfere(call) : undefined,
    );
  }

  leave(script: string): void {
    this.interferences.delete(script);
  }

  connect(target: SshTarget, options: ConnectOptions): Promise<SshConnection> {
    this.logins.push(target.address);
    options.onMethods?.(this.methods);
    const login: FakeLogin = { target };
    const { openLogins } = this.access;
    openLogins.add(login);
    const close = () => Promise.resolve(void openLogins.delete(login));
    return Promise.resolve({
      host: target.address,
      get isOpen() {
        return openLogins.has(login);
      },
      run: () => Promise.reject(new Error('the service runs scripts only')),
      script: (script, args, limits) => this.script(login, options, script, args, limits),
      forward: () => Promise.reject(new Error('no fake host is a jump host')),
      close,
      [Symbol.asyncDispose]: close,
    });
  }

  private async script(
    login: FakeLogin,
    { onCommand }: ConnectOptions,
    script: Script,
    args: readonly string[],
    { payload = {}, permits, ...limits }: ScriptOptions,
  ): Promise<FinishedCommand> {
    const { name, sha256: scriptSha256 } = script;
    const { address } = login.target;
    const call = { address, script: name, args, payload };
    // As over SSH: the deadline or the signal aborts the run, and no script starts after that.
    const output = await within(limits, endingsOn(address), async () => {
      const gate = this.passGate(login, call, (own) => own.admit(address, script, args, permits));
      this.calls.push(call);
      const instead = await this.interferences.get(name)?.(call);
      if (instead) {
        const code = /^umpire: (\w+):/.exec(instead.stderr)?.[1];
        BEFORE_REFUSAL[`${name} ${code}`]?.(this.cluster.node(address), args.slice(3));
        return instead;
      }
      if (this.isDown(address)) throw new SshFailure('ssh_connect_timeout', address);
      return this.answer(call, login, gate);
    });
    const finished = { ...output, startedAt: this.clock.now(), durationMs: 1 };
    await onCommand?.({ host: address, shown: [name, ...args].join(' '), asRoot: true, scriptSha256, ...finished });
    return finished;
  }

  /** @returns the value of `UMPIRE_GATE` */
  private passGate(login: FakeLogin, call: Call, admit: (gate: FakeGate) => string): string {
    const gate = this.isDown(call.address) ? null : this.access.gateOf(login);
    if (!gate) return '';
    try {
      return admit(gate);
    } catch (refusal) {
      this.refusedByGates.push(call);
      throw refusal;
    }
  }

  private isDown(address: string): boolean {
    if (address === ARBITER_ADDRESS) return this.cluster.arbiterIsDown;
    return this.cluster.nodes.some((node) => node.address === address && this.cluster.down.has(node.id));
  }

  private answer({ address, script, args, payload }: Call, { target }: FakeLogin, gate: string): ToolOutput {
    if (script === 'look-login.sh') return told(report({ user: told('0'), gate: told(`${gate}\n`) }, args[0] ?? ''));
    if (script === 'look-standby.sh') return told(report({ copies: DONE }, args[0] ?? ''));
    if (![...LOOKS, ...WAITS].includes(script) && !this.admits(address, args)) return refusing('fenced');
    if (REMEMBERED.includes(script)) return DONE;
    if (ACCESS_SCRIPTS.includes(script)) return this.access.run(script, address, args.slice(3), payload);
    if (script === 'look-access.sh')
      return told(report({ ...this.access.sectionsFor(target), ...this.printed.get(address) }, args[0] ?? ''));
    const isArbiter = address === ARBITER_ADDRESS;
    if (script === 'look-arbiter.sh')
      return told(
        report({ ...this.cluster.instanceViews(args.slice(2)), ...this.printed.get(address) }, args[0] ?? ''),
      );
    if (script === 'look-lines.sh') return told(report(this.cluster.lineViews(args.slice(4)), args[0] ?? ''));
    if (script === 'prove-membership.sh' && !isArbiter)
      return told(report(this.ofProof(this.cluster.node(address), args.slice(4)), args[0] ?? ''));
    if (LOOKS.includes(script))
      return told(
        report(
          {
            ...(isArbiter ? this.ofArbiter(args.at(-1)) : this.ofNode(this.cluster.node(address))),
            ...(script === 'look-drain.sh' && this.ofDrain(this.cluster.node(address))),
            ...(!isArbiter && this.cluster.proxmox?.sectionsOf(this.cluster.node(address), script)),
            ...(script === 'look-node.sh' && !gate && this.access.installedOn(address) && { ungated: DONE }),
            ...(script === 'look-node.sh' && gate === 'routine' && { permit: this.access.permitOn(address) }),
            ...this.printed.get(address),
          },
          args[0] ?? '',
        ),
      );
    const { cluster } = this;
    const run = { cluster, args: WAITS.includes(script) ? args : args.slice(3), payload };
    const output = isArbiter
      ? ARBITER_SCRIPTS[script]?.(run)
      : NODE_SCRIPTS[script]?.({ ...run, node: cluster.node(address) });
    if (!output) throw new Error(`the fake host ${address} does not know ${script}`);
    return output;
  }

  /** As change.sh does: the highest number wins, unless it is far ahead of both clocks. */
  private admits(address: string, [subject = '', fence = '']: readonly string[]): boolean {
    const place = `${address} ${subject}`;
    const seen = this.fences.get(place) ?? 0;
    if (Number(fence) < seen && seen <= Math.max(Number(fence), this.clock.now()) + 600_000) return false;
    this.fences.set(place, Number(fence));
    return true;
  }

  private ofHost(address: string, packages: Iterable<string>) {
    return {
      user: told('0\n'),
      clock: told(`${this.clock.now()}\n`),
      machine: told(`${flat(address)}\n`),
      addresses: told(`2: eth0    inet ${address}/16 scope global eth0\n`),
      packages: told([...packages].map((name) => `${name} installed 1.0\n`).join('')),
      certificates: told(this.cluster.databases.get(address) ?? ''),
      space: told('Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda 9999999 1 9999998 1% /\n'),
      signs: told(''),
    };
  }

  /** @param instance the last argument of an arbiter probe; the nonce if the probe is about the host itself */
  private ofArbiter(instance = ''): Record<string, ToolOutput> {
    const unit = /^\d{4}$/.test(instance) ? `umpire-qnetd@${instance}.service` : 'corosync-qnetd.service';
    return {
      ...this.ofHost(ARBITER_ADDRESS, ['corosync-qnetd', 'libnss3-tools']),
      units: told(`Id=${unit}\nActiveState=active\nUnitFileState=enabled\n`),
      database: told(`link ${this.cluster.qnetd.database}\n`),
      ...this.cluster.arbiterView(/^\d{4}$/.test(instance) ? instance : undefined),
    };
  }

  private ofNode(node: FakeNode): Record<string, ToolOutput> {
    const bytes = Buffer.from(node.config, 'latin1');
    const version = `totem.config_version (u64) = ${node.runningVersion}\n`;
    const device = node.runsDevice ? 'active' : 'inactive';
    const boot = node.startsAtBoot ? 'enabled' : 'disabled';
    return {
      ...this.ofHost(node.address, node.packages),
      units: told(
        `Id=corosync.service\nActiveState=active\nUnitFileState=enabled\n\nId=corosync-qdevice.service\nActiveState=${device}\nUnitFileState=${boot}\n`,
      ),
      config: told(bytes.toString('base64')),
      runningVersion: told(version),
      files: told([...(node.hasCertificates ? DATABASE_FILES : []), ...handOverFiles(node)].join('')),
      database: told(node.hasCertificates ? `link ${linkOf(node) ?? ''}\n` : 'absent\n'),
      wanted: node.startsAtBoot ? told('/lib/systemd/system/corosync-qdevice.service\n') : NO_LINK,
      obstacle: told(node.runsDevice || node.hasCertificates ? '' : 'device_not_installed\n'),
      hold: told(node.handOver.isHeld ? 'brief\n' : ''),
      support: told(node.hasSupport ? `files ${SUPPORT_DIGEST}\nalone\nsupervisor\n` : 'files none\n'),
      means: this.withoutMeans ? { exitCode: 127, stdout: '', stderr: '' } : told('/usr/bin/tstclnt\n/usr/bin/perl\n'),
      file: told(`${sha256(bytes)}\n`),
      hash: told(`${sha256(bytes)}  -\n`),
      running: told(version),
      ...this.cluster.viewOf(node),
      ...(this.cluster.down.size > 0 && { membershipLog: this.cluster.membershipLogOf(node) }),
      ring: this.ringOf(node),
      peerKeys: told([...this.ringKeys].map(([id, key]) => `${id} ssh-ed25519 ${key}\n`).join('')),
      // Even if it is registered under another address, as behind the SSH servers of `ssh-hosts.ts`.
      ownAddresses: { exitCode: 0, stdout: `${node.address} \n`, stderr: '' },
    };
  }

  private ofDrain({ bootId, lockMark }: FakeNode): Record<string, ToolOutput> {
    return { bootId: told(`${bootId}\n`), lockMark: told(lockMark ?? '') };
  }

  private ringOf({ id }: FakeNode): ToolOutput {
    const members = this.cluster.nodes.filter((node) => !this.cluster.down.has(node.id));
    return told(`self ${id}\n${members.map((node) => `${node.id} ${node.address} 5405\n`).join('')}`);
  }

  /** As measured: a twin reports the same ring as the real node, but hears nobody. */
  private ofProof(node: FakeNode, otherPorts: readonly string[]): Record<string, ToolOutput> {
    const heard = this.twins.has(node.address) ? [] : otherPorts;
    return { ring: this.ringOf(node), heard: told(heard.map((port) => `${port}\n`).join('')) };
  }
}
