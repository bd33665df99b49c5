import { causeIs, type Assessment } from '../../diagnosis/rules/cause.ts';
import { instant, type Instant } from '../../kernel/time.ts';
import { STABLE_MS } from './grace-period.ts';
import type { Reviewed } from './incident-state.ts';

/** Whether the earlier assessment already had the most urgent cause of the later one. */
const continues = ({ causes: [first] }: Assessment, earlier: Assessment): boolean =>
  earlier.causes.some(
    ({ code, culprits }) =>
      code === first?.code && (culprits.length === 0 || culprits.some((name) => first.culprits.includes(name))),
  );

/** Whether this is another fault than the one that is over. People who were told of one hear nothing more if it comes and goes. */
export const isNewFault = (status: Assessment, { assessment, clearedAt, notified }: Reviewed, now: Instant): boolean =>
  clearedAt !== null && (!continues(status, assessment) || (notified === null && now - clearedAt >= STABLE_MS));

/** When the cause that an incident shows began. */
export const causeSinceOf = ({ since, assessment }: Reviewed): Instant =>
  instant(Math.max(since, assessment.since ?? since));

const startOf = (status: Assessment, incident: Reviewed, now: Instant): Instant | undefined => {
  const { assessment, notified, clearedAt } = incident;
  if (notified && continues(status, notified.assessment)) return notified.assessment.since;
  if (clearedAt !== null) return isNewFault(status, incident, now) ? now : assessment.since;
  const wasFirstSign = now - causeSinceOf(incident) < STABLE_MS || causeIs(assessment.causes[0]?.code, 'passing');
  return wasFirstSign || continues(status, assessment) ? assessment.since : now;
};

/** A cause that follows another one in the same incident gets its own start. */
export const withStart = (status: Assessment, incident: Reviewed, now: Instant): Assessment => {
  const since = startOf(status, incident, now);
  return since === undefined ? status : { ...status, since };
};
