import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { styleText } from 'node:util';
import { stringify } from 'csv-stringify/sync';
import type { Finding } from '../../../client/umpire.ts';
import { unsaid } from '../../kernel/unsaid.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { textOfFile } from '../read-input.ts';
import { indented, oneLine, printable } from './text.ts';

type OutputFormat = 'text' | 'json' | 'csv' | 'names';

/** A table: for each heading, how to get its cell. */
export type Columns<Row> = Readonly<Record<string, (row: Row) => string | number | null | undefined>>;

interface Result<Row> {
  /** For `--json`: the answer of the API. */
  readonly json: unknown;
  readonly rows: readonly Row[];
  /** For the table and for `--csv`. */
  readonly columns: Columns<Row>;
  /** Replaces some cells in the table, such as a time by its age. */
  readonly forPeople?: Columns<Row>;
  /** For `--quiet`. By default the column `name`. */
  readonly nameOf?: (row: Row) => string;
  /** Replaces the table for people. */
  readonly text?: string;
  /** Said instead of an empty table. */
  readonly none?: string;
}

const COLOURS: readonly (readonly [RegExp, 'red' | 'green' | 'yellow'])[] = [
  [/(?<=^| {2})[●*] ok\b/gm, 'green'],
  [/(?<=^| {2})[▲!] at risk\b/gm, 'yellow'],
  [/(?<=^| {2})[✖x] lost\b/gm, 'red'],
];

const coloured = (text: string, stream: NodeJS.WriteStream): string =>
  COLOURS.reduce((all, [words, colour]) => all.replace(words, (found) => styleText(colour, found, { stream })), text);

/** Results go to standard output; messages and questions go to standard error. */
export class Terminal {
  constructor(
    readonly format: OutputFormat,
    private readonly withLinks: (text: string) => string,
  ) {}

  get canAsk(): boolean {
    return process.stdin.isTTY === true;
  }

  say(text: string): void {
    process.stderr.write(`${coloured(printable(this.withLinks(text)), process.stderr)}\n`);
  }

  print(text: string): void {
    process.stdout.write(`${coloured(printable(this.withLinks(text)), process.stdout)}\n`);
  }

  /** A result for people. It goes to standard error if a program reads standard output. */
  tell(text: string): void {
    if (this.format === 'text') this.print(text);
    else this.say(text);
  }

  /** For progress: a function that says a text unless it has just said the same. */
  sayingChanges(): (text: string) => void {
    let last = '';
    return (text) => {
      if (text !== last) this.say(text);
      last = text;
    };
  }

  show<Row>({ json, rows, columns, forPeople, nameOf, text, none }: Result<Row>): void {
    if (this.format === 'json') return this.json(json);
    if (this.format === 'csv') {
      const cells = rows.map((row) => Object.values(columns).map((cell) => cell(row)));
      return void process.stdout.write(csvText([Object.keys(columns), ...cells]));
    }
    const name = nameOf ?? columns['name'] ?? Object.values(columns)[0];
    if (this.format === 'names') return rows.forEach((row) => this.print(oneLine(String(name?.(row) ?? ''))));
    if (text === undefined && rows.length === 0) return this.say(none ?? 'There are none.');
    this.print(text ?? table(rows, { ...columns, ...forPeople }, process.stdout.columns));
  }

  /** As `show`, where the JSON is just these items. */
  list<Row>(items: readonly Row[], look: Omit<Result<Row>, 'json' | 'rows'>): void {
    this.show({ json: { items }, rows: items, ...look });
  }

  /** The outcome of a change: a sentence for people, or the answer of the API. */
  done(sentence: string, json: unknown): void {
    if (this.format === 'json') this.json(json);
    else if (this.format === 'text') this.print(sentence);
  }

  /** As `done`, for an outcome that decides the exit code. */
  conclude(sentence: string, json: unknown, exitCode: ExitCode = EXIT.yes): ExitCode {
    this.done(sentence, json);
    return exitCode;
  }

  json(value: unknown, indent = 2): void {
    process.stdout.write(`${JSON.stringify(value ?? null, null, indent)}\n`);
  }

  /**
   * @param goesOn whether the lines so far are followed by more
   * @returns the answer; empty if the input ends without one
   */
  async ask(
    question: string,
    { isSecret = false, keepsSpaces = false, goesOn = (_: readonly string[]): boolean => false } = {},
  ): Promise<string> {
    const silent = new Writable({ write: (_chunk, _encoding, written) => written() });
    const input = createInterface({ input: process.stdin, output: isSecret ? silent : process.stderr, terminal: true });
    input.on('SIGINT', () => (input.close(), process.kill(process.pid, 'SIGINT')));
    if (isSecret) process.stderr.write(`${question} `);
    input.setPrompt(`${printable(question)} `);
    input.prompt();
    input.setPrompt('');
    const lines: string[] = [];
    for await (const line of input) {
      lines.push(keepsSpaces ? line : line.trim());
      if (!goesOn(lines)) break;
    }
    input.close();
    if (isSecret) process.stderr.write('\n');
    return keepsSpaces ? lines.join('\n') : lines.join('\n').trim();
  }
}

/** Asks for something secret. With `keepsSpaces`, those at its ends belong to the answer, as in a password. */
export type Ask = (question: string, options?: { readonly keepsSpaces?: boolean }) => Promise<string>;

/** Without a terminal, each answer is a line of standard input. */
export const answersIn = (terminal: Terminal): Ask => {
  let lines: string[] | undefined;
  return async (question, { keepsSpaces = false } = {}) => {
    if (terminal.canAsk) return terminal.ask(question, { isSecret: true, keepsSpaces });
    lines ??= textOfFile('-').split(/\r?\n/);
    const line = lines.shift() ?? '';
    return keepsSpaces ? line : line.trim();
  };
};

export const csvText = (rows: readonly (readonly unknown[])[]): string =>
  stringify([...rows], { escape_formulas: true, cast: { string: printable } });

/** @param width of the terminal; without one nothing is cut off */
export const table = <Row>(rows: readonly Row[], columns: Columns<Row>, width?: number): string => {
  const lines = [
    Object.keys(columns).map((heading) => heading.toUpperCase()),
    ...rows.map((row) => Object.values(columns).map((cell) => oneLine(String(cell(row) ?? '')))),
  ];
  const widths = Object.keys(columns).map((_, at) =>
    lines.reduce((most, line) => Math.max(most, line[at]?.length ?? 0), 0),
  );
  return lines
    .map((line) =>
      line
        .map((cell, at) => cell.padEnd(widths[at] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .map((line) => (width && line.length > width ? `${line.slice(0, width - 1)}…` : line))
    .join('\n');
};

const commandLine = ({ command, hosts }: NonNullable<Finding['action']>): string =>
  hosts.length === 0 ? `Run: ${command}` : `Run as root on ${hosts.join(', ')}: ${command}`;

/** The lines of advice that add something to the message. */
const adviceOf = ({ severity, message, remedy, action }: Finding): string[] => {
  if (severity === 'info') return [];
  const rest = unsaid(remedy ?? '', message);
  const isQuoted = action?.hosts.length === 0 && message.includes(`"${action.command}"`);
  return [...(rest ? [`What to do: ${rest}`] : []), ...(action && !isQuoted ? [commandLine(action)] : [])];
};

const foundLine = ({ code, severity, subject, subjectName, message }: Finding): string => {
  const name = subjectName ?? subject;
  return `${severity}: ${message.includes(name) ? '' : `${name}: `}${message} [${code}]`;
};

/** What was found, and below it what to do. Advice is given once, after the last finding that needs it. */
export const findingsText = (findings: readonly Finding[]): string => {
  const advice = findings.map(adviceOf);
  return findings
    .flatMap((finding, at) => {
      const later = advice.slice(at + 1).flat();
      return [
        foundLine(finding),
        ...(advice[at] ?? []).filter((line) => !later.includes(line)).map((line) => indented(line)),
      ];
    })
    .join('\n');
};
