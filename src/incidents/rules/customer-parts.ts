import { KEYS, type CauseCode } from '../../diagnosis/rules/cause.ts';
import { dueTimers } from './due-causes.ts';
import type { Facts } from './facts.ts';
import type { IncidentState } from './incident-state.ts';
import { lasts, SETTLING_MS, type Sighting } from './sighting.ts';

/** Without the tunnel server the votes are fine, and customers can do nothing. */
const isForCustomers = ({ key, customerId, notified }: IncidentState): boolean =>
  customerId === null && key !== KEYS.tunnels && notified !== null && !notified.isForProviderOnly;

/** Whether the recipients of this part of an incident have been notified. */
export const isToldOf = ({ customerId }: Sighting, incident: IncidentState): boolean =>
  isForCustomers(incident) && customerId !== null
    ? incident.notifiedCustomerIds.includes(customerId)
    : incident.notified !== null;

/**
 * A provider-wide incident notifies each customer only about its own clusters: once a fault on one of them has outlasted its grace
 * period, and again once all of them have been healthy for a minute.
 */
export const withCustomerParts = <T extends IncidentState>(
  incident: T,
  sightings: readonly Sighting[],
  facts: Facts,
): T => {
  const { notified, notifiedCustomerIds } = incident;
  if (notified === null || !isForCustomers(incident)) return incident;
  const [informed, parts] = [new Set(notifiedCustomerIds), new Map<string, CauseCode>()];
  for (const [customerId, own] of Map.groupBy(sightings, (one) => one.customerId)) {
    if (customerId === null) continue;
    const known = informed.has(customerId)
      ? (notified.parts?.[customerId] ?? notified.assessment.causes[0]?.code)
      : undefined;
    const due = own.flatMap((one) => dueTimers(one, known === undefined, facts));
    const hasEnded = own.every((one) => !lasts(one) && facts.now - (one.endedAt ?? facts.now) >= SETTLING_MS);
    // The same timer counts what an arbiter passes through while it boots, so only what the provider was told is news.
    const told = notified.assessment.causes.findLast((cause) => due.some((timer) => timer.code === cause.code));
    const code = told?.code ?? known ?? due[0]?.code;
    if (code !== undefined && !(hasEnded && incident.clearedAt === null)) parts.set(customerId, code);
  }
  return {
    ...incident,
    notifiedCustomerIds: [...parts.keys()],
    notified: { ...notified, parts: Object.fromEntries(parts) },
  };
};
