import { warning, type Finding } from '../../../../kernel/finding.ts';

const REMOVAL = 'rm -rf /usr/local/sbin/umpire-gate /etc/umpire-gate /var/lib/umpire-gate';

/** On a restricted node, a command that ends the service's access also removes the gate. */
export const withGateRemoval = (command: string, isRestricted: boolean): string =>
  isRestricted ? `${command} && ${REMOVAL}` : command;

/** For a node that the service has left. While it may still need the gate, no command is offered (invariant 40). */
export const gateLeft = (address: string, { code, message }: Pick<Finding, 'code' | 'message'>): Finding =>
  warning('gate_left_on_node', address, { cause: code, detail: message, command: REMOVAL });
