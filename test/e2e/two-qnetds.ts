import type { LabHost } from '../lab/host.ts';

/** The ports of the qnetd that customers share, and of the first customer's own. */
export const SHARED = 5403;
export const OWN = 5410;

/** Who is connected to a qnetd, by the addresses of its clients. */
export const clientsOf = async (arbiter: LabHost, port: number): Promise<string[]> => {
  const at = port === SHARED ? '' : `-p /run/umpire-qnetd/${port}/qnetd.sock`;
  const { stdout } = await arbiter.run(`corosync-qnetd-tool ${at} -l -v`, { allowFailure: true });
  return [...stdout.matchAll(/Client address:\s+\S*?([\d.]+):\d+/g)].map(([, address]) => address ?? '').toSorted();
};
