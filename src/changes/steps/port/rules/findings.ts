import type { ConnectFailure } from '../../../../corosync/qnetd/port-test.ts';
import { error, type CalledSubject, type Finding } from '../../../../kernel/finding.ts';

/** A node, and the port to which it cannot connect. */
export interface FailedDial {
  /** The node's address. */
  readonly subject: string;
  readonly name: string | null;
  readonly address: string;
  readonly port: number;
}

const nodeOf = ({ name, subject }: FailedDial): CalledSubject => ({
  subject,
  called: name && name !== subject ? `${name} (${subject})` : subject,
});

/** @param reason null if the error is not a usual one; then its text is quoted */
export const portClosed = (attempt: FailedDial, reason: ConnectFailure | null, printed = ''): Finding => {
  const { address, port } = attempt;
  return error('arbiter_port_closed', nodeOf(attempt), { address, port, reason: reason ?? 'other', detail: printed });
};

/** The port is closed by Umpire's own firewall, or may be, as the given finding says. */
export const portFirewalled = (attempt: FailedDial, { message, params }: Finding): Finding => {
  const { address, port } = attempt;
  return error('arbiter_port_closed', nodeOf(attempt), {
    ...params,
    address,
    port,
    reason: 'umpire-firewall',
    detail: message,
  });
};

export const loopbackAddress = (attempt: FailedDial): Finding => {
  const { address, port } = attempt;
  return error('arbiter_address_loopback', nodeOf(attempt), { address, port });
};

export const handshakeFailed = (attempt: FailedDial, why: string): Finding => {
  const { address, port } = attempt;
  return error('handshake_failed', nodeOf(attempt), { why, address, port });
};
