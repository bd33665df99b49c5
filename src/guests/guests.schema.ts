import { z } from 'zod';
import { isoOrNull } from '../kernel/time.ts';
import { idParam, resource, time } from '../platform/http/schemas.ts';
import { guestRecoverySchema, presentRecoveries } from '../votes/serve/events/cluster-events.schema.ts';
import type { GuestsAnswer } from './predict-guests.ts';
import { GUEST_TYPES } from './rules/evidence/evidence.ts';
import { MOST_GUESTS } from './rules/evidence/facts.ts';
import { actionOf, isConfirmable, isProtected } from './rules/prediction/predict.ts';
import { OUTCOMES, REASON_CODES, REASONS } from './rules/prediction/reasons.ts';
import { WARNINGS, GUEST_VERDICTS, type Tally } from './rules/protection.ts';
import { headlineOf } from './rules/headline.ts';

export const PROBLEMS: Readonly<Record<NonNullable<GuestsAnswer['problem']>, string>> = {
  not_onboarded: 'Umpire reads the guests only of onboarded clusters.',
  not_read_yet: 'The nodes have not been asked yet.',
  node_absent: 'A node does not answer, or has no quorum.',
  refused: 'The restricted nodes have no permit for this reading. Run "umpire restrict --sign".',
  unreadable: 'A node could not read its files in time. Check pve-cluster and its mounts.',
  too_large: `The cluster has more than ${MOST_GUESTS} guests, or too many rules, storages or settings.`,
};

export const guestsQuery = z.strictObject({
  refresh: z.enum(['true', 'false']).optional().describe('true: read the nodes first. That takes up to ten seconds.'),
});

export const guestParam = idParam.extend({ guestId: z.coerce.number().int().min(1).max(999_999_999) });

export const tallySchema = resource('GuestTally', {
  verdict: z
    .enum(GUEST_VERDICTS)
    .describe(
      '`protected`: every guest that is needed would restart by itself, with current data. `exposed`: one would not. `not_applicable`: the cluster is not Proxmox VE.',
    ),
  headline: z.string().describe('Such as "3 of 5 guests would restart."'),
  headlines: z
    .object({ en: z.string(), de: z.string(), fr: z.string() })
    .describe('The same in each language, without naming the failure.'),
  counts: z
    .object({
      total: z.int().describe('The guests that run or should run, without those that are marked as not needed.'),
      restarting: z.int().describe('Those that would restart by themselves, also with outdated data.'),
      protected: z.int(),
      unknown: z.int(),
      confirmed: z.int().describe('Those that are protected because a person has confirmed it.'),
    })
    .meta({ id: 'GuestCounts' }),
});

const predictionSchema = resource('GuestPrediction', {
  id: z.int(),
  type: z.enum(GUEST_TYPES),
  name: z.string().nullable(),
  node: z.string().describe('Where it runs.'),
  outcome: z.enum(OUTCOMES),
  isProtected: z.boolean(),
  isNeeded: z.boolean(),
  isConfirmed: z.boolean().describe('A person has confirmed what Umpire cannot tell.'),
  isConfirmable: z.boolean().describe('Its outcome is unknown for a reason that a person can check.'),
  reasons: z
    .array(
      z.object({
        code: z.enum(REASON_CODES),
        subject: z.string().nullable().describe('The setting, storage, rule or node that it is about.'),
        why: z.string(),
        fix: z.string(),
      }),
    )
    .describe('At most five. Empty if it is protected.'),
  targets: z.array(z.string()).describe('The nodes on one of which it would start.'),
  copyAt: time.nullable().describe('The time of the replica from which it would start.'),
  action: guestRecoverySchema.shape.action,
});

export const guestsSchema = resource('Guests', {
  ...tallySchema.shape,
  readAt: time.nullable().describe('When all nodes last confirmed the evidence.'),
  problem: z
    .object({ code: z.enum(Object.keys(PROBLEMS)), message: z.string() })
    .nullable()
    .describe('Why the last reading gave no evidence.'),
  isNodeDown: z
    .boolean()
    .describe('The predictions are then about one more failure, and `node` is where a guest ran before.'),
  recoveries: z
    .array(guestRecoverySchema)
    .describe('The guests of the nodes that are down, and those that HA has left down since.'),
  guests: z.array(predictionSchema),
  warnings: z.array(z.object({ code: z.enum(Object.keys(WARNINGS)), subject: z.string(), message: z.string() })),
});

export const presentTally = (tally: Tally) => ({
  verdict: tally.verdict,
  counts: { confirmed: 0, ...tally.counts },
  headline: headlineOf(tally, 'en'),
  headlines: { en: headlineOf(tally, 'en'), de: headlineOf(tally, 'de'), fr: headlineOf(tally, 'fr') },
});

export const presentGuests = (answer: GuestsAnswer) => ({
  ...presentTally(answer),
  readAt: isoOrNull(answer.readAt),
  problem: answer.problem && { code: answer.problem, message: PROBLEMS[answer.problem] },
  isNodeDown: answer.isNodeDown,
  recoveries: presentRecoveries(answer.recoveries),
  guests: answer.predictions.map((prediction) => {
    const { guest, outcome, reasons, targets, copyAt } = prediction;
    return {
      id: guest.id,
      type: guest.type,
      name: guest.name,
      node: guest.node,
      outcome,
      isProtected: isProtected(prediction),
      isNeeded: !answer.notNeeded.includes(guest.id),
      isConfirmed: answer.confirmed.includes(guest.id),
      isConfirmable: isConfirmable(prediction),
      reasons: reasons.map((reason) => ({ ...reason, why: REASONS[reason.code].why, fix: REASONS[reason.code].fix })),
      targets,
      copyAt: isoOrNull(copyAt),
      action: actionOf(prediction),
    };
  }),
  warnings: answer.warnings.map((warning) => ({ ...warning, message: WARNINGS[warning.code] })),
});

/** For the loss of any node. While one is down, "0 of 5 would restart" alone would seem to be about that one. */
export const presentAnyLoss = (answer: GuestsAnswer) => {
  const shown = presentGuests(answer);
  const isAboutNext = answer.isNodeDown && answer.counts.total > 0;
  return isAboutNext ? { ...shown, headline: `If another node failed, ${shown.headline}` } : shown;
};
