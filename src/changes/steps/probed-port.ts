import { probeQnetd } from '../../corosync/probe/qnetd-probe.ts';
import type { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { hasSeparateVoteAddress, voteAddressOf } from '../../inventory/arbiters/rules/vote-address.ts';
import type { HostAddress } from '../../kernel/names.ts';

/** Where the service itself connects to a qnetd. */
export interface ProbedPort {
  /** The one that nodes dial. */
  readonly address: string;
  readonly port: number;
  /** Missing if it is the same. */
  readonly sshAddress?: string;
}

export const probedPort = (host: Arbiter, { port }: QnetdInstance): ProbedPort => ({
  address: voteAddressOf(host),
  port,
  ...(hasSeparateVoteAddress(host) && { sshAddress: host.address }),
});

const NOT_REACHED: readonly string[] = ['qnetd_timeout', 'qnetd_refused', 'qnetd_unreachable'];

/**
 * The vote address, if the service gets through to it. Many routers do not lead from the inside to their own public address, and the port's
 * firewall knows the service only by its way to the SSH address.
 */
export const chooseAddress = async ({ address, port, sshAddress }: ProbedPort): Promise<HostAddress> => {
  const host = address as HostAddress;
  if (sshAddress === undefined) return host;
  const { findings } = await probeQnetd({ host, port });
  return findings.some(({ code }) => NOT_REACHED.includes(code)) ? (sshAddress as HostAddress) : host;
};
