import type { Actor } from '../../../kernel/actor.ts';
import type { AuditKind } from '../event.ts';

/** On the scale of CEF, where 0 to 3 is low, 4 to 6 medium, 7 and 8 high, and 9 and 10 very high. */
const [ROUTINE, CHANGE, NOTABLE, HIGH, VERY_HIGH] = [1, 4, 5, 7, 9];

type Data = Readonly<Record<string, unknown>>;

const by =
  (field: string, severities: Readonly<Record<string, number>>) =>
  (data: Data): number | undefined =>
    severities[String(data[field])];

const OF_PROBLEM = by('severity', { critical: VERY_HIGH, error: HIGH, warning: NOTABLE });

/** These give access, end a protection, or make a later fault harder to notice. */
const SENSITIVE: readonly string[] = [
  ...(['token.created', 'token.rotated', 'subject.admitted', 'signer.added', 'access-window.opened'] as const),
  ...(['cluster.restriction-lifted', 'cluster.offboarded', 'certificate.revocation-ordered', 'job.abandoned'] as const),
  ...(['customer.erased', 'restore.noticed', 'sealing.key-lost', 'standby-copy.requested'] as const),
  ...(['webhook.deleted', 'webhook.disabled', 'mail-recipient.deleted'] as const),
] satisfies AuditKind[];

const BY_DATA: Readonly<Record<string, (data: Data) => number | undefined>> = {
  'alert.opened': OF_PROBLEM,
  'alert.updated': OF_PROBLEM,
  'incident.opened': OF_PROBLEM,
  'incident.updated': OF_PROBLEM,
  'vote.changed': by('to', { lost: VERY_HIGH, 'at-risk': HIGH }),
  'job.ended': by('state', { frozen: HIGH, undone: NOTABLE }),
  'alert-rule.set': by('enabled', { false: HIGH }),
} satisfies Partial<Record<AuditKind, unknown>>;

/** How much an event matters to those who watch a SIEM. */
export const severityOf = (kind: string, actor: Actor['kind'], data: Data): number => {
  if (SENSITIVE.includes(kind)) return HIGH;
  if (kind.endsWith('.refused')) return NOTABLE;
  return BY_DATA[kind]?.(data) ?? (actor === 'token' ? CHANGE : ROUTINE);
};
