import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { assessCluster } from '../../../src/diagnosis/rules/assess-cluster.ts';
import { diagnosisOf } from '../../../src/diagnosis/rules/diagnosis.ts';
import { unauthorisedClientsIn } from '../../../src/diagnosis/rules/strangers.ts';
import { nodeId, type ClusterName } from '../../../src/kernel/names.ts';
import { instant } from '../../../src/kernel/time.ts';
import { deviceFor } from '../../../src/votes/rules/arithmetic.ts';
import { clientAddresses, foreignAddressesIn } from '../../../src/votes/rules/client-addresses.ts';
import { voteState } from '../../../src/votes/rules/evaluate-vote.ts';
import { instanceState } from '../../../src/votes/rules/instance-state.ts';
import type { ArbiterView, ClusterViews, NodeView } from '../../../src/votes/rules/views.ts';
import { parseArbiterReading, parseNodeReading } from '../../../src/votes/store/raw-reading.ts';
import {
  recordingFile,
  RELEASES,
  type OutageRecording,
  type RecordedReading,
} from '../../fixtures/outages/recording.ts';
import { anyError } from '../any-finding.ts';
import { LIMITS } from '../votes/rules/worlds.ts';
import { DUO } from './duo.ts';

type Id = 1 | 2;
const IDS = [1, 2] as const;
const CLUSTER = 'office' as ClusterName;
const [OLD, NEW] = ['10.77.1.1', '10.77.1.2'];
const addressOf = (id: Id): string => `192.168.1.1${id}`;

/** A reading that was first seen at `from`, and last at `to`. */
const timed = (from: number, to: number) => ({ at: instant(to), unchanged: { from: instant(from), to: instant(to) } });

const parsedOnce = <Content>(parse: (reading: RecordedReading) => Content) => {
  const known = new Map<RecordedReading, Content>();
  return (reading: RecordedReading): Content => {
    const content = known.get(reading) ?? parse(reading);
    known.set(reading, content);
    return content;
  };
};
const parseNode = parsedOnce((reading) => parseNodeReading(reading, 'node'));
const parseArbiter = parsedOnce(parseArbiterReading);

const ofNode = (id: Id, reading: RecordedReading | null, from = 0, to = from): NodeView => ({
  ...(reading ? parseNode(reading) : { unreachable: anyError('tunnel_absent', '', 'Away.') }),
  id: String(id),
  address: addressOf(id),
  ...timed(from, to),
});

const viewsOf = (
  arbiter: ArbiterView | null,
  nodes: NodeView[],
  waysIn?: ReadonlyMap<string, string>,
): ClusterViews => ({
  inventory: {
    clusterName: CLUSTER,
    device: deviceFor(2),
    nodes: IDS.map((id) => ({
      id: String(id),
      nodeId: nodeId(id),
      address: addressOf(id),
      name: `acme-${id}`,
      isRouted: true,
      wayIn: waysIn?.get(String(id)) ?? OLD,
    })),
  },
  arbiter,
  nodes,
  at: instant(Math.max(arbiter?.at ?? 0, ...nodes.map(({ at }) => at))),
  limits: LIMITS,
});

const diagnose = (views: ClusterViews) => {
  const vote = voteState(views);
  const assessment = assessCluster({
    ...DUO,
    name: CLUSTER,
    nodes: IDS.map((id) => ({ subject: addressOf(id), name: `acme-${id}`, isRefused: false, login: null })),
    qnetd: { port: 5403, unit: 'corosync-qnetd.service' },
    vote: { ...vote, arbiterVote: vote.arbiter.vote },
  });
  return assessment && diagnosisOf(assessment, 'provider');
};

describe.each(RELEASES)('what real daemons show on Debian %s', (release) => {
  const recording = JSON.parse(readFileSync(recordingFile(release), 'utf8')) as OutageRecording;
  const readingsOf = (event: string, host: RecordedReading['host']): RecordedReading[] =>
    (recording[event] ?? []).filter((reading) => reading.host === host);
  const firstOf = (event: string, host: RecordedReading['host']): RecordedReading =>
    readingsOf(event, host)[0] ?? expect.fail(`${host} was not recorded when ${event}`);
  const well = (host: RecordedReading['host']): RecordedReading => firstOf('all is well', host);

  describe('when a node is absent', () => {
    const without = (survivor: RecordedReading): ClusterViews => viewsOf(null, [ofNode(1, survivor), ofNode(2, null)]);

    it.each([
      ['corosync is stopped', 'node_shut_down'],
      ['a node is shut down', 'node_shut_down'],
      ['a node loses power after a clean shutdown', 'node_down'],
      ['a node is cut off', 'node_down'],
    ])('because %s, the cause is %s', (event, cause) => {
      expect(diagnose(without(firstOf(event, 1)))).toMatchObject({ cause, culprits: ['acme-2'] });
    });

    it('a log that ends with an earlier shutdown excuses no crash', () => {
      const crash = firstOf('a node loses power after a clean shutdown', 1);
      const membershipLog = firstOf('a node is shut down', 1).tools['membershipLog'] ?? expect.fail('no log');
      expect(diagnose(without({ ...crash, tools: { ...crash.tools, membershipLog } }))?.cause).toBe('node_down');
    });

    it.each([
      ['the same absence', 'a node is shut down', 'node_shut_down'],
      ['a later crash', 'a node loses power after a clean shutdown', 'node_down'],
    ])('after a shutdown, an agent’s report of %s counts', (_what, event, cause) => {
      const { quorum, device } = firstOf(event, 1).tools;
      const report = { ...well(1), tools: { quorum, device } as RecordedReading['tools'] };
      const views = without(firstOf('a node is shut down', 1));
      const nodes = [...views.nodes, { ...ofNode(1, report, 1_000), source: 'push' as const }];
      expect(diagnose({ ...views, nodes })?.cause).toBe(cause);
    });
  });

  describe('when a device is not connected', () => {
    const causesWhen = (event: string): (string | undefined)[] => {
      const { reading } = parseArbiter(well('arbiter'));
      const listed = reading.kind === 'known' ? reading.value : [];
      const value = listed.map((one) => ({ ...one, clients: one.clients.filter((client) => client.nodeId === 1) }));
      const arbiter: ArbiterView = { reading: { kind: 'known', value }, ...timed(0, 0) };
      return readingsOf(event, 2).map((two) => diagnose(viewsOf(arbiter, [ofNode(1, well(1)), ofNode(2, two)]))?.cause);
    };

    it.each([
      ['the certificate is refused', 'certificate_refused'],
      ['the port is blocked', 'port_blocked'],
    ])('because %s, that is named', (event, cause) => {
      expect(causesWhen(event).at(-1)).toBe(cause);
    });

    it.each(['every handshake is reset', 'the outside address changes', 'qnetd restarts after that'])(
      'because %s, no certificate is blamed',
      (event) => {
        expect(causesWhen(event)).toContain('device_disconnected');
        expect(causesWhen(event)).not.toContain('certificate_refused');
      },
    );

    it.each(['every handshake is reset', 'the outside address changes'])('because %s, no port is blamed', (event) => {
      expect(causesWhen(event)).not.toContain('port_blocked');
    });
  });

  describe('when the outside address changes', () => {
    const EVENT = 'the outside address changes';
    const shownAt = (host: RecordedReading['host'], ms: number): RecordedReading =>
      readingsOf(EVENT, host).findLast(({ askedMs }) => askedMs <= ms) ?? well(host);

    /** Reads the hosts as the service does. @param nodesEverySeconds null if the tunnels stay away */
    const replay = (phase: number, nodesEverySeconds: number | null) => {
      const waysIn = new Map<string, string>();
      const seen = new Map<RecordedReading['host'], { reading: RecordedReading; from: number; to: number }>();
      const read = (host: RecordedReading['host'], ms: number): void => {
        const [reading, before] = [shownAt(host, ms), seen.get(host)];
        seen.set(host, { reading, from: before?.reading === reading ? before.from : ms, to: ms });
      };
      return Array.from({ length: 40 }, (_, index) => index - 5).map((second) => {
        if (second === -5 || second % 5 === phase) read('arbiter', second * 1_000);
        for (const id of IDS)
          if (nodesEverySeconds && (second === -5 || (second + id) % nodesEverySeconds === 0)) read(id, second * 1_000);
        const list = seen.get('arbiter') ?? expect.fail('the arbiter was not read');
        const content = parseArbiter(list.reading);
        const nodes = IDS.map((id) => ofNode(id, seen.get(id)?.reading ?? null, seen.get(id)?.from, seen.get(id)?.to));
        const views = viewsOf({ ...content, ...timed(list.from, list.to) }, nodes, waysIn);
        const vote = voteState(views);
        const known = views.inventory.nodes.map((node) => ({ ...node, addresses: [node.address] }));
        const instance = instanceState(content, [
          { name: CLUSTER, nodes: known, foreignAddresses: foreignAddressesIn(vote) },
        ]);
        for (const [id, address] of clientAddresses(views, vote, [])) waysIn.set(id, address);
        return { findings: [...vote.findings, ...instance.findings], views, waysIn };
      });
    };
    const replays = () => [0, 1, 2, 3, 4].flatMap((phase) => [2, 7, 60, null].map((every) => replay(phase, every)));

    it('qnetd lists the old and the new address at once', () => {
      const lists = readingsOf(EVENT, 'arbiter').map(({ tools }) => tools['clients']?.stdout ?? '');
      expect(lists.filter((list) => list.includes(`${OLD}:`) && list.includes(`${NEW}:`))).not.toEqual([]);
    });

    it('no order of the readings shows an intruder, and the new address is recorded', () => {
      for (const steps of replays()) {
        expect(unauthorisedClientsIn(steps.flatMap(({ findings }) => findings))).toEqual([]);
        expect([...(steps.at(-1)?.waysIn.values() ?? [])]).toEqual([NEW, NEW]);
      }
    });

    it('Umpire says so once it knows', () => {
      const knowing = replays()
        .flat()
        .filter(({ findings }) => findings.some(({ code }) => code === 'site_address_changed'));
      expect(knowing.map(({ views }) => diagnose(views)?.what)).toContain(
        `The site’s address changed, and the nodes of cluster office are reconnecting from ${NEW}.`,
      );
    });
  });
});
