import type { Field } from '../../parts/field.tsx';
import { isMsp } from '../../service/session.ts';
import type { Cluster, JobSummary, NewJob } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const check = (name: string, label: string): Field => ({ name, label, type: 'check' });
const optional = (name: string, label: string, more: Partial<Field> = {}): Field => ({
  name,
  label,
  isOptional: true,
  ...more,
});

const RESTORE = optional('restoreAfterSeconds', t('Seconds until the nodes restore themselves if Umpire disappears'), {
  type: 'number',
});
const DISARM_HA = check('disarmHa', t('Disarm HA during the job'));
const ADJUST_SBD = check('adjustSbd', t('Adjust the timeouts of SBD'));
const ARBITER_GONE = check('arbiterGone', t('The arbiter is gone for good'));
const TO = optional('to', t('qnetd'), { options: { own: t('the customer’s own'), shared: t('the shared one') } });
const CA = { name: 'caId', label: t('Id of the CA'), hint: `${t('Certificates')} → ${t('CAs')} → ${t('Details')}` };

const REVOCATION: readonly Field[] = [
  optional('reason', t('Reason'), {
    options: {
      keyCompromise: t('its key may have been stolen'),
      affiliationChanged: t('the node has another owner'),
      superseded: t('replaced'),
      cessationOfOperation: t('the node is out of service'),
      privilegeWithdrawn: t('the node may no longer connect'),
    },
  }),
  check('now', t('End its connections at once')),
];

/** The options of each kind of job, except those that the page supplies: the customer, and accepting the risks of an odd cluster. */
const JOB_OPTIONS: Readonly<Record<JobSummary['kind'], readonly Field[]>> = {
  onboard: [ADJUST_SBD, DISARM_HA, RESTORE],
  reconcile: [
    optional('deadNodes', t('Addresses of nodes that are gone for good'), { type: 'words' }),
    optional('addresses', t('SSH addresses of new nodes'), { type: 'words' }),
    optional('hostKeys', t('Fingerprints of new nodes'), { type: 'words' }),
    check('nodesWillChange', t('A node is about to join or leave')),
    optional('toArbiterId', t('Move to this arbiter'), { type: 'arbiter' }),
    TO,
    check('keepStockQnetd', t('Keep Debian’s own qnetd running')),
    check('oldHostIsOff', t('I have made sure that the old host is off and stays off')),
    ADJUST_SBD,
    DISARM_HA,
    RESTORE,
  ],
  offboard: [
    check('removePackages', t('Remove the packages')),
    optional('absentNodes', t('Addresses of nodes that are away'), { type: 'words' }),
    ARBITER_GONE,
    DISARM_HA,
    RESTORE,
  ],
  move: [TO, DISARM_HA, RESTORE],
  rotate: [
    optional('proof', t('Proof that they work'), {
      options: { handshake: t('a TLS handshake'), restart: t('a restart') },
    }),
  ],
  revoke: REVOCATION,
  'install-agent': [{ name: 'reportTo', label: t('Address at which the nodes reach Umpire'), value: location.origin }],
  firewall: [
    { ...check('on', t('Admit only the nodes')), value: true },
    optional('alsoAdmit', t('Fixed addresses or ranges to add, such as 198.51.100.0/24'), { type: 'words' }),
    optional('admit', t('Addresses or ranges that replace those added earlier'), { type: 'words' }),
  ],
  redirect: [
    { ...check('on', t('The nodes dial port 443')), value: true },
    optional('sources', t('Fixed addresses or ranges of the customer’s sites'), { type: 'words' }),
  ],
  'retire-instance': [ARBITER_GONE],
  'trust-ca': [CA],
  'distrust-ca': [CA],
  restrict: [check('lift', t('Lift the restriction'))],
  verify: [],
  'start-device': [check('otherNodesAreOff', t('Somebody has seen that the missing nodes are switched off'))],
  'drain-node': [],
  'return-node': [],
  'remove-agent': [],
  'prepare-arbiter': [],
  'prove-arbiter': [],
  'sync-standby': [],
};

/** A customer's token sees no arbiters. */
export const optionsOfJob = ({ kind, options: given }: NewJob, nodes: Cluster['nodes'] = []): readonly Field[] => {
  const options = Object.fromEntries(nodes.map(({ id, name, address }) => [id, name ?? address]));
  const fields = JOB_OPTIONS[kind].filter(({ type }) => type !== 'arbiter' || isMsp());
  const needsNode = kind === 'revoke' && !given?.certificateId;
  return needsNode ? [{ name: 'nodeId', label: t('Used by'), options }, ...fields] : fields;
};
