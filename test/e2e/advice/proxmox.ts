import { removeHa, startHa } from '../../lab/ha.ts';
import type { Chapter } from './describe-advice.ts';
import { RECONCILE } from '../advice.ts';
import { inTurn, nodeRuns, onNodes, shadowed, type Action, type Fault } from './faults.ts';
import { arbiterJob, clusterJob, offboard, planOf, reconcile, succeeds } from './requests.ts';

const written = (right: string, wrong: string): Fault => ({
  cause: ({ cluster }) => cluster.edit((text) => text.replace(right, wrong)),
  follow: ({ cluster }) => cluster.edit((text) => text.replace(wrong, right)),
});

const withHa: Action = ({ cluster }) => startHa(cluster.hosts);
const brokenHa = onNodes(shadowed('ha-manager'));

export const PROXMOX: readonly Chapter[] = [
  {
    name: 'an onboarding on Proxmox VE',
    job: clusterJob('onboard'),
    given: succeeds(arbiterJob('prepare-arbiter')),
    obstacles: [
      {
        name: 'a space is missing after a colon',
        ...written('debug: off', 'debug:off'),
        advice: { pve_value_not_one_word: /with a space after the colon/ },
      },
      {
        name: 'a space is missing before a brace',
        ...written('logging {', 'logging{'),
        advice: { pve_brace_not_apart: /Correct the line/ },
      },
      {
        name: 'a section is there twice',
        ...written('debug: off\n', 'debug: off\n}\nlogging {\n'),
        advice: { pve_section_repeated: /Merge the sections/ },
      },
      {
        name: 'pmxcfs has lost corosync',
        cause: nodeRuns('systemctl stop corosync'),
        follow: inTurn(nodeRuns('systemctl start corosync'), ({ cluster }) => cluster.formed()),
        advice: { pve_not_in_step: /Wait until pmxcfs/ },
      },
      {
        name: 'HA cannot be disarmed',
        job: clusterJob('onboard', { disarmHa: true }),
        given: withHa,
        at: 'disarm-ha',
        ...brokenHa,
        advice: { ha_not_disarmed: 'repeat this with `--option disarmHa=false`' },
      },
      {
        name: 'HA cannot be armed',
        job: clusterJob('onboard', { disarmHa: true }),
        given: withHa,
        at: 'arm-ha',
        cause: brokenHa.cause,
        follow: inTurn(
          brokenHa.follow,
          nodeRuns(
            'ha-manager crm-command arm-ha && until ha-manager status | grep "fencing armed"; do sleep 0.5; done',
          ),
          offboard,
        ),
        advice: { ha_not_armed: /run "ha-manager crm-command arm-ha"/ },
      },
    ],
    finish: ({ cluster }) => removeHa(cluster.hosts),
  },
];

export const MISTAKEN_KIND: Chapter = {
  name: 'Proxmox VE is registered as a plain cluster',
  beginsWithoutVote: true,
  cause: (operator) => operator.register({ kind: 'corosync' }),
  ask: planOf(clusterJob('onboard')),
  advice: { is_pve: RECONCILE },
  follow: reconcile,
};
