import type { Printed } from './printed-values.ts';

/** Thrown when an output differs from what its tool prints. `strictTool` catches it. */
export class Unreadable extends Error {
  readonly expected: string;
  /** Counted from 1; null if the error is not in a single line. */
  readonly lineNumber: number | null;
  /** The text found there, escaped and shortened; null at the end of the output. */
  readonly seen: string | null;

  constructor(expected: string, lineNumber: number | null, seen: string | null) {
    super(expected);
    this.expected = expected;
    this.lineNumber = lineNumber;
    this.seen = seen;
  }
}

/**
 * Reads an output line by line, forward only. Each method either parses the next line completely or throws `Unreadable`. Nothing is skipped
 * or tried twice, so parsing takes linear time.
 */
export class LineReader {
  readonly #lines: readonly string[];
  #position = 0;

  /** @throws Unreadable if the last line is incomplete */
  constructor(text: string) {
    const lines = text.split('\n');
    const unfinished = lines.pop() ?? '';
    if (unfinished !== '') throw new Unreadable('the end of the line', lines.length + 1, excerpt(unfinished));
    this.#lines = lines;
  }

  /** The next line, without moving past it; null at the end. */
  peek(): string | null {
    return this.#lines[this.#position] ?? null;
  }

  nextStartsWith(prefix: string): boolean {
    return this.peek()?.startsWith(prefix) ?? false;
  }

  /** The next line, whatever it contains. @param expected for the error if there is none */
  take(expected: string): string {
    const line = this.peek() ?? this.refuse(expected);
    this.#position += 1;
    return line;
  }

  /** Moves past these exact lines. */
  literally(...expected: readonly string[]): void {
    for (const line of expected) {
      if (this.peek() !== line) this.refuse(`"${line}"`);
      this.#position += 1;
    }
  }

  /** Parses the whole next line. @param expected a description for the error */
  line<T>(expected: string, value: Printed<T>): T {
    const line = this.peek();
    const read = line === null ? undefined : value(line);
    if (read === undefined) return this.refuse(expected);
    this.#position += 1;
    return read;
  }

  /** Parses a line that begins with `label`, including its white space; `value` must accept the whole rest. */
  field<T>(label: string, value: Printed<T>): T {
    const rest: Printed<T> = (line) => (line.startsWith(label) ? value(line.slice(label.length)) : undefined);
    return this.line(`"${label.trim()}" and its value`, rest);
  }

  /** Like `field`, but null if the next line has a different label. */
  optionalField<T>(label: string, value: Printed<T>): T | null {
    return this.nextStartsWith(label) ? this.field(label, value) : null;
  }

  /** Parses all following lines with the same label. */
  fields<T>(label: string, value: Printed<T>): T[] {
    const values: T[] = [];
    while (this.nextStartsWith(label)) values.push(this.field(label, value));
    return values;
  }

  end(): void {
    if (this.peek() !== null) this.refuse('the end of the output');
  }

  refuse(expected: string): never {
    const line = this.peek();
    throw new Unreadable(expected, this.#position + 1, line === null ? null : excerpt(line));
  }
}

/** For errors that are not in a single line, such as two contradictory lines. */
export const refuseWhole = (expected: string): never => {
  throw new Unreadable(expected, null, null);
};

const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * Makes untrusted text safe for findings, logs and pages. Printable ASCII stays; everything else and the backslash become `\uXXXX`, including
 * line breaks, terminal sequences and look-alike letters. Different texts of at most `limit` characters stay different. A longer text is cut
 * and ends in `…`, which a completely escaped text never contains.
 * @param limit how many characters of the original are kept
 */
export const escaped = (text: string, limit: number): string =>
  text.slice(0, limit).replaceAll(/[^ -~]|\\/g, escapeUnit) + (text.length > limit ? '…' : '');

/** The beginning of a line for use in a finding. */
export const excerpt = (line: string): string => escaped(line, 80);
