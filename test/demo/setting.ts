import type { Progress } from '../lab/progress.ts';

/** What both kinds of demo get from the command. */
export interface Demo {
  /** Exit after the first table. */
  readonly once: boolean;
  /** Progress, line by line. */
  readonly say: Progress;
  /** Results. */
  readonly show: (text: string) => void;
  readonly stop: AbortSignal;
  /** Registers cleanup to run however the demo ends. */
  readonly cleanup: AsyncDisposableStack;
}

/** Browsers never send the fragment, so the token reaches no log. */
export const dashboardAt = (url: string, token: string): string => `${url}/#token=${token}`;
