import { STOCK_INSTANCE } from '../../src/corosync/qnetd/instance-place.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { DONE, linkOf, refusing, told, type FakeCluster, type FakeNode } from './fake-cluster.ts';

/* `umpire-device` and its systemd drop-in on a fake node. */

export const handOverFiles = ({ handOver }: FakeNode): string[] => [
  ...(handOver.isHeld ? ['/etc/corosync/qdevice/umpire-hold\n'] : []),
  ...(handOver.side === null ? [] : ['/etc/corosync/qdevice/umpire-side\n']),
];

/** The instance that a device connects to when it starts. */
const nextInstance = ({ handOver, named }: FakeNode): string => {
  const port = handOver.side?.split(' ')[1];
  return port === '5403' ? STOCK_INSTANCE.key : (port ?? named);
};

/** As with systemd, starting a held device succeeds and does nothing. */
export const startDevice = (node: FakeNode): void => {
  if (node.runsDevice || node.handOver.isHeld) return;
  Object.assign(node, { instance: nextInstance(node), runsDevice: true, restartedFor: null });
};

/** What a script has already done by the time it gives a refusal, by the name and the code. Tests inject these refusals. */
export const BEFORE_REFUSAL: Readonly<Record<string, (node: FakeNode, args: readonly string[]) => unknown>> = {
  'start-qdevice.sh qdevice_not_started': (node) => (node.startsAtBoot = true),
  'start-qdevice.sh vote_not_cast': (node) => {
    node.startsAtBoot = true;
    startDevice(node);
  },
  'hold-device.sh hand_over_too_slow': ({ handOver }, [, , , number]) =>
    Object.assign(handOver, { number: Number(number), isHeld: true }),
};

export const restartDevice = (node: FakeNode): void => {
  if (node.runsDevice) node.restarts += 1;
  node.runsDevice = false;
  startDevice(node);
};

/** Puts a staged database in place, unless it is there already. */
export const swapIn = (node: FakeNode, database: string): void => {
  if (node.database !== database)
    Object.assign(node, { database, databaseBefore: node.database, hasCertificates: true });
};

/** Puts the previous database back, if there was one. */
export const swapBack = (node: FakeNode): void => {
  const { databaseBefore } = node;
  Object.assign(node, { database: databaseBefore, databaseBefore: null, hasCertificates: databaseBefore !== null });
};

export const obey = (cluster: FakeCluster, node: FakeNode, args: readonly string[]): ToolOutput => {
  const [claim = '', order, numberText, ...words] = args;
  const { handOver } = node;
  const number = Number(numberText);
  const isAdmitted =
    order === 'claim' ? number > handOver.number : number >= handOver.number && claim === handOver.claim;
  if (!isAdmitted) return told(`superseded ${handOver.number}\n`);
  Object.assign(handOver, { number, claim });
  if (order === 'hold') return hold(cluster, node, Number(words[0]));
  if (order === 'release') return release(node, words);
  const held = handOver.isHeld ? 'yes' : 'no';
  return told(`number ${number}\nheld ${held}\ndatabase ${linkOf(node) ?? '-'}\nside ${handOver.side ?? '-'}\n`);
};

const hold = (cluster: FakeCluster, node: FakeNode, members: number): ToolOutput => {
  node.handOver.isHeld = true;
  if (cluster.online !== members) return refusing('membership_differs', 'corosync does not see all nodes');
  node.runsDevice = false;
  return DONE;
};

const release = (node: FakeNode, [host, port, database = '-', tls = 'required']: readonly string[]): ToolOutput => {
  if (database === `${linkOf(node)}.before`) swapBack(node);
  else if (/^nssdb\.umpire-[^.]+$/.test(database)) swapIn(node, database);
  node.handOver.isHeld = false;
  if (host !== '-') node.handOver.side = `${host} ${port} ${tls}`;
  if (host !== '-' && node.instance !== nextInstance(node)) restartDevice(node);
  else startDevice(node);
  return DONE;
};
