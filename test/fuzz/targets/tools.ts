import type { Chance } from '../../faults/chance.ts';
import type { Tool, ToolReading } from '../../../src/corosync/tools/tool.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import * as printed from '../../unit/corosync/tools/printed-tools.ts';
import type { ToolName } from '../../fixtures/tools/recording.ts';
import { mutatedText, textSeeds, type TextSeeds } from '../mutate-text.ts';
import { outputsOf } from '../recorded.ts';
import { below, pick, type Target } from '../target.ts';

/** The inverse of a parser: the only texts that may produce a given value. */
interface Inverse {
  readonly print: (value: unknown) => readonly string[];
  /** Blanks out what a reading does not keep. */
  readonly forget: (text: string) => string;
  /** Lines that the text must contain to justify the healthy parts of the reading. */
  readonly witnesses?: (value: unknown) => readonly string[];
}

const EXIT_CODES = [-1, 0, 1, 2, 3, 4, 127, 137, 255];

/** The errors printed when nothing is listening. A daemon counts as down only with one of them. */
const SAYS_DOWN = /Cannot initiali[sz]e [A-Z]+ service|Can't connect to (?:QDevice|qnetd) socket/;

const drawnFrom =
  (outputs: readonly ToolOutput[], seeds: TextSeeds) =>
  (chance: Chance): ToolOutput => {
    const { exitCode, stdout, stderr } = pick(outputs, chance);
    const inStderr = below(12, chance) === 0;
    return {
      exitCode: below(20, chance) === 0 ? pick(EXIT_CODES, chance) : exitCode,
      stdout: inStderr ? stdout : mutatedText(stdout, chance, seeds),
      stderr: inStderr ? mutatedText(stderr, chance, seeds) : stderr,
    };
  };

const MAX_WORDS = 1_500;

/** Findings are displayed and logged, so any text that they quote must be harmless. */
const isFitToShow = (message: string): boolean => message.length < MAX_WORDS && /^[ -~…]*$/.test(message);

/** Checks a reading: `known` must account for the whole text, and `down` requires a matching error message. */
export const judgeReading = (inverse: Inverse, output: ToolOutput, reading: ToolReading<unknown>): string | null => {
  if (reading.kind !== 'known') {
    if (!isFitToShow(reading.finding.message))
      return `a finding that is not fit to be shown: ${reading.finding.message}`;
    return reading.kind === 'down' && !SAYS_DOWN.test(output.stderr)
      ? 'a daemon is reported down without a matching error'
      : null;
  }
  const spoken = inverse.forget(output.stdout);
  if (!inverse.print(reading.value).some((text) => inverse.forget(text) === spoken))
    return 'it was read as something that would be printed otherwise';
  const lines = output.stdout.split('\n');
  const missing = inverse.witnesses?.(reading.value).find((line) => !lines.includes(line));
  return missing === undefined ? null : `there is no line "${missing}"`;
};

const target = (name: string, weight: number, tool: Tool<unknown>, inverse: Inverse, tools: readonly ToolName[]) => {
  const outputs = outputsOf(...tools);
  const seeds = textSeeds(outputs.flatMap(({ stdout, stderr }) => [stdout, stderr]));
  return {
    name,
    weight,
    draw: drawnFrom(outputs, seeds),
    read: (output) => tool.parse(output, 'duo-1'),
    takes: ({ kind }) => kind === 'known',
    judge: (output, reading) => judgeReading(inverse, output, reading),
  } satisfies Target<ToolOutput, ToolReading<unknown>>;
};

export const quorum: Inverse = {
  ...printed.quorum,
  witnesses: (value) => ((value as { quorate: boolean }).quorate ? ['Quorate:          Yes'] : []),
};

export const toolTargets: readonly Target[] = [
  target('quorumtool', 10, printed.quorum.tool, quorum, ['quorumtool', 'quorumtoolHex']),
  target('qdevice-tool', 10, printed.qdevice.tool, printed.qdevice, ['qdevice']),
  target('qnetd-status', 14, printed.qnetdStatus.tool, printed.qnetdStatus, ['qnetdStatus']),
  target('qnetd-list', 10, printed.qnetdList.tool, printed.qnetdList, ['qnetdList']),
];
