import type { ActionMaker } from './actions.ts';

/** What the catalogue knows about a code. */
export interface Declaration {
  /** What was found. The type of `params` is what raising the code requires. Without it, the place that raises the code words it. */
  readonly message?: (subject: string, params: never) => string;
  /** What to do about it. It must be understandable alone, at a terminal and on a page. Backticks mark what is typed. */
  readonly remedy: string;
  /** The remedy with its real values. Only for a remedy that needs no decision of the user. */
  readonly action?: ActionMaker;
  /** Pages of the manual that say more, relative to `docs/`. */
  readonly see?: readonly string[];
  /** The HTTP status of a refusal, for the reference page. */
  readonly status?: number;
}

/** By code. A code is `snake_case`, and never changes its meaning, because programs switch on it. */
export type Declarations = Readonly<Record<string, Declaration>>;

/** Declares several codes that have the same remedy. */
export const each = <Code extends string>(
  codes: readonly Code[],
  declaration: Declaration,
): Record<NoInfer<Code>, Declaration> =>
  Object.fromEntries(codes.map((code) => [code, declaration])) as Record<Code, Declaration>;
