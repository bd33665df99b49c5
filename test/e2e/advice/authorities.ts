import { expect } from 'vitest';
import { campaignOnce } from '../campaign.ts';
import { cancel, goOn, pauseAt, time, untilPaused } from './course.ts';
import type { Chapter } from './describe-advice.ts';
import type { Operator } from '../life/operator.ts';
import { addedAs } from './certificates.ts';
import {
  ARBITER_NSS,
  arbiterRuns,
  inTurn,
  missing,
  NODE_NSS,
  nodeRuns,
  onArbiter,
  onNode,
  readOnly,
  readOnlyArbiter,
  RESTART_QNETD,
  restartDevices,
  shadowed,
  stopped,
  untilHealthy,
  type Action,
  type Fault,
} from './faults.ts';
import {
  allOf,
  answerTo,
  arbiterJob,
  call,
  clusterJob,
  ofCustomer,
  onboarded,
  planOf,
  rotate,
  succeeds,
  theAlerts,
  untilNo,
} from './requests.ts';

const DAY_MS = 86_400_000;

const generation = (wanted: number) => async (operator: Operator) => {
  const { items } = await call<{ items: { id: string; generation: number }[] }>('GET /v1/authorities')(operator);
  return { caId: items.find((ca) => ca.generation === wanted)?.id };
};

let campaignId = '';
const theCampaign = answerTo(() => `GET /v1/campaigns/${campaignId}`);
const tell = (verb: string): Action => call(() => `POST /v1/campaigns/${campaignId}/${verb}`, {});

const begin =
  (kind: string): Action =>
  async (operator) => {
    const { arbiterId } = operator.world.inventory;
    const target = kind === 'rotation' ? { selector: { arbiterId } } : { arbiterId };
    campaignId = (await call('POST /v1/campaigns', { kind, reason: 'a test', ...target })(operator)).id;
  };

const untilDone: Action = async ({ world }) => {
  const hasEnded = ({ state }: { state: string }): boolean => state !== 'running';
  const campaign = await campaignOnce(world.client, campaignId, hasEnded, 180_000).catch(() =>
    world.client.get(`/v1/campaigns/${campaignId}`),
  );
  expect(campaign.state, JSON.stringify(campaign)).toBe('done');
};

/** The job that is paused still runs to its end. */
const abortedAt = (step: string): Action =>
  inTurn(onboarded, pauseAt(step), begin('ca-rollover'), untilPaused, tell('abort'), goOn);

const daysPass =
  (days: number): Action =>
  ({ world }) =>
    time.forward(world.lab, world.service, days * DAY_MS);
const onMovedTime = inTurn(
  ({ world }) => time.takeOver(world.lab, world.service),
  arbiterRuns(RESTART_QNETD),
  restartDevices,
  untilHealthy,
);

const theRenewals = answerTo('GET /v1/renewals');
const frozen: Fault = { cause: call('POST /v1/freeze', { reason: 'a test' }), follow: call('DELETE /v1/freeze') };
const untilRenewed = (code: string): Action => inTurn(rotate, untilNo(code, theAlerts));
const readOnlyDatabase = onNode(readOnly(NODE_NSS));
const moveTo = (to: string): Action => succeeds(clusterJob('reconcile', { to }));
const whileElsewhere = (repair: Action): Action =>
  inTurn(
    succeeds(arbiterJob('prepare-arbiter', ofCustomer)),
    moveTo('own'),
    repair,
    moveTo('shared'),
    succeeds(arbiterJob('retire-instance', ofCustomer)),
  );
const lostVote = onArbiter(stopped('corosync-qnetd'));

export const AUTHORITIES: readonly Chapter[] = [
  {
    name: 'a job of a campaign is cancelled',
    cause: inTurn(pauseAt('build-database'), begin('rotation'), untilPaused, cancel, goOn),
    ask: theCampaign,
    advice: { campaign_member_failed: /before you resume/ },
    follow: inTurn(tell('resume'), untilDone),
  },
  {
    name: 'qnetd stops during a campaign',
    cause: inTurn(pauseAt('delete-old-databases'), begin('rotation'), untilPaused, lostVote.cause),
    ask: theCampaign,
    advice: { vote_lost_during_campaign: /Find the cause before you resume/ },
    follow: inTurn(goOn, lostVote.follow, untilHealthy, tell('resume'), untilDone),
  },
  {
    name: 'the trust in a new CA',
    job: clusterJob('trust-ca', generation(2)),
    given: abortedAt('trust-authority'),
    obstacles: [
      {
        name: 'the CA is unknown',
        job: clusterJob('trust-ca', { caId: crypto.randomUUID() }),
        advice: { ca_not_of_instance: /lists its CAs/ },
      },
      {
        name: 'certutil is missing',
        ...onNode(missing('/usr/bin/certutil')),
        advice: { nss_database_unreadable: /Check that libnss3-tools is installed/ },
      },
      {
        name: 'certutil breaks',
        at: 'trust-authority',
        ...onNode(shadowed('certutil')),
        advice: { ca_not_trusted: '`certutil` failed' },
      },
      {
        name: 'its nickname is taken',
        ...onNode([addedAs('QNet CA 2', NODE_NSS), `certutil -D -n 'QNet CA 2' -d sql:${NODE_NSS}`]),
        advice: { ca_nickname_taken: 'Delete it there' },
      },
    ],
  },
  {
    name: 'the distrust of the old CA',
    job: clusterJob('distrust-ca', generation(1)),
    obstacles: [
      {
        name: 'it still issues certificates',
        follow: inTurn(pauseAt('request-key'), begin('ca-rollover'), untilPaused, tell('pause'), goOn),
        advice: { ca_issues: /with a campaign of kind "ca-rollover"/ },
      },
      {
        name: 'qnetd has a certificate of it',
        follow: succeeds(arbiterJob('rotate')),
        advice: { ca_in_use: /Rotate these certificates first/ },
      },
      {
        name: 'the arbiter turns read-only',
        job: arbiterJob('distrust-ca', generation(1)),
        at: 'distrust-authority',
        ...readOnlyArbiter,
        advice: { ca_still_trusted: 'read-only' },
      },
      {
        name: 'a node turns read-only',
        at: 'delete-authority',
        cause: readOnlyDatabase.cause,
        follow: inTurn(readOnlyDatabase.follow, nodeRuns(`certutil -D -n 'QNet CA' -d sql:${NODE_NSS}`)),
        advice: { ca_still_there: 'read-only', old_ca_kept: '`certutil -D -n` deletes it' },
      },
    ],
    finish: inTurn(tell('resume'), untilDone),
  },
  {
    name: 'the old CA is wanted back',
    ask: planOf(clusterJob('trust-ca', generation(1))),
    advice: { ca_distrusted: /Create the next generation/ },
    follow: inTurn(begin('ca-rollover'), untilDone),
  },
  {
    name: 'someone removes the trust in the CA',
    cause: inTurn(onMovedTime, arbiterRuns(`certutil -M -n 'QNet CA 3' -t ,, -d sql:${ARBITER_NSS}`), daysPass(2)),
    ask: theAlerts,
    advice: { ca_trust_taken: /with "Trust a CA" on the arbiter's page/ },
    follow: inTurn(succeeds(arbiterJob('trust-ca', generation(3))), rotate),
  },
  {
    name: 'a revoked node is still connected',
    cause: succeeds(clusterJob('revoke', { nodeId: 1 })),
    ask: allOf(planOf(arbiterJob('rotate')), theAlerts),
    advice: {
      revoked_but_connected: /rotate the certificates of its cluster/,
      revoked_client_connected: 'rotate its cluster first',
    },
    follow: untilRenewed('revoked_but_connected'),
  },
  {
    name: 'a renewal is cancelled',
    // A renewal is repeated at once if the vote has changed, so the vote has to recover from the jump first.
    cause: inTurn(
      frozen.cause,
      daysPass(250),
      untilHealthy,
      pauseAt('build-database'),
      frozen.follow,
      daysPass(0),
      untilPaused,
      cancel,
      goOn,
    ),
    ask: theRenewals,
    advice: { rotation_left_it_due: 'The next attempt comes by itself' },
    follow: inTurn(daysPass(1), untilNo('rotation_left_it_due', theRenewals)),
  },
  {
    name: 'a freeze is forgotten for months',
    cause: inTurn(frozen.cause, daysPass(350)),
    ask: theAlerts,
    advice: { certificate_ends_soon: /"umpire certificates" says why/ },
    follow: inTurn(frozen.follow, untilRenewed('certificate_ends_soon')),
  },
  {
    name: 'a freeze is forgotten for a year',
    cause: inTurn(succeeds(arbiterJob('rotate')), frozen.cause, daysPass(366)),
    ask: allOf(theAlerts, planOf(arbiterJob('rotate'))),
    advice: {
      certificate_expired: 'with `umpire rotate`',
      client_certificate_ended: /Rotate the certificates of "life" first/,
    },
    follow: inTurn(frozen.follow, untilRenewed('certificate_expired')),
  },
  {
    name: 'a rotation after years without the service',
    job: clusterJob('rotate'),
    obstacles: [
      {
        name: 'the certificates of qnetd and the nodes have expired',
        cause: daysPass(900),
        follow: whileElsewhere(succeeds(arbiterJob('rotate'))),
        advice: { certificate_not_proven: /move its clusters to another qnetd with "umpire move"/ },
      },
      {
        name: 'the CA has expired',
        cause: daysPass(3_660),
        follow: whileElsewhere(inTurn(begin('ca-rollover'), untilDone)),
        advice: { issuer_not_valid: /move its clusters to another qnetd with "umpire move", then replace it/ },
      },
    ],
  },
];
