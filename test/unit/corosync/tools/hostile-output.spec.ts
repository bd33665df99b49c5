import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { qdeviceTool } from '../../../../src/corosync/tools/qdevice-tool.ts';
import { LIST_OUTPUT_LIMIT, qnetdListTool, qnetdStatusTool } from '../../../../src/corosync/tools/qnetd-tool.ts';
import { quorumtool } from '../../../../src/corosync/tools/quorumtool.ts';
import { OUTPUT_LIMIT, type OutputLimit } from '../../../../src/corosync/tools/strict-tool.ts';
import type { Tool } from '../../../../src/corosync/tools/tool.ts';
import { printQnetdList } from './print-qnetd-tool.ts';
import { printQuorumStatus } from './print-quorumtool.ts';
import { CLUSTER, world } from '../../votes/rules/worlds.ts';
import { qdevice, qnetdList, qnetdStatus, quorum } from './printed-tools.ts';
import { cpuMs } from '../../../runner/cpu-time.ts';
import { repeats } from '../../../runner/selection.ts';

const SUBJECTS = [quorum, qdevice, qnetdStatus, qnetdList];

const LINES = [
  '',
  'Quorate:          Yes',
  'Quorate:\t\tYes',
  '    Node ID 1:',
  '        Vote:\t\t\tACK (ACK)',
  'Cluster "x":',
];
const BYTES = ['\u0000', '\u001b', '\r', '\n', '\t', ' ', '"', ':', '(', '0', '1', 'f', '-', '�', 'Y'];

type Mutation = (text: string) => string;
const atLine =
  (edit: (lines: string[], at: number) => void, where: number): Mutation =>
  (text) => {
    const lines = text.split('\n');
    edit(lines, where % lines.length);
    return lines.join('\n');
  };
const atByte =
  (edit: (text: string, at: number) => string, where: number): Mutation =>
  (text) =>
    edit(text, where % (text.length + 1));

/** Deletes, doubles, inserts, moves or cuts a line; deletes, inserts or alters a character; cuts the text. */
const anyMutation: fc.Arbitrary<Mutation> = fc
  .tuple(fc.nat(), fc.constantFrom(...LINES), fc.constantFrom(...BYTES))
  .chain(([where, line, byte]) =>
    fc.constantFrom<Mutation[]>(
      atLine((lines, at) => lines.splice(at, 1), where),
      atLine((lines, at) => lines.splice(at, 0, lines[at] ?? ''), where),
      atLine((lines, at) => lines.splice(at, 0, line), where),
      atLine((lines, at) => lines.push(...lines.splice(at, 1)), where),
      atLine((lines, at) => lines.splice(at), where),
      atByte((text, at) => text.slice(0, at) + text.slice(at + 1), where),
      atByte((text, at) => text.slice(0, at) + byte + text.slice(at), where),
      atByte((text, at) => text.slice(0, at) + byte + text.slice(at + 1), where),
      atByte((text, at) => text.slice(0, at), where),
    ),
  );

describe.each(SUBJECTS)('$name, corrupted', ({ tool, printed, print, forget }) => {
  it('is unknown or matches the text exactly, and never guesses or throws', async () => {
    await fc.assert(
      fc.property(printed, fc.array(anyMutation, { minLength: 1, maxLength: 2 }), ({ text, exitCode }, mutations) => {
        const spoiled = mutations.reduce((current, mutate) => mutate(current), text);
        const reading = tool.parse({ exitCode, stdout: spoiled, stderr: '' }, 'duo-1');
        if (reading.kind === 'known') expect(print(reading.value).map(forget)).toContain(forget(spoiled));
        else expect(reading.kind).toBe('unknown');
      }),
      { numRuns: repeats(1000) },
    );
  });
});

const TOOLS: readonly (readonly [Tool<unknown>, OutputLimit])[] = [
  ...[quorumtool, qdeviceTool, qnetdStatusTool].map((tool) => [tool, OUTPUT_LIMIT] as const),
  [qnetdListTool, LIST_OUTPUT_LIMIT],
];

const repeat = (text: string, length: number): string => text.repeat(Math.ceil(length / text.length)).slice(0, length);

/** Inputs within the size limit that target quadratic or backtracking readers. */
const hostile = ({ characters, lines }: OutputLimit): readonly (readonly [string, string])[] => {
  const nearlyAll = characters - 100;
  return [
    ['one line of blanks', `${repeat(' ', characters - 1)}\n`],
    ['one line of digits', `Nodes:            ${repeat('1', nearlyAll)}\n`],
    ['names that never end', repeat('Cluster "x\n', 10 * lines)],
    ['one name of many lines', `Cluster "${repeat('":\n', 3 * (lines - 10))}x":\n    Algorithm:\t\tLMS\n`],
    ['a list of hundreds of thousands of nodes', `Cluster "x":\n    Algorithm:\t\tLMS\n${repeat('1, ', nearlyAll)}\n`],
    [
      'brackets in brackets',
      `Cluster "x":\n    Algorithm:\t\t${repeat(' (', 0.9 * nearlyAll)}${repeat(')', 0.1 * nearlyAll)}\n`,
    ],
    ['empty lines', repeat('\n', lines)],
    ['zero bytes', `${repeat('\u0000', characters - 1)}\n`],
    ['half characters', `${repeat('\ud800', characters - 1)}\n`],
    ['no end of line at all', repeat('Quorum information', characters)],
  ];
};

const asManyRowsAsLines = () => {
  const rows = OUTPUT_LIMIT.lines - 30;
  const status = {
    provider: 'x',
    nodeCount: rows,
    nodeId: 1,
    ringId: { representative: 1, sequence: '1' },
    quorate: true,
    expectedVotes: 1,
    highestExpected: 1,
    totalVotes: 1,
    quorum: 1,
    activityBlocked: true,
    flags: [],
    members: Array.from({ length: rows }, (_, index) => ({
      nodeId: index + 1,
      votes: 1,
      device: null,
      name: 'n',
      local: index === 0,
    })),
    device: null,
  };
  return printQuorumStatus(status as never, { hexadecimalIds: false, decimalRingId: false, quorateIsExitCode1: false });
};

describe.each(TOOLS.map(([tool, most]) => [tool.command.join(' '), tool, most] as const))(
  '%s, hostile',
  (_command, tool, most) => {
    it.each(hostile(most))('rejects %s within a second', (_what, stdout) => {
      const start = cpuMs();
      expect(tool.parse({ exitCode: 0, stdout, stderr: '' }, 'duo-1').kind).toBe('unknown');
      expect(cpuMs() - start).toBeLessThan(1000);
    });

    it.each([
      ['too many characters', 'x'.repeat(most.characters + 1)],
      ['too many lines', '\n'.repeat(most.lines + 1)],
      ['far too much', '\n'.repeat(50 * OUTPUT_LIMIT.characters)],
    ])('does not even parse %s', (_what, stdout) => {
      const reading = tool.parse({ exitCode: 0, stdout, stderr: '' }, 'duo-1');
      expect(reading).toMatchObject({ kind: 'unknown', finding: { params: { seen: `${stdout.length} characters` } } });
    });

    it('handles endless error output within a second', () => {
      const stderr = repeat("x: Can't connect to QDevice socket (is QDevice running?)\n", 20 * OUTPUT_LIMIT.characters);
      const start = cpuMs();
      const reading = tool.parse({ exitCode: 3, stdout: '', stderr }, 'duo-1');
      expect(reading.kind).toBe('unknown');
      expect(cpuMs() - start).toBeLessThan(1000);
      if (reading.kind === 'unknown') expect(reading.finding.message.length).toBeLessThan(1000);
    });

    it('never repeats a control character or a whole long line in its finding', async () => {
      await fc.assert(
        fc.property(fc.string({ unit: 'binary', maxLength: 300 }), fc.string({ unit: 'binary' }), (stdout, stderr) => {
          const reading = tool.parse({ exitCode: 0, stdout, stderr }, 'duo-1');
          if (reading.kind === 'known') return;
          expect(JSON.stringify(reading.finding)).toMatch(/^[ -~…]*$/);
          expect(reading.finding.message.length).toBeLessThan(1500);
        }),
      );
    });
  },
);

describe('the largest output that is read', () => {
  it('has as many rows as there are lines, and is read in a second', () => {
    const stdout = asManyRowsAsLines();
    const start = cpuMs();
    expect(quorumtool.parse({ exitCode: 0, stdout, stderr: '' }, 'duo-1').kind).toBe('known');
    expect(cpuMs() - start).toBeLessThan(1000);
  });

  it('fits a qnetd with 4096 open files: 2048 two-node clusters, or as many nodes on their own', () => {
    const { arbiter } = world({ nodeCount: 2 });
    if (arbiter?.reading.kind !== 'known') throw new Error('no arbiter here');
    const [one] = arbiter.reading.value.filter(({ name }) => name === CLUSTER);
    if (!one) throw new Error('no such cluster');
    const name = (index: number) => `a-name-as-long-as-customers-give-them-${index}`;
    const pairs = Array.from({ length: 2048 }, (_, index) => ({ ...one, name: name(index) }));
    const singles = Array.from({ length: 4096 }, (_, index) => ({
      ...one,
      name: name(index),
      clients: one.clients.slice(0, 1),
    }));
    for (const clusters of [pairs, singles]) {
      const stdout = printQnetdList(clusters);
      const start = cpuMs();
      const reading = qnetdListTool.parse({ exitCode: 0, stdout, stderr: '' }, 'arbiter');
      expect(cpuMs() - start).toBeLessThan(1000);
      expect(reading).toEqual({ kind: 'known', value: clusters });
    }
  });

  it('has exactly the maximum number of lines', () => {
    const { lines: most } = LIST_OUTPUT_LIMIT;
    const reading = (lines: number) =>
      qnetdListTool.parse({ exitCode: 0, stdout: '\n'.repeat(lines), stderr: '' }, 'arbiter');
    expect(reading(most)).toMatchObject({ finding: { params: { line: 1 } } });
    expect(reading(most + 1)).toMatchObject({ finding: { params: { seen: `${most + 1} characters` } } });
  });
});

describe('a tool that had to be killed, exit code 137', () => {
  it.each([
    [quorumtool, 'corosync_hung'],
    [qdeviceTool, 'qdevice_hung'],
    [qnetdStatusTool, 'qnetd_hung'],
    [qnetdListTool, 'qnetd_hung'],
  ] as const)('reports its daemon as hung, not as answering or down (invariant 21)', (tool, code) => {
    const reading = tool.parse({ exitCode: 137, stdout: '', stderr: 'Killed\n' }, 'duo-1');
    expect(reading).toMatchObject({ kind: 'unknown', finding: { code, severity: 'error', subject: 'duo-1' } });
  });
});
