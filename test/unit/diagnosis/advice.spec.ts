import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AlertRuleName } from '../../../src/alerts/rules/rule.ts';
import { assessCluster } from '../../../src/diagnosis/rules/assess-cluster.ts';
import { causeIs, narrowTo, type Assessment } from '../../../src/diagnosis/rules/cause.ts';
import type { ClusterFacts } from '../../../src/diagnosis/rules/cluster-facts.ts';
import { diagnosisOf, type Diagnosis } from '../../../src/diagnosis/rules/diagnosis.ts';
import { assessAlert, type MemberAlert } from '../../../src/incidents/rules/alert-cause.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import { actionFor } from '../../../src/kernel/findings/catalogue.ts';
import type { DeviceWait } from '../../../src/kernel/findings/device-wait.ts';
import { nodeId, type ClusterName } from '../../../src/kernel/names.ts';
import { deviceFor } from '../../../src/votes/rules/arithmetic.ts';
import { voteState } from '../../../src/votes/rules/evaluate-vote.ts';
import type { ClusterViews, NodeView } from '../../../src/votes/rules/views.ts';
import { parseArbiterReading, parseNodeReading, type RawReading } from '../../../src/votes/store/raw-reading.ts';
import { HOSTS, RECORDING_FILE, type FaultRecording } from '../../fixtures/faults/recording.ts';
import { recordingFile, RELEASES, type OutageRecording } from '../../fixtures/outages/recording.ts';
import { repeats } from '../../runner/selection.ts';
import { anyError } from '../any-finding.ts';
import { singleFaults } from '../votes/rules/faulty-worlds.ts';
import * as w from '../votes/rules/worlds.ts';
import { DUO } from './duo.ts';
import { JOB_KINDS, RECORDED_QNETD, refusalOf, type JobKind } from './real-gates.ts';

const SEED = 77;
const VAGUE_ALERTS: readonly AlertRuleName[] = ['vote_absent', 'next_failure_fatal', 'vote_unknown', 'vote_at_risk'];
const CERTIFICATE_ALERT = 'certificate_ends_soon';

const factsOf = (views: ClusterViews, more: Partial<ClusterFacts> = {}): ClusterFacts => {
  const { host, port } = RECORDED_QNETD;
  const vote = voteState({ ...views, inventory: { qnetd: { host, port, ports: [port] }, ...views.inventory } });
  return {
    ...DUO,
    nodes: views.inventory.nodes.map(({ address }) => ({
      subject: address,
      name: address,
      isRefused: false,
      login: null,
    })),
    qnetd: { port, unit: 'corosync-qnetd.service' },
    vote: { ...vote, arbiterVote: vote.arbiter.vote },
    ...more,
  };
};

const ofAlert = (rule: AlertRuleName, facts: ClusterFacts): Assessment => {
  const { findings } = facts.vote;
  return assessAlert({ rule, findings } as MemberAlert, { ...facts, nodes: [], findings }, 'key');
};

/** Everything that an incident about this cluster may show: each of its keys, and each alert that no cause explains. */
const diagnosesOf = (facts: ClusterFacts): Diagnosis[] => {
  const whole = assessCluster(facts);
  const parts = whole?.causes.flatMap(({ key }) => narrowTo(key, whole) ?? []) ?? [];
  const alerts = [...(whole ? VAGUE_ALERTS : []), CERTIFICATE_ALERT] as const;
  const all = [...(whole ? [whole] : []), ...parts, ...alerts.map((rule) => ofAlert(rule, facts))];
  return all.map((assessment) => diagnosisOf(assessment, 'provider'));
};

const hasJob = ({ code, subject, params }: Finding): boolean =>
  Boolean(
    actionFor(code, { subject, params, clusterId: 'c1', arbiterId: null, jobId: null, isAboutNode: true })?.request,
  );

const kindIn = ({ action }: Diagnosis): JobKind | undefined =>
  JOB_KINDS.find((kind) => kind === action?.request?.body['kind']);

const expectExplained = (facts: ClusterFacts): void => {
  const faults = facts.vote.findings.filter(({ severity }) => severity !== 'info');
  const context = faults.map(({ code }) => code).join();
  if (faults.length > 0)
    for (const { what } of diagnosesOf(facts)) expect(what, context).not.toContain('does not know why');
  const first = assessCluster(facts)?.causes[0];
  if (faults.some(hasJob)) expect(causeIs(first?.code, 'unexplained'), `${first?.code} above ${context}`).toBe(false);
};

/** @returns the kinds of job that were offered */
const expectAllowed = (views: ClusterViews, facts: ClusterFacts, qnetd = RECORDED_QNETD): JobKind[] => {
  const kinds = [...new Set(diagnosesOf(facts).flatMap((diagnosis) => kindIn(diagnosis) ?? []))];
  for (const kind of kinds) {
    const refusal = refusalOf(kind, views, qnetd).map(({ code }) => code);
    expect(refusal, `${kind} with ${facts.vote.findings.map(({ code }) => code).join()}`).toEqual([]);
  }
  return kinds;
};

const onNode =
  (id: number, change: Partial<NodeView>): w.Fault =>
  (views) => ({
    ...views,
    nodes: views.nodes.map((view, at) => (at === id - 1 && 'quorum' in view ? { ...view, ...change } : view)),
  });

const stopped = (id: number, change: Partial<NodeView> = {}): w.Fault =>
  w.faults(
    w.withOwnRow(id, (row) => ({ ...row, device: 'not-registered' })),
    w.readingOfNode(id, 'device', 'down'),
    w.withClients((clients) => clients.filter((client) => client.nodeId !== id)),
    onNode(id, change),
  );

const onAll = (fault: (id: number) => w.Fault): w.Fault => w.faults(...[1, 2, 3, 4].map(fault));

const withoutCluster = w.withClusters((clusters) => clusters.filter(({ name }) => name !== w.CLUSTER));
const elsewhere = (net: Parameters<typeof w.withNet>[1]): w.Fault =>
  w.faults(
    onAll((id) => w.withNet(id, net)),
    withoutCluster,
  );

/** What happens to hosts, as opposed to views that no host could show. */
const mishapsOf = (id: number): w.Fault[] => [
  stopped(id),
  stopped(id, { details: { obstacle: 'package_manager_running' } }),
  stopped(id, { details: { obstacle: 'device_not_installed' } }),
  stopped(id, { hold: 'lasting' }),
  w.faults(w.readingOfNode(id, 'quorum', 'down'), stopped(id)),
  w.unreachable(id),
  w.readingOfNode(id, 'quorum', 'unreadable'),
  w.withForcedVotes(id, 'alone'),
  w.withNet(id, { tlsActive: { active: false, certificateSent: false } }),
  w.withNet(id, { algorithm: 'lms' }),
  w.faults(w.withNet(id, { state: 'connecting' }), onNode(id, { details: { lastAttempt: 'handshake_failed' } })),
];

const situations = fc.integer({ min: 2, max: 4 }).chain((nodeCount) => {
  const ids = Array.from({ length: nodeCount }, (_, index) => index + 1);
  const conditions: Omit<w.Condition, 'nodeCount'>[] = [
    { down: [nodeCount] },
    { arbiter: 'down' },
    { disconnected: [1] },
    { disconnected: ids },
    { partitions: [[1], ids.slice(1)] },
  ];
  const ofAll = [onAll(w.withoutDeviceSection), elsewhere({ port: 5500 }), w.arbiterReading('unreadable')];
  return fc
    .tuple(
      fc.oneof(fc.constant({}), fc.constantFrom(...conditions)),
      fc.shuffledSubarray([...ids.flatMap(mishapsOf), ...ofAll], { maxLength: 3 }),
      fc.boolean(),
    )
    .map(([condition, mishaps, isRefused]) => ({
      views: w.faults(...mishaps)(w.world({ nodeCount, ...condition })),
      isRefused,
    }));
});

// Ten times the trials take over four minutes on a busy machine.
describe('in generated situations', { timeout: 900_000 }, () => {
  it('no job is offered that the real gates refuse, and each kind is offered in some', async () => {
    const offered: JobKind[] = [];
    const property = fc.property(situations, ({ views, isRefused }) => {
      const facts = factsOf(views);
      offered.push(...expectAllowed(views, { ...facts, nodes: facts.nodes.map((node) => ({ ...node, isRefused })) }));
      expectExplained(facts);
    });
    await fc.assert(property, { seed: SEED, numRuns: repeats(10_000) });
    expect(new Set(offered)).toEqual(new Set(JOB_KINDS));
  });

  it('no remedy is hidden, whatever the views contradict', async () => {
    const property = fc.property(fc.shuffledSubarray([...singleFaults], { minLength: 1, maxLength: 3 }), (chosen) =>
      expectExplained(factsOf(w.faults(...chosen.map(({ fault }) => fault))(w.world({ nodeCount: 4 })))),
    );
    await fc.assert(property, { seed: SEED, numRuns: repeats(10_000) });
  });
});

describe('with recorded readings', () => {
  const AWAY: RawReading = { unreachable: anyError('ssh_connect_timeout', '', 'No answer.') };

  const seen = new Set<string>();

  /** Hosts are read at different moments, so any reading of one may meet any of another. */
  const expectOfAll = (byHost: readonly (readonly RawReading[])[]): void => {
    const [lists = [], ...ofNodes] = byHost;
    const [ones = [], twos = []] = ofNodes.map((readings, at) => {
      const address = `192.168.1.1${at + 1}`;
      return readings.map((raw): NodeView => ({ ...parseNodeReading(raw, address), id: address, address, at: w.NOW }));
    });
    const [net] = [...ones, ...twos].flatMap((view) =>
      'device' in view && view.device.kind === 'known' ? view.device.value.net : [],
    );
    const { host, port, clusterName } = net ?? expect.fail('no device was recorded');
    for (const list of lists.map(parseArbiterReading))
      for (const nodes of ones.flatMap((one) => twos.map((two) => [one, two]))) {
        const inventory = {
          clusterName: clusterName as ClusterName,
          device: deviceFor(2),
          qnetd: { host, port, ports: [port] },
          nodes: nodes.map(({ id, address }, at) => ({ id, address, nodeId: nodeId(at + 1), isRouted: true })),
        };
        const views = { inventory, arbiter: { ...list, at: w.NOW }, nodes, at: w.NOW, limits: w.LIMITS };
        const facts = factsOf(views);
        const situation = JSON.stringify(
          facts.vote.findings.map(({ code, subject, params }) => [code, subject, params['reason']]),
        );
        if (seen.has(situation)) continue;
        seen.add(situation);
        expectExplained(facts);
        expectAllowed(views, facts, { host, port });
      }
  };

  const { outputs, faults } = JSON.parse(readFileSync(RECORDING_FILE, 'utf8')) as FaultRecording;
  it.each(Object.entries(faults))('both hold while %s', (_, { hosts }) =>
    expectOfAll(
      HOSTS.map((host) =>
        [...new Map(hosts[host].map(({ sections }) => [JSON.stringify(sections), sections])).values()].map((sections) =>
          sections
            ? ({
                tools: Object.fromEntries(Object.entries(sections).map(([name, at]) => [name, outputs[at]])),
              } as RawReading)
            : AWAY,
        ),
      ),
    ),
  );

  it.each(RELEASES)('both hold in the outages on Debian %s', (release) => {
    const recording = JSON.parse(readFileSync(recordingFile(release), 'utf8')) as OutageRecording;
    for (const readings of Object.values(recording)) {
      const all = [...(recording['all is well'] ?? []), ...readings];
      expectOfAll((['arbiter', 1, 2] as const).map((host) => all.filter((reading) => reading.host === host)));
    }
  });
});

describe('the advice', () => {
  const diagnose = (fault: w.Fault, more: Partial<ClusterFacts> = {}, condition: w.Condition = { nodeCount: 2 }) =>
    diagnosisOf(assessCluster(factsOf(fault(w.world(condition)), more)) as Assessment, 'provider');
  const RECONCILE = { command: 'umpire reconcile Acme/duo' };

  it('says what a job waits for', () => {
    expect(diagnose(w.faults(onAll(w.withoutDeviceSection), w.arbiterReading('down')))).toMatchObject({
      cause: 'device_removed',
      next: expect.stringContaining('only when the arbiter and its qnetd answer'),
      action: null,
    });
  });

  it('has no job for hosts that have stopped answering', () => {
    const earlier = assessCluster(factsOf(stopped(2)(w.world({ nodeCount: 2 })))) as Assessment;
    expect(diagnosisOf(earlier, 'provider').action).not.toBeNull();
    expect(diagnosisOf({ ...earlier, isUnseen: true }, 'provider').action).toBeNull();
  });

  it('is that of the finding if no rule names a cause', () => {
    expect(diagnose(w.withOwnRow(2, (row) => ({ ...row, device: 'not-registered' })))).toMatchObject({
      reason: 'named_by_finding',
      what: 'Cluster duo has a problem with its vote: No quorum device is registered on node 2 (10.77.1.2) (NR).',
      action: { command: 'umpire start-device Acme/duo' },
    });
  });

  it.each([
    ['device_stopped', null, stopped(2)],
    ['device_stopped', 'packages_changing', stopped(2, { details: { obstacle: 'package_manager_running' } })],
    ['device_stopped', 'device_not_installed', stopped(2, { details: { obstacle: 'device_not_installed' } })],
    [
      'corosync_stopped',
      'packages_changing',
      w.faults(w.readingOfNode(2, 'quorum', 'down'), stopped(2, { details: { obstacle: 'package_manager_running' } })),
    ],
  ])('comes with the released cause %s, beside the reason %s', (cause, reason, fault) => {
    expect(diagnose(fault)).toMatchObject({ cause, reason });
  });

  describe('beside a node that is away (invariant 47)', () => {
    const ALONE: w.Condition = { nodeCount: 2, down: [2], arbiter: 'down' };
    const withArbiter: w.Fault = (views) => ({ ...views, arbiter: w.world({ nodeCount: 2, down: [1, 2] }).arbiter });
    const waiting = (wait: DeviceWait) => diagnose(w.faults(withArbiter, stopped(1, { details: { wait } })), {}, ALONE);

    it.each<[DeviceWait, RegExp, RegExp]>([
      [{ waitsFor: 'nodes', minutesLeft: 3 }, /is down.* waits up to 3 min more/, /^Switch the other nodes on/],
      [{ waitsFor: 'arbiter' }, /is down.* until the arbiter has answered for 30 seconds/, /connection from the site/],
      [{ waitsFor: 'lone-node' }, /^10.77.1.2 does not answer. It was running alone, and may still be/, /on site/],
    ])('explains a wait, and offers no start: %j', (wait, what, next) => {
      const diagnosis = waiting(wait);
      expect(diagnosis).toMatchObject({ cause: 'node_down', what: expect.stringMatching(what), action: null });
      expect(diagnosis.next).toMatch(next);
      expect(diagnosis.next).toMatch(/Only if somebody has seen.* "umpire-alone" on 10.77.1.1, or add --other-nodes/);
    });

    it('does not say that the cluster has stopped if that node was running alone', () => {
      expect(waiting({ waitsFor: 'lone-node' }).meaning).toContain('may still be running');
    });

    it('says that a node which has stopped waiting may have outdated data', () => {
      expect(diagnose(onNode(1, { details: { mayBeOutdated: true } }), {}, { nodeCount: 2, down: [2] })).toMatchObject({
        cause: 'node_down',
        what: expect.stringMatching(/^10.77.1.2 is down.* the data on 10.77.1.1 may be outdated.$/),
      });
    });
  });

  it('is to reconcile, and not to bring back a node that was taken off the list', () => {
    const shorter = onAll((id) =>
      w.withDevice(id, (one) => ({ ...one, configuredNodes: one.configuredNodes.slice(0, 2) })),
    );
    expect(diagnose(shorter, {}, { nodeCount: 3, down: [3] })).toMatchObject({
      cause: 'cluster_changed',
      action: RECONCILE,
    });
  });

  it('is to lift the restriction before a node is added on Proxmox VE, but not elsewhere', () => {
    const joined = w.withInventory((inventory) => ({ ...inventory, nodes: inventory.nodes.slice(0, 2) }));
    const actionOn = (kind: ClusterFacts['kind'], callsIn: boolean) =>
      diagnose(joined, { kind, callsIn, isRestricted: true }, { nodeCount: 3 }).action?.command;
    expect([actionOn('pve', true), actionOn('pve', false)]).toEqual(Array(2).fill('umpire restrict Acme/duo --lift'));
    expect([actionOn('corosync', true), actionOn('corosync', false)]).toEqual([
      'umpire invite --cluster Acme/duo',
      RECONCILE.command,
    ]);
  });

  it('names another qnetd, but not an earlier vote address that does not answer', () => {
    expect(diagnose(elsewhere({ host: '192.0.2.9' }))).toMatchObject({
      what: 'Cluster duo gets its vote from 192.0.2.9:5403, which is not its qnetd on record.',
      next: expect.stringContaining('"umpire forget Acme/duo"'),
      action: RECONCILE,
    });
    const silent = { host: '192.0.2.9', state: 'connecting' } as const;
    expect(diagnose(elsewhere({ ...silent, tls: 'supported' })).cause).toBe('other_qnetd_silent');
    expect(diagnose(elsewhere(silent), {}, { nodeCount: 2, disconnected: [1, 2] }).cause).toBe('device_disconnected');
    expect(
      assessCluster(factsOf(onAll((id) => w.withNet(id, { host: '192.0.2.9' }))(w.world({ nodeCount: 2 })))),
    ).toBeNull();
  });
});
