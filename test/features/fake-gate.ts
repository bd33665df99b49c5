import { createHash, createPublicKey, verify } from 'node:crypto';
import type { HostAddress } from '../../src/kernel/names.ts';
import { inSeconds, LONGEST_WINDOW_MS, PERMIT_NAMESPACE, type SignedPermit } from '../../src/kernel/permit.ts';
import type { Clock } from '../../src/kernel/time.ts';
import { isRoutineCall, type GatePermits } from '../../src/platform/ssh/gate-request.ts';
import { programOf, type Script } from '../../src/platform/ssh/script.ts';
import { SshFailure } from '../../src/platform/ssh/ssh-failure.ts';
import { sha256 } from './fake-cluster.ts';

/** The files in `/etc/umpire-gate`. */
export interface GateSettings {
  readonly installation: string;
  /** As `customerLabel` gives it. */
  readonly customer: string;
  /** Ed25519 keys, as `ssh-ed25519 KEY COMMENT`. */
  readonly signers: readonly string[];
  readonly forbidsWindows?: boolean;
}

/** How far the signer's clock may be ahead of the node's. */
const SKEW_S = 300;

/** Decides as `umpire-gate.sh` does. test/unit/fakes/gate.spec.ts gives both the same calls. */
export class FakeGate {
  private closed = 0;
  routine: SignedPermit | undefined;
  /** The digest of the copy that the node has of each routine script. */
  private readonly copies = new Map<string, string>();
  settings: GateSettings;
  private readonly clock: Clock;

  constructor(settings: GateSettings, clock: Clock) {
    this.settings = settings;
    this.clock = clock;
  }

  /** @returns what the script finds in `UMPIRE_GATE` @throws SshFailure if the gate runs nothing */
  admit(host: HostAddress, script: Script, args: readonly string[], permits: GatePermits = {}): 'routine' | 'window' {
    const now = inSeconds(this.clock.now());
    for (const closed of permits.closed ?? [])
      if (this.isSigned('window', closed) && !this.isInFuture(closed))
        this.closed = Math.max(this.closed, field(closed, 'issued'));
    const window = script.routine?.isWatching ? undefined : permits.window;
    const obstacle = window ? this.obstacleTo(window, now) : 'no window is open';
    if (obstacle === null) return 'window';
    if (!isRoutineCall(script, args)) throw new SshFailure('window_needed', host, { reason: obstacle });
    const reason = this.whyUnsigned(script, permits.routine);
    if (reason !== null) throw new SshFailure('signature_needed', host, { reason });
    return 'routine';
  }

  private obstacleTo(window: SignedPermit, now: number): string | null {
    if (!this.isSigned('window', window)) return 'the window is not signed by a key that this node knows';
    if (!has(window, 'customer all') && !has(window, `customer ${this.settings.customer}`))
      return 'the window is for another customer';
    const [issued, until] = [field(window, 'issued'), field(window, 'until')];
    if (until - issued > LONGEST_WINDOW_MS / 1000) return 'the window is longer than 24 hours';
    const time = new Date(now * 1000).toISOString().slice(0, 16).replace('T', ' ');
    if (issued > now + SKEW_S || now >= until) return `the window is not open at ${time} UTC, this node's time`;
    if (issued <= this.closed) return 'the window was closed';
    return this.settings.forbidsWindows ? '/etc/umpire-gate/no-windows forbids all windows' : null;
  }

  private whyUnsigned(script: Script, offered: SignedPermit | undefined): string | null {
    if (offered && offered.text !== this.routine?.text && this.isNewer(offered)) this.routine = offered;
    const { routine } = this;
    if (!routine || !this.isSigned('routine', routine)) return 'no allow-list is signed by a key that this node knows';
    const isListed = (digest: string | undefined): boolean => has(routine, `script ${digest} ${script.name}`);
    const digest = sha256(programOf(script));
    if (isListed(digest)) this.copies.set(script.name, digest);
    else if (!script.routine?.isWatching || !isListed(this.copies.get(script.name)))
      return 'this script is not on the signed allow-list';
    return null;
  }

  private isNewer(offered: SignedPermit): boolean {
    const { routine } = this;
    if (!this.isSigned('routine', offered)) return false;
    if (!routine || !this.isSigned('routine', routine)) return true;
    if (this.isInFuture(routine) !== this.isInFuture(offered)) return this.isInFuture(routine);
    return field(offered, 'issued') > field(routine, 'issued');
  }

  private isInFuture(permit: SignedPermit): boolean {
    return field(permit, 'issued') > inSeconds(this.clock.now()) + SKEW_S;
  }

  private isSigned(kind: string, permit: SignedPermit): boolean {
    const { installation, signers } = this.settings;
    return (
      has(permit, `kind ${kind}`) &&
      has(permit, `installation ${installation}`) &&
      signers.some((signer) => isSignedBy(signer, permit))
    );
  }
}

const has = ({ text }: SignedPermit, line: string): boolean => text.split('\n').includes(line);

const field = ({ text }: SignedPermit, name: string): number =>
  Number(new RegExp(`^${name} (\\d+)$`, 'm').exec(text)?.[1]);

const sshString = (content: string | Buffer): Buffer => {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(Buffer.byteLength(content));
  return Buffer.concat([length, Buffer.from(content)]);
};

/** OpenSSH's PROTOCOL.sshsig. The raw Ed25519 key and signature are the last bytes of their encodings. */
const isSignedBy = (signer: string, { text, signature }: SignedPermit): boolean => {
  const x = Buffer.from(signer.split(' ')[1] ?? '', 'base64').subarray(-32);
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x: x.toString('base64url') } });
  const parts = [PERMIT_NAMESPACE, '', 'sha512', createHash('sha512').update(text).digest()];
  const signed = Buffer.concat([Buffer.from('SSHSIG'), ...parts.map(sshString)]);
  return verify(null, signed, key, Buffer.from(signature, 'base64').subarray(-64));
};
