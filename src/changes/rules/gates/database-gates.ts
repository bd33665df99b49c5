import { error, type Finding } from '../../../kernel/finding.ts';
import { NO_FINDINGS, withoutNulls, type Gate } from './gate.ts';
import { seenArbiter, type SeenNode } from './situation.ts';
import type { DatabaseSituation } from '../../kinds/rotate/rules/situation.ts';
import { DatabaseDirectory } from '../../../corosync/qnetd/nss.ts';

/** Conditions for replacing a cluster's certificates, in addition to the gates of every change. */
export const ROTATION_RULES: readonly Gate<[situation: DatabaseSituation]>[] = [
  {
    because:
      'this service replaces only certificates that it issued; a cluster that was set up by hand has those of other tools',
    check: ({ cluster: { name, onboarded } }) => {
      if (onboarded) return NO_FINDINGS;
      return [error('not_onboarded', name, { reason: 'nothing-to-rotate' })];
    },
  },
  {
    because: 'a certificate is proven against qnetd, so qnetd has to answer',
    check: ({ arbiter }) => {
      const facts = seenArbiter(arbiter);
      return facts === null || facts.status.kind === 'known'
        ? NO_FINDINGS
        : [{ ...facts.status.finding, subject: arbiter.name }];
    },
  },
];

/** Why a database must not be replaced, or null if this service installed it. */
export const databaseObstacle = (database: string, directory: string, subject: string): Finding | null => {
  if (/^link nssdb\.umpire-[\w-]+$/.test(database)) return null;
  return error('foreign_nss_database', subject, {
    reason: 'link-changed',
    path: directory,
    found: database,
    isOfNode: directory === DatabaseDirectory.qdevice,
  });
};

/** Conditions for each node. The device does not have to cast its vote, because a new certificate may be what it needs. */
export const nodeObstacles = ({ address, facts }: SeenNode, directory: string): Finding[] =>
  withoutNulls([databaseObstacle(facts.database, directory, address)]);
