import type { Output } from '../../lab/command.ts';
import { Arbiter } from './arbiter.ts';
import { output, type Machine } from './machine.ts';
import { Node } from './node.ts';
import { printDevice } from './print-device.ts';
import { printJournal } from './print-journal.ts';
import { printClients, printConnections, printStatus } from './print-qnetd.ts';
import { printQuorum, printVoteSettings } from './print-quorum.ts';

/* What the scripts of `src/corosync/scripts` find on a simulated host. */

export type Sections = Record<string, Output>;

/** A script asks one tool after another, so the world can change between its parts. */
export type Part = () => Sections;

const NO_CMAP = 'Failed to initialize the cmap API. Error CS_ERR_LIBRARY\n';
const RECENT_MS = 20_000;

const askCorosync = (node: Node): Sections => {
  const { corosync, boot } = node;
  const quorum = printQuorum(node);
  if (corosync === null) return { quorum, versionExit: output('') };
  const isAlone = corosync.shown.members.length === 1;
  const log = boot.membershipLog.slice(-40).map((line) => `  ${line}\n`);
  return {
    quorum,
    voteSettings: printVoteSettings(node),
    ...(isAlone && { membershipLog: output(log.join('')) }),
    ...(isAlone && Date.now() - corosync.since < RECENT_MS && { versionExit: output('', 1) }),
  };
};

/** The exit code of `last_attempt` in `device-attempt.sh`. */
const lastAttemptOf = ({ boot }: Node): number => {
  const recent = boot.failures.filter(({ at }) => at > Date.now() - RECENT_MS);
  const last = recent.at(-1);
  const startedAt = boot.entries.findLast(({ words }) => words === 'device_start')?.at ?? 0;
  if (last === undefined || last.at <= startedAt) return 2;
  if (last.failure === 'reset') return 0;
  if (last.failure !== 'timeout' && last.failure !== 'unreachable') return 3;
  return recent.filter(({ failure }) => failure === 'unreachable').length === 1 ? 3 : 1;
};

const askDevice = (node: Node): Sections => {
  const device = printDevice(node);
  if (node.device?.client) return { device };
  if (node.device === null) {
    const deviceModel = node.corosync ? output('quorum.device.model (str) = net\n') : output('', 1, NO_CMAP);
    const wait = node.corosync && node.wait && { wait: output(`${node.wait.reason}\n`) };
    return { device, deviceModel, obstacle: output(''), ...wait };
  }
  const code = lastAttemptOf(node);
  const handshake = code === 0 && { handshake: output('accepted\n') };
  return { device, rejected: output('', code), ...handshake, obstacle: output('') };
};

const sshdOf = ({ boot }: Machine): Output => output(`7 ${Math.floor(boot.start / 1_000)}\n`);

const askSystem = (node: Node): Sections => {
  const { id, start } = node.boot;
  const uuid = id.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  return {
    hold: output(''),
    ownAddresses: output(`${node.address} \n`),
    sshd: sshdOf(node),
    boot: output(`${uuid} ${((Date.now() - start) / 1_000).toFixed(2)}\n`),
  };
};

const qnetdsAt = ({ qnetds }: Arbiter, ports: readonly string[]) =>
  ports.flatMap((port) => qnetds.get(Number(port)) ?? []);

const askQnetds = (arbiter: Arbiter, ports: readonly string[]): Sections => {
  const sections: Sections = { sshd: sshdOf(arbiter) };
  for (const qnetd of qnetdsAt(arbiter, ports)) {
    sections[`status.${qnetd.port}`] = printStatus(qnetd);
    sections[`clients.${qnetd.port}`] = printClients(qnetd);
    if (qnetd.since !== null) sections[`started.${qnetd.port}`] = output(`${Math.floor(qnetd.since / 1_000)}\n`);
  }
  return { ...sections, clock: output(`${Math.floor(Date.now() / 1_000)}000`) };
};

const askLines = (arbiter: Arbiter, ports: readonly string[]): Sections => {
  const qnetds = qnetdsAt(arbiter, ports);
  return {
    connections: output(qnetds.map((qnetd) => printConnections(arbiter.address, qnetd)).join('')),
    ...Object.fromEntries(qnetds.map(({ port, since }) => [`started.${port}`, output(`${since}\n`)])),
  };
};

/** @param args those after the nonce and the installation. @throws Error if the model lacks the script */
export const partsOf = (host: Machine, script: string, args: readonly string[]): Part[] => {
  if (host instanceof Node && script === 'look-node.sh')
    return [() => askCorosync(host), () => ({ ...askDevice(host), ...askSystem(host) })];
  if (host instanceof Node && script === 'look-journal.sh')
    return [() => ({ journal: output(printJournal(host, args[0] ?? '', Number(args[1]))) })];
  if (host instanceof Arbiter && script === 'look-arbiter.sh') return [() => askQnetds(host, args)];
  if (host instanceof Arbiter && script === 'look-lines.sh') return [() => askLines(host, args.slice(2))];
  throw new Error(`the model of ${host.name} does not know ${script}`);
};
