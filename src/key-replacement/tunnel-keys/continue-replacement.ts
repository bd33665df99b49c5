import { Inject, Injectable } from '@nestjs/common';
import { HostWork, type Visit } from '../../changes/engine/hosts/host-work.ts';
import { Installation } from '../../inventory/hosts/installation.ts';
import { TunnelAccess } from '../../inventory/tunnels/tunnel-access.ts';
import { TunnelKeys, type KeySet } from '../../inventory/tunnels/tunnel-keys.ts';
import type { Tunnel } from '../../inventory/tunnels/tunnel.entity.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import type { Finding } from '../../kernel/finding.ts';
import { Refusal } from '../../kernel/refusal.ts';
import { Clock } from '../../kernel/time.ts';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { endpointText } from '../../platform/config/tunnel-config.ts';
import { sideBySide } from '../../platform/side-by-side.ts';
import { KeyReplacement } from './key-replacement.ts';
import { hasSettled, isDue, isMoveDue, trustsFormerKeys } from './rules/progress.ts';
import { UpdateNode } from './update-node.ts';

const NODES_AT_ONCE = 16;

type Step = (visit: Visit) => Promise<unknown>;

/** Carries a replacement of the tunnel server's keys or address as far as it can go. A node that is away is updated when it connects again. */
@Injectable()
export class ContinueReplacement {
  private readonly repeat: Repeat;
  /** The fingerprint of the first key in the last backup that this process has asked for. */
  private backedUp: string | null = null;

  constructor(
    private readonly replacement: KeyReplacement,
    private readonly update: UpdateNode,
    private readonly keys: TunnelKeys,
    private readonly access: TunnelAccess,
    private readonly work: HostWork,
    private readonly installation: Installation,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('replace-tunnel-keys', (signal) => this.run(signal));
  }

  /** Does what is due now. Never rejects. */
  wake(): Promise<void> {
    return this.repeat.wake();
  }

  private async run(stop: AbortSignal): Promise<void> {
    if (!(await this.nextStep())) return;
    await this.work.run('tunnel-keys', await this.installation.id(), stop, async (visit, ended) => {
      for (let step = await this.nextStep(); step && !ended.aborted; step = await this.nextStep()) await step(visit);
    });
  }

  /** @returns null if nothing is due */
  private async nextStep(): Promise<Step | null> {
    return (await this.nextKeyStep()) ?? this.nextAddressStep();
  }

  private async nextAddressStep(): Promise<Step | null> {
    const server = this.config.tunnels?.address;
    if (!server) return null;
    const outdated = await this.replacement.unmoved(server);
    const due = outdated.filter((tunnel) => isMoveDue(tunnel, endpointText(server), this.clock.now()));
    return due.length > 0
      ? (visit) => sideBySide(due, NODES_AT_ONCE, (tunnel) => this.update.address(visit, tunnel, server))
      : null;
  }

  private async nextKeyStep(): Promise<Step | null> {
    const { keys, outdated, invitations } = await this.replacement.progress();
    const now = this.clock.now();
    if (this.config.tunnels?.server.runs === 'elsewhere' && !hasSettled(keys.replacedAt, now)) return null;
    const due = outdated.filter((tunnel) => isDue(tunnel, now));
    if (due.length > 0) return (visit) => this.updateNodes(visit, due, keys);
    return keys.next && outdated.length + invitations.length === 0 ? () => this.switchKeys() : null;
  }

  private async updateNodes(visit: Visit, due: readonly Tunnel[], keys: KeySet): Promise<void> {
    await this.access.offerCurrentKey();
    const obstacle = due.some(trustsFormerKeys) ? await this.backUp(keys) : null;
    await sideBySide(due, NODES_AT_ONCE, (tunnel) =>
      obstacle ? this.update.storeFailure(tunnel, obstacle) : this.update.trust(visit, tunnel, keys),
    );
  }

  /** Earlier backups have only the former keys, so nodes lose these only after another backup. @returns why none was made */
  private async backUp({ current }: KeySet): Promise<Finding | null> {
    if (this.backedUp === current.first.fingerprint) return null;
    try {
      await this.keys.backUp();
      this.backedUp = current.first.fingerprint;
      return null;
    } catch (thrown) {
      if (thrown instanceof Refusal) return thrown.asFinding('service');
      throw thrown;
    }
  }

  private async switchKeys(): Promise<void> {
    await this.replacement.switchKeys(THE_SERVICE, []).catch((thrown: unknown) => {
      // A node was invited a moment ago, so the next step is another one.
      if (!(thrown instanceof Refusal && thrown.code === 'tunnel_keys_still_needed')) throw thrown;
    });
  }
}
