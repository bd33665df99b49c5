import type { Finding } from '../../kernel/finding.ts';
import { hasProbablyStopped, hasSilentLoneNode } from '../../votes/rules/split-brain.ts';
import { isUnproven } from '../../votes/rules/verdict.ts';
import { jobRequest, umpireCommand } from '../../kernel/action.ts';
import { unseenHosts } from './access-causes.ts';
import { BEHIND_WITH_CHECKS, CUT_OFF } from './access.ts';
import { advise } from './advice.ts';
import { causeIs, KEYS, type Assessment, type Cause, type Meaning } from './cause.ts';
import {
  causeOfFrozenJob,
  continueJob,
  findingsOf,
  has,
  ifWindowsForbidden,
  ofCluster,
  nodesIn,
  ofNodes,
  pathOf,
  type CauseRule,
  type ClusterFacts,
  type Vote,
} from './cluster-facts.ts';
import { blockedConnections, failedArbiter, otherQnetd, unknownClients } from './connection-causes.ts';
import { unwritableDisks } from './disk-causes.ts';
import { absentNodes, changedCluster, forcedVotes, frozenGuests, stoppedDevices, twoVotes } from './node-causes.ts';
import { uninvitedNodes } from './tunnel-causes.ts';
import { outdatedNodes, silentLoneNode, waitingDevices } from './wait-causes.ts';
import { unauthorisedClientsIn } from './strangers.ts';

/** It has the key of unknown clients, so that their alert does not open a second incident. One that is certain comes first. */
const renumberedNodes: CauseRule = (facts) => {
  const found = findingsOf(facts, 'client_at_new_address');
  if (unauthorisedClientsIn(facts.vote.findings).some((finding) => !found.includes(finding))) return [];
  const addresses = found.map(({ params }) => String(params['address']));
  const action = umpireCommand(
    ['reconcile', pathOf(facts), '--address', addresses.join(',')],
    jobRequest('reconcile', { clusterId: facts.id, options: { addresses } }),
  );
  const rest = { key: KEYS.clients(facts.id), detail: addresses.join(', '), action };
  return ofNodes(facts, 'renumbered', nodesIn(facts, found), rest);
};

/** What costs votes comes before what only hides them. */
const RULES: readonly CauseRule[] = [
  forcedVotes,
  silentLoneNode,
  renumberedNodes,
  uninvitedNodes,
  unwritableDisks,
  absentNodes,
  waitingDevices,
  outdatedNodes,
  frozenGuests,
  stoppedDevices,
  failedArbiter,
  otherQnetd,
  blockedConnections,
  unknownClients,
  changedCluster,
  unseenHosts,
];

const isBeingChanged = ({ job }: ClusterFacts): boolean => job?.isFrozen === false && !job.isOfLock;

/** What is left to say if no rule explains why the vote is not ok. @returns null if only a check is overdue */
const remainingCause = (facts: ClusterFacts): Cause | null => {
  const { job, vote } = facts;
  if (vote.state === 'lost') return ofCluster(facts, 'too_few_votes');
  if (isBeingChanged(facts)) return ofCluster(facts, 'job_running');
  // A frozen job holds up no check, as after a start of Umpire.
  if (vote.state === 'unknown') return null;
  if (!job?.isOnCluster || job.isOfLock) return ofCluster(facts, 'views_differ');
  return ofCluster(facts, causeOfFrozenJob(job.finding), {
    key: KEYS.job(job.id),
    action: continueJob(facts, job),
    ...ifWindowsForbidden(facts),
  });
};

const causesIn = (facts: ClusterFacts): readonly Cause[] => {
  // The other causes would advise bringing back the very nodes that have to stop.
  const worst = twoVotes(facts);
  if (worst.length > 0) return worst;
  const isChanging = isBeingChanged(facts) && facts.vote.state !== 'lost';
  return RULES.flatMap((rule) => rule(facts)).filter(({ code }) => !(isChanging && causeIs(code, 'causedByJobs')));
};

const meaningOfUnknown = (facts: ClusterFacts, first: Cause): Meaning => {
  const { findings } = facts.vote;
  if (findingsOf(facts, 'node_is_another').length === facts.nodes.length) return 'not_as_recorded';
  if (first.key === KEYS.tunnels) return 'votes_unaffected';
  if (findings.length > 0 && !isUnproven(findings.map(({ code }) => code))) return 'vote_unconfirmed';
  return first.code === 'only_tunnel_absent' ? 'voted_but_unseen' : 'unknown';
};

/** Only an older reading says that the remaining nodes are quorate, with a vote that the arbiter no longer gives. */
const reliesOnMissingVote = (facts: ClusterFacts): boolean =>
  has(facts, 'views_disagree') &&
  has(facts, 'cluster_absent_at_arbiter') &&
  2 * findingsOf(facts, 'node_offline').length >= facts.nodes.length;

const meaningOf = (facts: ClusterFacts, first: Cause): Meaning => {
  const { state, presence } = facts.vote;
  if (has(facts, 'two_quorate_partitions')) return 'runs_twice';
  if (has(facts, 'nodes_on_two_qnetds')) return 'may_run_twice';
  if (state === 'lost') return 'stopped';
  if (hasSilentLoneNode(facts.vote)) return 'may_run_alone';
  if (hasProbablyStopped(facts.vote)) return 'probably_stopped';
  if (state === 'unknown') return meaningOfUnknown(facts, first);
  if (reliesOnMissingVote(facts)) return 'unknown';
  if (first.code === 'other_qnetd') return 'voted_elsewhere';
  if (has(facts, 'one_failure_from_loss')) return 'next_failure_stops_it';
  return presence === 'absent' ? 'vote_missing' : 'still_quorate';
};

/** The cluster has stopped, or probably has, or has two votes. */
export const showsQuorumProblem = (vote: Vote): boolean => vote.state === 'lost' || hasProbablyStopped(vote);

/** @returns null if its vote is ok */
export const assessCluster = (facts: ClusterFacts): Assessment | null => {
  const { job, vote } = facts;
  if (vote.state === 'ok') return null;
  const isAboutQuorum = showsQuorumProblem(vote);
  if (facts.isUmpireCutOff && vote.state === 'unknown' && !isAboutQuorum) return CUT_OFF;
  const named = causesIn(facts);
  const lock = job?.isOnCluster ? { action: job.isFrozen ? continueJob(facts, job) : null } : null;
  const conditions = { ...facts, findings: vote.findings, lock };
  const causes = advise(named.length > 0 ? named : [remainingCause(facts) ?? []].flat(), vote.findings, conditions);
  const [first] = causes;
  if (!first) return BEHIND_WITH_CHECKS;
  const key = isAboutQuorum ? KEYS.quorum(facts.id) : first.key;
  return { key, causes, meaning: meaningOf(facts, first) };
};

/** A cluster that is not onboarded is expected to lack the vote. Only two votes and a held device are a problem there too. */
export const concernsAnyCluster = (findings: readonly Finding[]): boolean =>
  findings.some(({ code }) => ['two_quorate_partitions', 'nodes_on_two_qnetds', 'device_held'].includes(code));
