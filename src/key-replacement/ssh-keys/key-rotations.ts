import { Injectable } from '@nestjs/common';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { FreezeStore } from '../../changes/freeze/freeze.store.ts';
import { HostsStore } from '../../inventory/hosts/hosts.store.ts';
import { ReachHosts } from '../../inventory/hosts/reach-hosts.ts';
import { commentFor } from '../../inventory/hosts/rules/default-credential.ts';
import type { KeyRotation, SshCredential } from '../../inventory/hosts/ssh-credential.entity.ts';
import { SshCredentials } from '../../inventory/hosts/ssh-credentials.ts';
import { THE_SERVICE, type Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import { requireMatch } from '../../kernel/expected-version.ts';
import { conflict } from '../../kernel/refusal.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock, MINUTE_MS, plus } from '../../kernel/time.ts';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { generateSshKey, type SshKeyPair } from '../../platform/crypto/ssh-keys.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { HostWork, type Visit } from '../../changes/engine/hosts/host-work.ts';
import { ExchangeKeys, type Rotating } from './exchange-keys.ts';
import { KeyUsersStore } from '../../changes/steps/access/key-users.store.ts';
import { credentialValues } from '../../inventory/hosts/hosts.schema.ts';

const RETRY_MS = 5 * MINUTE_MS;
const MAX_FINDINGS = 100;
const AT_ONCE = 4;

/**
 * Replaces the key of an SSH credential on all its hosts. Both private keys are stored from before the first host is changed until after
 * the last, so any process can continue at any time.
 */
@Injectable()
export class KeyRotations {
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly users: KeyUsersStore,
    private readonly credentials: SshCredentials,
    private readonly reach: ReachHosts,
    private readonly work: HostWork,
    private readonly exchange: ExchangeKeys,
    private readonly freezes: FreezeStore,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('rotate-ssh-keys', (signal) => this.continueAll(signal));
  }

  /** Does what is due now. Never rejects. */
  wake(): Promise<void> {
    return this.repeat.wake();
  }

  async begin(caller: Caller, id: string): Promise<SshCredential> {
    const credential = await this.database.write(async (tx) =>
      this.beginIn(tx, caller.actor, await this.credentials.hold(tx, caller, id)),
    );
    void this.wake();
    return credential;
  }

  /** Begins a rotation, or has the one that is under way try again at the next `wake`. */
  async beginIn(tx: Transaction, actor: Actor, held: SshCredential, isSeparating = false): Promise<SshCredential> {
    const { id, rotation } = held;
    await this.freezes.requireNone(tx);
    if (rotation)
      return this.hosts.changeCredential(tx, held, { rotation: { ...rotation, nextAttemptAt: this.clock.now() } });
    const pair = await generateSshKey(commentFor(id));
    const after = await this.hosts.changeCredential(tx, held, this.otherKey(id, 'installing', pair, isSeparating));
    await this.credentials.record(tx, actor, 'rotation-begun', after);
    return after;
  }

  /** Keeps the old key, and takes the new one off the hosts again. */
  async cancel(caller: Caller, id: string, ifMatch: string | undefined): Promise<SshCredential> {
    const credential = await this.database.write(async (tx) => {
      const before = await this.credentials.hold(tx, caller, id);
      requireMatch(ifMatch, before.version);
      if (before.rotation?.phase !== 'installing' || before.rotation.isSeparating)
        throw conflict('key_rotation_not_cancellable');
      await this.credentials.record(tx, caller.actor, 'rotation-cancelled', before);
      return this.hosts.changeCredential(tx, before, { rotation: this.entering('withdrawing', before.rotation) });
    });
    void this.wake();
    return credential;
  }

  private async continueAll(stop: AbortSignal): Promise<void> {
    const rotating = await this.hosts.credentialsInRotation(this.database.read);
    const due = rotating.filter((credential) => this.isDue(credential));
    await this.repeat.each(due, AT_ONCE, ({ id }) =>
      this.work.run('credential', id, stop, async (visit, ended) => {
        while (await this.attempt(visit, id, ended));
      }),
    );
  }

  private isDue(credential: SshCredential | null): credential is Rotating {
    const next = credential?.rotation?.nextAttemptAt;
    return next !== undefined && hasElapsed(next - RETRY_MS, RETRY_MS, this.clock.now());
  }

  /**
   * While some hosts fail, only those are tried. A phase ends only after all hosts have succeeded in one attempt, because an older success
   * may no longer hold.
   * @returns false if nothing was due
   */
  private async attempt(visit: Visit, id: string, ended: AbortSignal): Promise<boolean> {
    const credential = await this.hosts.findCredential(this.database.read, EVERYTHING, id);
    if (!this.isDue(credential)) return false;
    const { rotation } = credential;
    const all = await this.users.of(this.database.read, id);
    const failed = all.filter((host) => rotation.findings.some(({ params }) => params['hostId'] === host.id));
    const tried = failed.length > 0 ? failed : all;
    const findings = (await this.exchange.run(visit, credential, tried, ended)).slice(0, MAX_FINDINGS);
    await this.database.write(async (tx) => {
      const held = await this.hosts.holdCredential(tx, EVERYTHING, id);
      if (held?.rotation?.phase !== rotation.phase || held.rotation.fingerprint !== rotation.fingerprint) return;
      const isComplete = findings.length === 0 && JSON.stringify(await this.users.of(tx, id)) === JSON.stringify(tried);
      if (isComplete) return this.endPhase(tx, { ...held, rotation });
      // A newer version may be a user's request to try again.
      const waits = findings.length > 0 && held.version === credential.version;
      const nextAttemptAt = plus(this.clock.now(), waits ? RETRY_MS : 0);
      await this.hosts.changeCredential(tx, held, { rotation: { ...rotation, findings, nextAttemptAt } });
    });
    return true;
  }

  private async endPhase(tx: Transaction, held: Rotating): Promise<void> {
    const { id, rotation } = held;
    if (rotation.phase !== 'installing') {
      await this.hosts.changeCredential(tx, held, { rotation: null, sealedOtherKey: null });
      return this.credentials.record(tx, THE_SERVICE, 'rotation-ended', held);
    }
    const switched = await this.hosts.changeCredential(tx, held, {
      ...this.credentials.keyColumns(id, { ...rotation, privateKey: this.reach.privateKey(held, true) }),
      ...this.otherKey(id, 'removing', { ...held, privateKey: this.reach.privateKey(held) }, rotation.isSeparating),
    });
    await this.credentials.record(tx, THE_SERVICE, 'key-switched', switched, credentialValues(held, switched));
  }

  private otherKey(id: string, phase: KeyRotation['phase'], pair: SshKeyPair, isSeparating = false) {
    const rotation = { ...this.entering(phase, pair), isSeparating };
    return { rotation, sealedOtherKey: this.credentials.sealOther(id, pair) };
  }

  private entering(
    phase: KeyRotation['phase'],
    { publicKey, fingerprint }: Omit<SshKeyPair, 'privateKey'>,
  ): KeyRotation {
    return { phase, publicKey, fingerprint, findings: [], nextAttemptAt: this.clock.now() };
  }
}
