import { z } from 'zod';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { bytesOf } from '../../../corosync/conf/bytes.ts';
import type { ConfigVersion, ConfTexts } from '../../../corosync/conf/change.ts';
import type { ClusterKind } from '../../../inventory/clusters/cluster.entity.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';

/** A corosync.conf, in base64 so that every byte is preserved. */
export interface ConfigText {
  readonly base64: string;
  readonly sha256: string;
  /** `totem.config_version` in it. */
  readonly version: string;
}

export interface ConfigNode {
  readonly hostId: string;
  readonly subject: string;
}

/** The timer with which each node reverts the change unless it is confirmed in time. */
export interface RestoreTimer {
  /** The name of the systemd unit, and of its directory on the node. */
  readonly name: string;
  readonly afterSeconds: number;
  /** What the timer does with the device: stop one that the change added, or start one that it removed. */
  readonly device: 'stops' | 'starts';
}

export interface ConfigChange {
  readonly nodes: readonly ConfigNode[];
  /** True on Proxmox VE, where pmxcfs distributes one master copy and corosync reloads by itself. */
  readonly master: boolean;
  readonly before: ConfigText;
  readonly after: ConfigText;
  /** `before` with a higher version than `after`, because corosync refuses to go back to an older version. */
  readonly restored: ConfigText;
  /** Node votes that must be online so that `after`, or `restored`, is quorate without the device's votes. */
  readonly votesAfter: number;
  readonly votesRestored: number;
  /** null in a hand-over, where no node may act by itself (invariant 32). */
  readonly restore: RestoreTimer | null;
  /** `after` and `restored` lack nodes that are dead, so they need fewer votes than `before`. */
  readonly dropsNodes?: boolean;
}

/** The argument of `demand_votes` in the command that makes corosync run `after`. */
export const votesToReload = ({ votesAfter, dropsNodes }: ConfigChange): string =>
  `${dropsNodes ? '=' : ''}${votesAfter}`;

export const LOCAL = '/etc/corosync/corosync.conf';
const MASTER = '/etc/pve/corosync.conf';

export const configPathOf = (change: ConfigChange): string => (change.master ? MASTER : LOCAL);

export const configUnreadable = (change: ConfigChange, { subject }: ConfigNode): Finding =>
  error('config_unreadable', subject, { reason: 'file', path: configPathOf(change) });

export const changedByHand = ({ subject }: ConfigNode): Finding => error('config_changed', subject);

/** An option of every job that changes corosync.conf. */
export const restoreAfterSeconds = z
  .int()
  .min(60)
  .max(3600)
  .optional()
  .describe(
    'How long a change of corosync.conf may stay unconfirmed before the nodes revert it by themselves. Defaults to five minutes plus one for each node.',
  );

/** The device of each node may take 40 s to cast its vote, hence the default. */
export const restoreTimer = (
  jobId: string,
  nodeCount: number,
  { afterSeconds, device }: { afterSeconds: number | undefined; device: RestoreTimer['device'] },
): RestoreTimer => ({
  name: `umpire-restore-${jobId}`,
  afterSeconds: afterSeconds ?? 300 + 60 * nodeCount,
  device,
});

/** The input for the steps that carry out a change of corosync.conf. */
export const configChange = (
  kind: ClusterKind,
  edit: ConfTexts & Pick<ConfigChange, 'votesAfter' | 'votesRestored'>,
  nodes: readonly SeenNode[],
  restore: RestoreTimer | null,
): ConfigChange => ({
  nodes: nodes.map((node) => ({ hostId: node.id, subject: node.address })),
  master: kind === 'pve',
  before: asText(edit.before),
  after: asText(edit.after),
  restored: asText(edit.restored),
  votesAfter: edit.votesAfter,
  votesRestored: edit.votesRestored,
  restore,
});

const asText = ({ text, version }: ConfigVersion): ConfigText => {
  const bytes = bytesOf(text);
  return { base64: Buffer.from(bytes).toString('base64'), sha256: sha256(bytes), version };
};
