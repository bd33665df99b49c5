import { readPortTest, type PortTest } from '../../corosync/qnetd/port-test.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { hostFailure, type HostSession } from '../../inventory/hosts/host-session.ts';
import { SECOND_MS } from '../../kernel/time.ts';

/** Where a node finds qnetd. */
export interface QnetdPort {
  readonly address: string;
  readonly port: number;
}

/** The script itself gives up after 20 s. */
const TEST_MS = 25 * SECOND_MS;

/** Tests whether a node can connect to the port. @returns null if the node cannot be asked */
export const testPort = async (node: HostSession, { address, port }: QnetdPort): Promise<PortTest | null> => {
  try {
    return readPortTest(await node.wait(SCRIPTS.tryPort, [address, String(port)], TEST_MS));
  } catch (thrown) {
    hostFailure(thrown);
    return null;
  }
};
