import type { JobSummary } from '../service/umpire.ts';
import { JOB_KINDS } from '../words/terms.ts';
import { t } from '../words/translate.ts';

type Kind = JobSummary['kind'];

/** When to choose each kind of job. */
const PURPOSES: Readonly<Record<Kind, string>> = {
  onboard: t('Gives the cluster the arbiter’s vote, without downtime.'),
  verify: t('Checks that the vote works. Changes nothing.'),
  'start-device': t('On each node where it has stopped.'),
  'drain-node': t('Only a reboot lock starts it.'),
  'return-node': t('Only a reboot lock starts it.'),
  reconcile: t('After a node has joined, left or been installed again, or if the vote is broken.'),
  rotate: t('Now, instead of at the next automatic renewal.'),
  move: t('Between the shared qnetd and the customer’s own.'),
  'install-agent': t('The nodes then report to Umpire by themselves.'),
  'remove-agent': t('Umpire then reads the nodes only over SSH.'),
  restrict: t('Only scripts on the allow-list then run on the nodes, unless an access window is open.'),
  revoke: t('If a node’s key has been stolen.'),
  offboard: t('The cluster then runs without an arbiter.'),
  'prepare-arbiter': t('Also repairs one that has stopped.'),
  firewall: t('Only for sites with fixed addresses.'),
  redirect: t('Only for sites with fixed addresses.'),
  'prove-arbiter': t('Connects to it as a node would.'),
  'sync-standby': t('Copies its certificates and settings to the standby.'),
  'retire-instance': t('Once no cluster uses it.'),
  'trust-ca': t('One step of replacing a CA by hand.'),
  'distrust-ca': t('One step of replacing a CA by hand.'),
};

interface ChoicesProps {
  readonly title: string;
  readonly kinds: readonly Kind[];
  readonly planOf: (kind: Kind) => string;
  /** For what few people ever need. */
  readonly isFolded?: boolean;
}

/** A group of jobs to choose from, each with its purpose. */
export const JobChoices = ({ title, kinds, planOf, isFolded = false }: ChoicesProps) => {
  const list = (
    <ul class="purposes">
      {kinds.map((kind) => (
        <li>
          <a href={planOf(kind)}>{JOB_KINDS[kind]}</a>
          <small>{PURPOSES[kind]}</small>
        </li>
      ))}
    </ul>
  );
  return isFolded ? (
    <details>
      <summary class="soft">{title}</summary>
      {list}
    </details>
  ) : (
    <div>
      <h3 class="soft">{title}</h3>
      {list}
    </div>
  );
};
