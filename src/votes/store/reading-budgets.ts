import { hasElapsed } from '../../kernel/clock-change.ts';
import { DAY_MS, MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { Excess } from '../rules/views.ts';
import { textOf, type RawReading } from './raw-reading.ts';
import { keyOf, type NewReading, type Source } from './source.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';

/** As stored. A reading of two nodes has 3 KiB, and one of 32 nodes with eight links fits once it is deflated. */
const MAX_NODE_BYTES = 8 * 1024;
/** The tools complain in a line or two. */
const MAX_STDERR_CHARACTERS = 1024;
/** Longer output is not even tried to deflate. */
const MAX_STDOUT_CHARACTERS = 128 * 1024;
/** Twice as many, and twice as long, as `look-node.sh` prints. */
const MAX_SECTIONS = 32;
const MAX_NAME_LENGTH = 32;

/** The vote's state rests on these, so other sections go first, unless these are much larger. */
const ESSENTIAL = ['quorum', 'device', 'hold'];

/** It reads like a failed command. A part of an output could be mistaken for the whole. */
const OMITTED: ToolOutput = { exitCode: -1, stdout: '', stderr: 'the output was too large' };

type Section = readonly [name: string, output: ToolOutput];

export const textOfNode = (raw: RawReading): string => textOf(raw, MAX_NODE_BYTES);

/** The reading of a node, small enough to store. It is also what is evaluated, so a restart does not change the state. */
export const boundedReading = (raw: RawReading): { readonly raw: RawReading; readonly wasCut: boolean } => {
  if ('unreachable' in raw) return { raw, wasCut: false };
  const all = Object.entries(raw.tools);
  const named = all.filter(([name]) => name.length <= MAX_NAME_LENGTH).slice(0, MAX_SECTIONS);
  const sections = named.map(([name, output]): Section => [name, shortened(output)]);
  const tools = Object.fromEntries(sections);
  // With room for the mark that is added if something was cut.
  const fits = (): boolean => Buffer.byteLength(textOfNode({ ...raw, tools, excess: 'size' })) <= MAX_NODE_BYTES;
  for (const [name] of sections.toSorted((a, b) => weightOf(b) - weightOf(a))) {
    if (fits()) break;
    tools[name] = OMITTED;
  }
  return { raw: { ...raw, tools }, wasCut: all.some(([name, output]) => tools[name] !== output) };
};

/** The line that says that a daemon is down may come before or after the noise. */
const shortened = (output: ToolOutput): ToolOutput => {
  const { stdout, stderr } = output;
  if (stdout.length > MAX_STDOUT_CHARACTERS) return OMITTED;
  if (stderr.length <= MAX_STDERR_CHARACTERS) return output;
  const half = MAX_STDERR_CHARACTERS / 2;
  return { ...output, stderr: `${stderr.slice(0, half)}…\n…${stderr.slice(-half)}` };
};

const weightOf = ([name, { stdout, stderr }]: Section): number =>
  stdout.length + stderr.length - (ESSENTIAL.includes(name) ? MAX_NODE_BYTES / 2 : 0);

/** For each source: about 300 changes of a node. */
const DAILY_BYTES = 1024 * 1024;
/** The list of an arbiter grows with its clusters, and is never cut. So it has a number of rows: 256 a day. */
const ARBITER_ROW_BYTES = 4 * 1024;
/** A row needs this much for its other columns and its indexes alone. */
const ROW_BYTES = 512;
/** Beyond the budget, only the newest rows stay. A late evaluation needs them to prove that the source was read meanwhile. */
const NEWEST_ROWS = 100;
/** How long the readings of a node are marked after an excess. */
const MARKED_MS = 15 * MINUTE_MS;

interface Account {
  /** What was left at `at`. It refills evenly. */
  bytes: number;
  at: Instant;
  /** The rows beyond the budget, oldest first. */
  readonly surplus: string[];
  readonly exceededAt: Partial<Record<Excess, Instant>>;
}

/**
 * Limits what the readings of each source add to the database. Every reading is still stored and evaluated, so the state is always that
 * of the newest one. Each process counts for itself, from its start.
 */
export class ReadingBudgets {
  private readonly accounts = new Map<string, Account>();

  /** What to store and evaluate: of a node, a reading of bounded size, with a mark if the node prints too much. */
  bounded({ source, at, raw: whole }: NewReading): RawReading {
    if (source.kind === 'arbiter' || 'unreachable' in whole) return whole;
    const { raw, wasCut } = boundedReading(whole);
    const { exceededAt } = this.accountOf(source, at);
    if (wasCut) exceededAt.size = at;
    const excess = (['size', 'rate'] as const).find((kind) => {
      const last = exceededAt[kind];
      return last !== undefined && !hasElapsed(last, MARKED_MS, at);
    });
    return excess ? { ...raw, excess } : raw;
  }

  /** Accounts for a new row. @returns the ids of older rows to delete for it */
  charge({ source, at }: NewReading, row: { readonly id: string; readonly raw: string }): string[] {
    const account = this.accountOf(source, at);
    const refill = (Math.max(0, at - account.at) * DAILY_BYTES) / DAY_MS;
    account.bytes = Math.min(DAILY_BYTES, account.bytes + refill);
    account.at = at;
    const cost = source.kind === 'arbiter' ? ARBITER_ROW_BYTES : ROW_BYTES + Buffer.byteLength(row.raw);
    if (cost <= account.bytes) {
      account.bytes -= cost;
      return [];
    }
    account.exceededAt.rate = at;
    account.surplus.push(row.id);
    return account.surplus.splice(0, Math.max(0, account.surplus.length - NEWEST_ROWS));
  }

  private accountOf(source: Source, at: Instant): Account {
    return this.accounts.getOrInsert(keyOf(source), { bytes: DAILY_BYTES, at, surplus: [], exceededAt: {} });
  }
}
