import { setTimeout as wait } from 'node:timers/promises';
import { hostStep, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { section } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { qnetdListTool } from '../../../corosync/tools/qnetd-tool.ts';
import { error, warning } from '../../../kernel/finding.ts';

interface Input {
  /** Node votes that must be online, so that the cluster keeps quorum whatever the device does. */
  readonly votes: number;
  readonly arbiterId: string;
  readonly clusterName: string;
  /** Corosync's node id, which qnetd lists for the connection. */
  readonly nodeId: number | null;
}

/** qnetd notices the end of a connection at once, unless it is busy. */
const PATIENCE_MS = 15_000;
const PAUSE_MS = 250;

/**
 * Ends a node's connection to qnetd by restarting qdevice on that node only, never qnetd, which serves other clusters too. qnetd checks
 * certificates only during the handshake, so an open connection would survive a revocation (invariants 4, 7).
 */
export const endConnection = hostStep({
  name: 'end-connection',
  title: 'Restart corosync-qdevice, whose connection uses the certificate',
  needsNoWindow: true,
  touchesQuorum: (direction) => direction === 'do',
  /** If a stolen node is unplugged now, that must not undo the revocation of its certificate. */
  ifItFails: (cause) => warning('connection_not_ended', cause.subject, { cause: cause.code, detail: cause.message }),

  async do(work: HostStepWork<Input>): Promise<void> {
    await work.host().change(SCRIPTS.endConnection, { args: [String(work.input.votes)] });
    const until = performance.now() + PATIENCE_MS;
    while (await isConnected(work)) {
      if (performance.now() > until) throw new StepFailure(stillConnected(work.subject));
      await wait(PAUSE_MS, undefined, { signal: work.signal });
    }
  },

  /** The device is running, and connects by itself as soon as its certificate is accepted again. */
  undo: null,
});

/** Whether qnetd still lists the connection. If qnetd cannot tell, assume that it does. */
const isConnected = async ({ hostOf, qnetd, subject, input }: HostStepWork<Input>): Promise<boolean> => {
  const { arbiterId, clusterName, nodeId } = input;
  const sections = await hostOf(arbiterId).read(SCRIPTS.lookArbiter, { args: [qnetd.key] });
  const clusters = qnetdListTool.parse(section(sections, `clients.${qnetd.key}`), 'arbiter');
  if (clusters.kind !== 'known') return true;
  const clients = clusters.value.find(({ name }) => name === clusterName)?.clients ?? [];
  return clients.some((client) => (nodeId === null ? client.address === subject : client.nodeId === nodeId));
};

const stillConnected = (subject: string) => error('connection_still_listed', subject, { seconds: PATIENCE_MS / 1000 });
