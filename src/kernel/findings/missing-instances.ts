import { quoted } from '../shell-word.ts';
import { qnetdCommandOf } from './actions.ts';
import type { Declarations } from './declaration.ts';

type MissingInstance = { isShared: boolean } & Record<'clusterId' | 'arbiterId' | 'customerId', string>;

/** A job needs a qnetd that its arbiter does not have. */
export const MISSING_INSTANCES = {
  instance_not_named: {
    message: (_subject: string, { kind, arbiter }: { kind: string; arbiter: string }) => {
      const verb = qnetdCommandOf(kind);
      const command = verb ? `: umpire ${verb} ${quoted(arbiter)} --customer NAME` : '.';
      return `"${arbiter}" has no shared qnetd, only one for each customer. Select one with --customer${command}`;
    },
    remedy: 'This arbiter has a qnetd for each customer. Name one with `--customer`.',
  },
  instance_not_there: {
    message: (subject: string, { isShared, clusterId, arbiterId, customerId }: MissingInstance) =>
      isShared
        ? `"${subject}" has no shared qnetd. To use another arbiter, run: umpire move ${clusterId} --to ARBITER`
        : `This customer has no qnetd of its own on "${subject}". First run: umpire prepare ${arbiterId} --customer ${customerId}`,
    remedy:
      "Move the cluster to a qnetd that exists. A customer's own qnetd can be added to an arbiter; a shared one cannot.",
  },
} satisfies Declarations;
