import type { Chapter } from './describe-advice.ts';
import { goOn, pauseAt, untilPaused } from './course.ts';
import { inTurn, untilHealthy, type Action } from './faults.ts';
import { allOf, answerTo, arbiterJob, call, clusterJob, offboard, submit, succeeds } from './requests.ts';

let customerId = '';
const erasure = (name: string) => [() => `POST /v1/customers/${customerId}/erasure`, { name }] as const;
const ofItsQnetd = (kind: string): Action => succeeds(arbiterJob(kind, () => ({ customerId })));
const removeCluster = inTurn(offboard, call('POST /v1/clusters/{cluster}/removal'));

const registerForLeaver: Action = async (operator) => {
  customerId = (await call('POST /v1/customers', { name: 'Leaver' })(operator)).id;
  await operator.register({ customerId });
};

export const ERASURE: Chapter = {
  name: 'a customer is erased too early',
  beginsWithoutVote: true,
  endsWithoutVote: true,
  cause: inTurn(
    registerForLeaver,
    ofItsQnetd('prepare-arbiter'),
    pauseAt('request-key'),
    (operator) => submit(clusterJob('onboard'), operator),
    untilPaused,
  ),
  ask: allOf(answerTo(...erasure('Lever')), answerTo(...erasure('Leaver'))),
  advice: {
    name_not_confirmed: 'give its name exactly',
    cluster_still_there: /Remove the cluster "life" with "umpire remove"/,
    instance_still_there: /with "umpire retire"/,
    job_still_there: 'let its jobs end',
  },
  follow: inTurn(goOn, untilHealthy, removeCluster, ofItsQnetd('retire-instance'), call(...erasure('Leaver'))),
};
