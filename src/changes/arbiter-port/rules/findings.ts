import type { ConnectFailure } from '../../../corosync/qnetd/port-test.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import type { Explanation } from '../../../votes/firewall/rules/port-firewall.ts';

/** A node, and the port to which it cannot connect. */
export interface Attempt {
  /** The node's address. */
  readonly subject: string;
  readonly name: string | null;
  readonly address: string;
  readonly port: number;
}

const OPEN_IT = 'Open it for the nodes in every firewall between them.';

const REASONS: Readonly<Record<ConnectFailure, string>> = {
  'timed-out': `the connection timed out. ${OPEN_IT}`,
  refused: `the connection was refused. ${OPEN_IT} Also check that the address leads to the arbiter.`,
  'no-route': `there is no route to it, or a firewall rejects the connection. Check the node's routes. ${OPEN_IT}`,
  'not-resolved': 'the name is not resolved on the node. Add it to the DNS that the node uses, or to its /etc/hosts.',
  'not-permitted': `the node's own rules do not permit the connection. ${OPEN_IT}`,
};

const called = ({ name, subject }: Attempt): string => (name && name !== subject ? `${name} (${subject})` : subject);

const cannotReach = (attempt: Attempt): string =>
  `${called(attempt)} cannot reach TCP port ${attempt.port} of the arbiter (${attempt.address})`;

/** @param reason null if the error is not a usual one; then its text is quoted */
export const portClosed = (attempt: Attempt, reason: ConnectFailure | null, printed = ''): Finding => {
  const { subject, address, port } = attempt;
  const message = `${cannotReach(attempt)}: ${reason === null ? `${printed}. ${OPEN_IT}` : REASONS[reason]}`;
  return error('arbiter_port_closed', subject, message, { address, port, reason: reason ?? 'other' });
};

/** The port is closed by Umpire's own firewall, or may be. */
export const portFirewalled = (attempt: Attempt, { message, params }: Explanation): Finding => {
  const { subject, address } = attempt;
  return error('arbiter_port_closed', subject, `${cannotReach(attempt)}: the connection timed out. ${message}`, {
    ...params,
    address,
    reason: 'umpire-firewall',
  });
};

export const loopbackAddress = (attempt: Attempt): Finding => {
  const { subject, address, port } = attempt;
  return error('arbiter_address_loopback', { subject, called: called(attempt) }, { address, port });
};

export const handshakeFailed = (attempt: Attempt, why: string): Finding => {
  const { subject, address, port } = attempt;
  return error('handshake_failed', { subject, called: called(attempt) }, { why, address, port });
};
