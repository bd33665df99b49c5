import { qdeviceTool } from '../../../src/corosync/tools/qdevice-tool.ts';
import { qnetdListTool, qnetdStatusTool } from '../../../src/corosync/tools/qnetd-tool.ts';
import { quorumtool } from '../../../src/corosync/tools/quorumtool.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import type { ClusterName, NodeId } from '../../../src/kernel/names.ts';
import { deviceFor } from '../../../src/votes/rules/arithmetic.ts';
import { voteState } from '../../../src/votes/rules/evaluate-vote.ts';
import type { VoteState } from '../../../src/votes/rules/vote-state.ts';
import { instant } from '../../../src/kernel/time.ts';
import type { Recording, ToolName } from '../../fixtures/tools/recording.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { outputsOf, recordingOf } from '../recorded.ts';
import { below, firstViolation, pick, type Target } from '../target.ts';

/** The hosts and tools that are read for a two-node cluster. */
const ASKED: readonly (readonly [host: string, tool: ToolName])[] = [
  ['arbiter', 'qnetdList'],
  ['arbiter', 'qnetdStatus'],
  ['duo-1', 'quorumtool'],
  ['duo-1', 'qdevice'],
  ['duo-2', 'quorumtool'],
  ['duo-2', 'qdevice'],
];

type Evidence = readonly ToolOutput[];

const evidenceIn = ({ hosts }: Recording): Evidence =>
  ASKED.map(([host, tool]) => hosts[host]?.outputs[tool] ?? { exitCode: -1, stdout: '', stderr: '' });

const WORLDS: readonly Evidence[] = [
  'two-nodes-healthy',
  'tls-required-on-both',
  'nodes-cut-from-each-other',
  'qnetd-stopped',
  'node-dead',
  'wrong-certificate-on-one',
].map((state) => evidenceIn(recordingOf(state)));
const seeds = textSeeds(outputsOf('quorumtool', 'qdevice', 'qnetdList', 'qnetdStatus').map(({ stdout }) => stdout));

const NOW = instant(1_763_800_000_000);
const NODES = ['duo-1', 'duo-2'];

const outputOf = (evidence: Evidence, host: string, tool: ToolName): ToolOutput =>
  evidence[ASKED.findIndex(([who, what]) => who === host && what === tool)] ?? { exitCode: -1, stdout: '', stderr: '' };

/** Counts the occurrences in a text. */
const count = (text: string, part: string): number => text.split(part).length - 1;

/**
 * Judges a cluster's vote from six outputs, some of them corrupted. `ok` requires the signs of health in every one of them
 * (invariant 21).
 */
const vote: Target<Evidence, VoteState> = {
  name: 'vote-state',
  weight: 3,
  draw: (chance) => {
    // Only the first two worlds are healthy, and few damaged inputs leave them `ok`.
    const world = [...pick(chance() < 0.5 ? WORLDS.slice(0, 2) : WORLDS, chance)];
    do {
      const at = below(world.length, chance);
      const output = chance() < 0.2 ? pick(WORLDS, chance)[at] : world[at];
      if (output) world[at] = { ...output, stdout: mutatedText(output.stdout, chance, seeds) };
    } while (chance() < 0.2);
    return world;
  },
  read: (evidence) =>
    voteState({
      inventory: {
        clusterName: 'duo' as ClusterName,
        nodes: NODES.map((address, index) => ({ id: address, nodeId: (index + 1) as NodeId, address })),
        device: deviceFor(NODES.length),
      },
      arbiter: {
        at: NOW,
        reading: qnetdListTool.parse(outputOf(evidence, 'arbiter', 'qnetdList'), 'arbiter'),
        status: qnetdStatusTool.parse(outputOf(evidence, 'arbiter', 'qnetdStatus'), 'arbiter'),
      },
      nodes: NODES.map((address) => ({
        id: address,
        address,
        at: NOW,
        quorum: quorumtool.parse(outputOf(evidence, address, 'quorumtool'), address),
        device: qdeviceTool.parse(outputOf(evidence, address, 'qdevice'), address),
      })),
      at: NOW,
      limits: { arbiterFreshMs: 1_000, nodeFreshMs: 1_000 },
    }),
  takes: ({ state }) => state === 'ok',
  judge: (evidence, { state }) => {
    if (state !== 'ok') return null;
    const list = outputOf(evidence, 'arbiter', 'qnetdList').stdout;
    const texts = NODES.map((node) => outputOf(evidence, node, 'quorumtool').stdout);
    const devices = NODES.map((node) => outputOf(evidence, node, 'qdevice').stdout);
    return firstViolation(
      ['ok without a cluster of that name at the arbiter', () => count(list, 'Cluster "duo":\n') === 1],
      ['ok without two verified clients', () => count(list, 'Yes (client certificate verified)\n') >= 2],
      ['ok without the vote for both', () => count(list, 'ACK') - count(list, 'NACK') >= 2],
      ['ok without quorum on both nodes', () => texts.every((text) => text.includes('Quorate:          Yes\n'))],
      ['ok without a vote that is cast for both', () => texts.every((text) => count(text, ' A,V,') >= 2)],
      ['ok without three votes', () => texts.every((text) => Number(/^Total votes: +(\d+)$/m.exec(text)?.[1]) === 3)],
      [
        'ok without a connection of both devices',
        () => devices.every((text) => text.includes('State:\t\t\tConnected\n')),
      ],
    );
  },
};

export const voteStateTargets: readonly Target[] = [vote];
