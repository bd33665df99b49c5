import type { Fault } from './attempt.ts';
import type { Find } from './slice.ts';

/** A stored find: one line of JSON with everything needed to replay it. */
interface WrittenFind {
  readonly target: string;
  readonly seed: number;
  readonly index: number;
  readonly fault: Fault;
  readonly input: { readonly base64: string } | { readonly value: unknown };
}

/** An input that once caused a fault, kept for replay. */
export interface Case {
  readonly target: string;
  readonly input: unknown;
  /** The fault that it caused. */
  readonly fault: Fault;
}

/** Bytes become base64. Text is kept as is, because JSON escapes invalid characters. */
export const writeFind = ({ input, ...rest }: Find): string => {
  const written: WrittenFind = {
    ...rest,
    input: input instanceof Uint8Array ? { base64: Buffer.from(input).toString('base64') } : { value: input },
  };
  return `${JSON.stringify(written)}\n`;
};

/** Reads the output of `writeFind`, one find per line. */
export const readCases = (text: string): readonly Case[] =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const { target, fault, input } = JSON.parse(line) as WrittenFind;
      return { target, fault, input: 'base64' in input ? Buffer.from(input.base64, 'base64') : input.value };
    });
