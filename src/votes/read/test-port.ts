import { readPortTest, type PortTest } from '../../corosync/qnetd/port-test.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { HostSession } from '../../inventory/hosts/host-session.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { nullIfFailed } from './null-if-failed.ts';

/** Where a node finds qnetd. */
export interface QnetdPort {
  readonly address: string;
  readonly port: number;
}

/** The script itself gives up after 20 s. */
const TEST_MS = 25 * SECOND_MS;

/** Tests whether a node can connect to the port. @returns null if the node cannot be asked */
export const testPort = async (node: HostSession, { address, port }: QnetdPort): Promise<PortTest | null> => {
  const printed = await node.wait(SCRIPTS.tryPort, [address, String(port)], TEST_MS).catch(nullIfFailed);
  return printed === null ? null : readPortTest(printed);
};
