import { KEYS, type CauseCode } from '../../diagnosis/rules/cause.ts';
import { dueTimers } from './due-causes.ts';
import type { Facts } from './facts.ts';
import type { IncidentState, Notified } from './incident-state.ts';
import { lasts, SETTLING_MS, type Sighting } from './sighting.ts';

/** Without the tunnel server the votes are fine, and customers can do nothing. */
const isForCustomers = ({ key, customerId, notified }: IncidentState): boolean =>
  customerId === null && key !== KEYS.tunnels && notified !== null && !notified.isForProviderOnly;

export const codesFor = (customerId: string, { parts, assessment }: Notified): readonly CauseCode[] =>
  parts?.[customerId] ?? assessment.causes.slice(0, 1).map(({ code }) => code);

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
  const [informed, parts] = [new Set(notifiedCustomerIds), new Map<string, CauseCode[]>()];
  for (const [customerId, own] of Map.groupBy(sightings, (one) => one.customerId)) {
    if (customerId === null) continue;
    const known = informed.has(customerId) ? codesFor(customerId, notified) : [];
    const due = own.flatMap((one) => dueTimers(one, known.length === 0, facts)).map(({ code }) => code);
    const hasEnded = own.every((one) => !lasts(one) && facts.now - (one.endedAt ?? facts.now) >= SETTLING_MS);
    // The same timer counts what an arbiter passes through while it boots, so only what the provider was told is news.
    const told = due.filter((code) => notified.assessment.causes.some((cause) => cause.code === code));
    const codes = [told, known, due].find((some) => some.length > 0);
    if (codes && !(hasEnded && incident.clearedAt === null)) parts.set(customerId, [...new Set(codes)]);
  }
  return {
    ...incident,
    notifiedCustomerIds: [...parts.keys()],
    notified: { ...notified, parts: Object.fromEntries(parts) },
  };
};
