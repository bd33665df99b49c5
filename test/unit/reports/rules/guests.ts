import type { GuestVerdict } from '../../../../src/guests/rules/protection.ts';
import type { GuestsInReport, UnprotectedGuest } from '../../../../src/reports/rules/kinds/exposure.ts';

/** A cluster with a sound vote and five guests, of which two have this verdict. */
export const guestsOf = (cluster: string, verdict: GuestVerdict): GuestsInReport => {
  const good = verdict === 'protected' ? 5 : 3;
  const counts = { total: 5, restarting: good, protected: good, unknown: verdict === 'unknown' ? 2 : 0 };
  const none = { total: 0, restarting: 0, protected: 0, unknown: 0 };
  const names = { clusterId: cluster, cluster, customer: 'Bakery' };
  return {
    ...names,
    keepsQuorum: true,
    notNeeded: [],
    followedSince: null,
    verdict,
    counts: verdict === 'not_applicable' ? none : counts,
  };
};

export const guestExposure = (): { guests: GuestsInReport[]; unprotected: UnprotectedGuest[] } => {
  const shop = guestsOf('shop', 'exposed');
  return {
    guests: [shop, guestsOf('office', 'unknown'), guestsOf('mill', 'protected')],
    unprotected: [
      { ...shop, id: 100, name: 'till', guest: 'VM 100 (till)', outcome: 'stays_down', reason: 'local_disk' },
      { ...shop, id: 101, name: 'CT 101', guest: 'CT 101', outcome: 'by_hand', reason: 'not_under_ha' },
    ],
  };
};
