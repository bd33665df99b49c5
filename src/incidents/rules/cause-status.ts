import { isAboutUmpire } from '../../diagnosis/rules/access.ts';
import { KEYS, narrowTo, type Assessment, type Meaning } from '../../diagnosis/rules/cause.ts';
import type { CauseStatus } from './review.ts';

/** With these, a cause that is not seen may still be there. */
const BLIND: readonly Meaning[] = ['unknown', 'voted_but_unseen', 'votes_unknown', 'votes_unaffected'];

/** A cluster whose own tunnels stay away must not keep the incident of the tunnel server open. */
const mayHide = (key: string, assessment: Assessment): boolean => {
  if (key === KEYS.tunnels) return isAboutUmpire(assessment.key);
  // New addresses explain why the nodes have seemed to be away, but not whether they have their quorum again.
  if (assessment.causes[0]?.code === 'renumbered' && !key.startsWith(KEYS.quorum(''))) return false;
  return BLIND.includes(assessment.meaning);
};

/** What the assessment of one cluster or arbiter says about the cause with this key. */
export const statusIn = (key: string, assessment: Assessment | null): CauseStatus => {
  if (assessment === null) return 'over';
  return narrowTo(key, assessment) ?? (mayHide(key, assessment) ? 'unknown' : 'over');
};

/** A site may have several clusters. Each kind of fault, and each jump host, appears once, with the nodes of all clusters that have it. */
const combined = (first: Assessment, all: readonly Assessment[]): Assessment => {
  if (!first.key.startsWith(KEYS.site(''))) return first;
  const byCode = Map.groupBy(
    all.flatMap(({ causes }) => causes),
    ({ code, detail }) => (code === 'jump_host_failed' ? `${code} ${detail}` : code),
  );
  const causes = [...byCode.values()].flatMap((alike) => {
    const culprits = [...new Set(alike.flatMap((cause) => cause.culprits))];
    const hosts = [...new Set(alike.flatMap(({ action }) => action?.hosts ?? []))];
    return alike
      .slice(0, 1)
      .map((cause) => ({ ...cause, culprits, action: cause.action && { ...cause.action, hosts } }));
  });
  return { ...first, causes };
};

/** A cause lasts while any alert shows it. */
export const statusOfAll = (statuses: readonly CauseStatus[]): CauseStatus => {
  const present = statuses.filter((status) => typeof status !== 'string');
  const [first] = present;
  if (first) return combined(first, present);
  return statuses.includes('unknown') ? 'unknown' : 'over';
};
