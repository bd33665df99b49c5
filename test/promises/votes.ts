import type { SafetyPromise } from './promise.ts';

export const VOTES: readonly SafetyPromise[] = [
  {
    never: '**Report a vote as `ok` on old evidence, or on evidence from one side only**.',
    invariants: [21],
    proofs: [
      ['unit/votes/rules/vote-state.spec.ts', 'is ok to the last millisecond of freshness, and not one later'],
      ['unit/votes/rules/vote-state.properties.spec.ts', 'removing a source never yields ok'],
      ['e2e/sites.spec.ts', 'are unreachable without their route, never dead'],
    ],
    more: [['e2e/advice.spec.ts', 'has the vote of its stock device reported']],
    mutations: [
      {
        what: 'uses an old reading of the arbiter',
        file: 'src/votes/rules/evidence.ts',
        from: 'isFresh(arbiter, at, limits.arbiterFreshMs)',
        to: 'isFresh(arbiter, at, 2 * limits.arbiterFreshMs)',
      },
    ],
  },
  {
    never:
      '**Show a time as fine that it could neither see nor reconstruct, or leave out a loss of quorum that the nodes have logged**. [The record](../explanation/record.md) and every report follow the journals of the nodes.',
    invariants: [44],
    proofs: [
      ['unit/votes/events/reconstruct.spec.ts', 'invariant 44'],
      ['features/votes/journals.spec.ts', 'invariant 44'],
      ['e2e/sites.spec.ts', 'have a loss of quorum on record that Umpire could not see'],
    ],
    mutations: [
      {
        what: 'overlooks that a node has lost quorum',
        file: 'src/votes/rules/events/boot-states.ts',
        from: "value: kind === 'quorate'",
        to: "value: kind !== 'stop'",
      },
      {
        what: 'takes a journal without the lines of corosync for proof that nothing happened',
        file: 'src/votes/rules/events/node-states.ts',
        from: 'isComplete(boot, states, cursor, status) ? states',
        to: 'boot ? states',
      },
      {
        what: 'thanks the vote although the cluster had stopped',
        file: 'src/votes/rules/events/saved-by-vote.ts',
        from: " || meanwhile.some(({ kind }) => kind !== 'node_down')",
        to: '',
      },
      {
        what: 'leaves the vote history as Umpire saw it',
        file: 'src/votes/rules/events/corrected-history.ts',
        from: 'if (logged) return isSame(logged, shown) ? shown : logged;',
        to: 'if (logged) return shown;',
        first: ['features/votes/journals.spec.ts', 'invariant 44'],
      },
    ],
  },
  {
    never:
      '**Say that a guest would restart without evidence**. What it [does not understand](../how-to/guests.md) is unknown.',
    invariants: [45],
    proofs: [
      ['unit/guests/start.spec.ts', 'invariant 45'],
      ['unit/guests/placement.spec.ts', 'invariant 45'],
      ['features/guests/predictions.spec.ts', 'are said to survive only on evidence (invariant 45)'],
      ['e2e/guests.spec.ts', 'invariant 45'],
    ],
    mutations: [
      {
        what: 'takes a setting that it does not know for harmless',
        file: 'src/guests/rules/prediction/start.ts',
        from: "return 'setting_unknown';",
        to: 'return null;',
      },
      {
        what: 'takes a local ISO image for present',
        file: 'src/guests/rules/prediction/start.ts',
        from: "? null : 'local_file'",
        to: '? null : null',
      },
      {
        what: 'believes old evidence',
        file: 'src/guests/rules/prediction/predict.ts',
        from: 'now - knowledge.readAt > EVIDENCE_LASTS_MS',
        to: 'now - knowledge.readAt > 2 * EVIDENCE_LASTS_MS',
        first: ['unit/guests/placement.spec.ts', 'older than 15 minutes'],
      },
    ],
  },
  {
    never: "**Let a node's own report improve the state of its vote**.",
    invariants: [21],
    proofs: [
      ['unit/votes/rules/pushes.spec.ts', 'a push can lower the state and never raise it (invariant 21)'],
      ['e2e/agent.spec.ts', 'cannot raise the state again'],
    ],
    mutations: [
      {
        what: 'believes a report that is better than the reading',
        file: 'src/votes/rules/pushes.ts',
        from: 'isWorse(reported, polled) ? reported : polled',
        to: 'reported',
      },
      {
        what: 'takes the survivable losses from a report alone',
        file: 'src/votes/rules/pushes.ts',
        from: 'fewerLosses(polled.lossesSurvived, reported.lossesSurvived)',
        to: 'fewerLosses(worse.lossesSurvived, reported.lossesSurvived)',
      },
    ],
  },
  {
    never:
      '**Answer a question about risk as if a damaged cluster were healthy**. Where the present state is not known, the answer is "unknown".',
    invariants: [35],
    proofs: [
      ['unit/votes/rules/prediction.spec.ts', 'a failure on top of what is broken'],
      ['unit/votes/rules/verdict.spec.ts', 'only a NACK rules out that a silent node has the vote'],
      ['unit/votes/rules/prediction.spec.ts', 'a cluster whose state is not known'],
      ['e2e/what-if.spec.ts', 'A prediction and the failure that follows it (invariant 35)'],
    ],
    more: [
      ['e2e/what-if-larger.spec.ts', 'A prediction for three or four nodes'],
      ['e2e/dashboard.spec.ts', 'answers what-if from the cluster as it is now'],
    ],
    mutations: [
      {
        what: 'assumes that every device is connected',
        file: 'src/votes/rules/present-situation.ts',
        from: "running.filter(({ connection }) => connection === 'disconnected').map(({ id }) => id)",
        to: '[]',
      },
      {
        what: 'takes an undecided vote for a refused one',
        file: 'src/votes/rules/verdict.ts',
        from: "effectiveVote(client) !== 'nack'",
        to: "effectiveVote(client) === 'ack'",
      },
      {
        what: 'predicts although the views come from different rings',
        file: 'src/votes/rules/present-situation.ts',
        from: ' || same.ring !== ring',
        to: '',
      },
    ],
  },
  {
    never:
      '**Let one fault hide another**. Every cause that outlasts its grace period is reported, and none is called resolved while it lasts.',
    invariants: [48],
    proofs: [
      ['unit/incidents/plan-round.spec.ts', '(invariant 48)'],
      ['features/incidents/overlapping-faults.spec.ts', '(invariant 48)'],
      ['e2e/overlapping-faults.spec.ts', '(invariant 48)'],
    ],
    more: [['e2e/overlapping-faults.spec.ts', 'with default settings']],
    mutations: [
      {
        what: 'opens an incident only for the cause that has the alert',
        file: 'src/incidents/rules/own-incident.ts',
        from: '.some(counts)',
        to: '.some(() => false)',
      },
      {
        what: 'ends an incident although its cause shows',
        file: 'src/incidents/rules/ending.ts',
        from: 'lasts(one) || isHeld',
        to: 'isHeld',
      },
      {
        what: 'sends no update about a second fault in the same incident',
        file: 'src/incidents/rules/review.ts',
        from: 'isAfter(NEWS_EVERY_MS)',
        to: 'false',
      },
    ],
  },
  {
    never:
      '**Play down a fault, or advise a step that can stop a cluster**. A message has the [severity](alert-rules.md) of its fault, comes [in time](../how-to/alerts.md#when-you-get-a-message), and its advice touches only what is broken.',
    proofs: [
      ['simulation/messages.spec.ts', 'The messages'],
      ['e2e/overlapping-faults.spec.ts', 'a crash is reported while the other node refuses SSH'],
    ],
    more: [['e2e/advice.spec.ts', 'is healthy again after']],
    mutations: [
      {
        what: 'gives every incident the severity info',
        file: 'src/incidents/rules/review.ts',
        from: 'severityOf(before, sightings, facts)',
        to: "'info'",
        first: ['simulation/messages.spec.ts', 'are critical'],
      },
      {
        what: 'tells a customer to restart both nodes while the arbiter is away',
        file: 'src/diagnosis/rules/words/en.ts',
        from: 'Until then, do not restart any node.',
        to: 'Until then, restart both nodes.',
        first: ['simulation/messages.spec.ts', 'advise nothing'],
      },
      {
        what: 'reports a shutdown after a day',
        file: 'src/incidents/rules/grace-period.ts',
        from: 'shutdown: 10 * MINUTE_MS',
        to: 'shutdown: 1_440 * MINUTE_MS',
        first: ['simulation/messages.spec.ts', 'within 11 minutes'],
      },
    ],
  },
  {
    never:
      '**Send a good heartbeat while an alarm would not arrive**. It needs [every stage from a reading to a receiver](../how-to/alerts.md#watch-umpire-itself) to have worked recently.',
    invariants: [50],
    proofs: [
      ['features/health/alarm-path.spec.ts', 'stops the heartbeat while that loop'],
      ['features/delivery/refusing-receivers.spec.ts', 'in which the only receiver was busy'],
      ['e2e/safeguards.spec.ts', 'fails its heartbeat when a stopped device cannot become an incident'],
    ],
    mutations: [
      {
        what: 'takes a round that has failed for a good one',
        file: 'src/platform/clock/loops.ts',
        from: 'if (this.isRunComplete) this.work',
        to: 'this.work',
      },
      {
        what: 'takes a receiver that stays busy for one that works',
        file: 'src/delivery/silence/silence.store.ts',
        from: 'lasting.has(one.id) || stuck.has(one.id)',
        to: 'lasting.has(one.id)',
        first: ['features/delivery/refusing-receivers.spec.ts', 'in which the only receiver was busy'],
      },
    ],
  },
  {
    never: '**Stop votes when Umpire stops**. Nodes and arbiter talk to each other directly.',
    invariants: [30],
    proofs: [
      ['unit/corosync/scripts/support-files.spec.ts', 'no unit of the vote depends on the tunnel or the agent'],
      ['e2e/tour.spec.ts', 'keeps its votes while the service is dead'],
    ],
    mutations: [
      {
        what: 'restarts the device with the tunnel, which ends with the service',
        file: 'src/corosync/node-support.ts',
        from: '[Service]\nExecStartPre=',
        to: '[Unit]\nPartOf=umpire-tunnel.service\n[Service]\nExecStartPre=',
      },
    ],
  },
];
