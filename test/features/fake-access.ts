import { UMPIRE_GATE } from '../../src/corosync/scripts.ts';
import type { Clock } from '../../src/kernel/time.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { readSshKey } from '../../src/platform/crypto/ssh-keys.ts';
import type { Payload } from '../../src/platform/ssh/script.ts';
import { SshFailure } from '../../src/platform/ssh/ssh-failure.ts';
import type { SshTarget } from '../../src/platform/ssh/ssh.ts';
import { DONE, refusing, sha256, told } from './fake-cluster.ts';
import { FakeGate } from './fake-gate.ts';
import { authorizeKey } from './fake-keys.ts';
import { textOf } from './fake-payloads.ts';

export const ACCESS_SCRIPTS = ['authorize-key.sh', 'test-gate.sh', 'install-gate.sh', 'remove-gate.sh'];

const ABSENT: ToolOutput = { exitCode: 1, stdout: '', stderr: '' };

export interface FakeLogin {
  readonly target: SshTarget;
  /** What sshd had decided for it, once a script has changed the line of its key. */
  isRestricted?: boolean;
}

/** The keys and gates of fake hosts. Hosts that have the same set of keys share their file, as the nodes of Proxmox VE do. */
export class FakeAccess {
  /** The gates that no key uses, by address. */
  readonly unusedGates = new Map<string, FakeGate>();
  /** The hosts whose key is restricted although they have no gate. */
  readonly withoutGate = new Set<string>();
  /** The digest of each gate that is not the one of this version. */
  readonly digests = new Map<string, string>();
  readonly openLogins = new Set<FakeLogin>();
  private readonly keys: Map<string, Set<string>>;
  private readonly gates: Map<string, FakeGate>;
  private readonly clock: Clock;

  constructor(keys: Map<string, Set<string>>, gates: Map<string, FakeGate>, clock: Clock) {
    this.keys = keys;
    this.gates = gates;
    this.clock = clock;
  }

  isRestricted(address: string): boolean {
    return this.gates.has(address) || this.withoutGate.has(address);
  }

  installedOn(address: string): FakeGate | undefined {
    return this.gates.get(address) ?? this.unusedGates.get(address);
  }

  /** Only Umpire's own keys are ever restricted. */
  isGated(address: string, key: string): boolean {
    return this.isRestricted(address) && key.includes(' umpire');
  }

  /** The gate through which this login goes. @throws SshFailure if that is missing */
  gateOf({ target: { address }, isRestricted = this.isRestricted(address) }: FakeLogin): FakeGate | null {
    if (!isRestricted) return null;
    const gate = this.installedOn(address);
    if (!gate) throw new SshFailure('gate_missing', address);
    return gate;
  }

  /** What `look-access.sh` prints. A host that does not store its keys has that of the login. */
  sectionsFor({ address, user, privateKey }: SshTarget): Record<string, ToolOutput> {
    const own = this.keys.has(address) ? null : readSshKey(privateKey, 'key');
    const keys = [...(this.keys.get(address) ?? (own?.ok ? [own.value.publicKey] : []))];
    const lines = keys.map((key) => `${this.isGated(address, key) ? 'gated' : 'open'} ${key.split(' ')[1]}\n`);
    const folder = this.sharing(address).length > 1 ? '/etc/pve/priv' : '/root/.ssh';
    const settings = this.installedOn(address)?.settings;
    const issued = /^issued (\d+\n)/m.exec(this.installedOn(address)?.routine?.text ?? '')?.[1];
    return {
      gate: settings ? told(`${this.digests.get(address) ?? UMPIRE_GATE.sha256}  -\n`) : ABSENT,
      identity: settings ? told(`${settings.installation}\n${settings.customer}\n`) : ABSENT,
      signers: settings ? told(settings.signers.map((signer) => `umpire ${signer}\n`).join('')) : ABSENT,
      permit: issued ? told(issued) : ABSENT,
      keys: told(`file ${user ?? 'root'} ${folder}/authorized_keys\n${lines.join('')}end\n`),
      settings: told('permittunnel no\nforcecommand none\nacceptenv LANG\nacceptenv LC_*\n'),
    };
  }

  /** What `look-node.sh` prints through a gate. */
  permitOn(address: string): ToolOutput {
    const permit = this.installedOn(address)?.routine;
    return permit ? told(`${permit.signature}\n${permit.text}`) : ABSENT;
  }

  /** Answers one of `ACCESS_SCRIPTS`. */
  run(script: string, address: string, [action]: readonly string[], payload: Payload): ToolOutput {
    if (script === 'test-gate.sh') return DONE;
    if (script === 'install-gate.sh') return this.install(address, payload);
    if (script === 'remove-gate.sh') return this.remove(address);
    if (action === 'restrict' && !this.installedOn(address)) return refusing('gate_not_installed');
    if (action !== 'restrict' && action !== 'lift') return authorizeKey(this.keys.get(address), action, payload);
    for (const one of this.sharing(address)) this.changeLine(one, action === 'restrict');
    return DONE;
  }

  private install(address: string, payload: Payload): ToolOutput {
    const [installation = '', customer = ''] = textOf(payload['PAYLOAD_IDENTITY']).split('\n');
    const signers = textOf(payload['PAYLOAD_SIGNERS'])
      .replaceAll(/^umpire /gm, '')
      .split('\n');
    const gate = this.installedOn(address) ?? new FakeGate({ installation, customer, signers }, this.clock);
    gate.settings = { ...gate.settings, installation, customer, signers };
    (this.isRestricted(address) ? this.gates : this.unusedGates).set(address, gate);
    this.withoutGate.delete(address);
    this.digests.set(address, sha256(`${textOf(payload['PAYLOAD_GATE'])}\n`));
    return DONE;
  }

  private remove(address: string): ToolOutput {
    const keys = this.keys.get(address);
    const isUsed = keys ? [...keys].some((key) => this.isGated(address, key)) : this.isRestricted(address);
    if (isUsed) return refusing('gate_not_removed');
    this.changeLine(address, false);
    this.unusedGates.delete(address);
    return DONE;
  }

  /** sshd reads the line only at a login. */
  private changeLine(address: string, isRestricted: boolean): void {
    for (const login of this.openLogins)
      if (login.target.address === address) login.isRestricted ??= this.isRestricted(address);
    const gate = this.installedOn(address);
    for (const place of [this.gates, this.unusedGates, this.withoutGate]) place.delete(address);
    if (gate) (isRestricted ? this.gates : this.unusedGates).set(address, gate);
    else if (isRestricted) this.withoutGate.add(address);
  }

  private sharing(address: string): string[] {
    const own = this.keys.get(address);
    return own ? [...this.keys].flatMap(([other, keys]) => (keys === own ? [other] : [])) : [address];
  }
}
