import { expect } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { untilVoted } from './arbiter-life.ts';

const CONFIG = '/etc/corosync/corosync.conf';
const LINK = '/etc/systemd/system/multi-user.target.wants/corosync-qdevice.service';
const LOG = '/run/wrong-host.log';
/** NSS's words for SEC_ERROR_UNTRUSTED_CERT. */
const REFUSED = /marked as not trusted/;
const ANSWERED = /marked as not trusted|Received init reply/;

/**
 * Boots a node's corosync from a file that names another host of its qnetd, as after an operator's edit, and expects its device to refuse
 * that host. Afterwards the node has its own file and its vote again.
 */
export const expectNoVoteAt = async (node: LabHost, address: string): Promise<void> => {
  const restart = 'systemctl stop corosync-qdevice; systemctl reset-failed; systemctl restart corosync';
  // An enabled device would start with corosync.
  await node.run(`mv ${LINK} /root/own.link`);
  await node.run(
    `cp ${CONFIG} /root/own.conf; sed -i 's/host: .*/host: ${address}/' ${CONFIG}; rm -f ${LOG}; ${restart}`,
  );
  // The same daemon and database as in its own unit, but with a log that the test can read.
  await node.run(
    `systemd-run -q --collect --unit wrong-host -p RuntimeDirectory=corosync-qdevice -p StandardError=file:${LOG} corosync-qdevice -f -d`,
  );
  const log = async (): Promise<string> => (await node.run(`cat ${LOG}`, { allowFailure: true })).stdout;
  await expect.poll(log, { timeout: 60_000, interval: 200 }).toMatch(ANSWERED);
  const said = await log();
  await node.run(
    `systemctl stop wrong-host; cp /root/own.conf ${CONFIG}; ${restart}; mv /root/own.link ${LINK}; systemctl start corosync-qdevice`,
  );
  expect(said, UNSAFE).not.toContain('Received init reply');
  expect(said).toMatch(REFUSED);
  await untilVoted([node]);
};

/** How many certificates the live database of a node refuses. */
export const refusedBy = async (node: LabHost): Promise<number> =>
  (await node.run('certutil -L -d sql:/etc/corosync/qdevice/net/nssdb')).stdout.match(/ p,, *$/gm)?.length ?? 0;
