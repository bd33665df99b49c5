import type { Finding } from '../../kernel/finding.ts';
import { failed, met, type Check } from './check.ts';

/** The result of a new connection from a node to its qnetd. */
export interface NewConnection {
  readonly port: number;
  /** null if qnetd has answered. */
  readonly obstacle: Finding | null;
}

const AT_STAKE = 'The vote lasts only as long as its present connection, so restart neither the node nor qnetd.';

export const CAN_RECONNECT: Check<NewConnection> = {
  code: 'can_reconnect',
  // A firewall may let the open connection go on, and drop the next one (invariant 52).
  check: ({ port, obstacle }) =>
    obstacle ? failed(`${obstacle.message} ${AT_STAKE}`, { port, cause: obstacle.code }) : met({ port }),
};
