import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { SCRIPTS } from '../../src/corosync/scripts.ts';
import { hasVote, printedKeysOf } from '../e2e/arbiter-life.ts';
import { INSTALL, unpackPackage } from '../e2e/unpacked-package.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { NAME_SERVER_PACKAGES, NameServer } from '../lab/name-server.ts';
import { unpackOn } from '../lab/packages.ts';
import { inLab, optionsOf, record, secondsSince } from './harness/bench.ts';

/*
 * How long `umpire take-over` needs until the qnetds of 300 customers accept nodes, and until real nodes have their vote. `--sites` of
 * the customers have a real cluster, the first one restricted and behind a router. The other qnetds are copies of a real customer's,
 * on further ports, and a real node then tries its certificate at each. Exits with 1 if that takes over 60 s, or one refuses the node.
 */
const { qnetds: QNETDS, sites: SITES } = optionsOf({ qnetds: 300, sites: 20 });
const FIRST_PORT = 5410;
const GOAL_SECONDS = 60;
const NAME = 'votes.example';
const NAMES = Array.from({ length: SITES }, (_, index) => `s${index + 1}`);
const PORTS = Array.from({ length: QNETDS }, (_, index) => FIRST_PORT + index);
const PATIENTLY = { timeoutMs: 1_800_000 };

const umpire = (host: LabHost, args: string) => host.run(`/usr/local/bin/umpire ${args}`, PATIENTLY);

const inviteSite = async (lab: Lab): Promise<void> => {
  const { stdout, stderr } = await umpire(lab.arbiter, 'invite --customer s1 --no-wait');
  const lines = (stdout + stderr).match(/^.*umpire-setup\.sh.*$/gm) ?? [];
  for (const [at, node] of lab.cluster('s1').nodes.entries()) await node.run(['bash', '-c', lines[at] ?? 'false']);
  await umpire(lab.arbiter, 'invite --customer s1 --yes');
  await lab.arbiter.run("ssh-keygen -q -t ed25519 -N '' -C anna -f /root/.ssh/anna");
  await umpire(lab.arbiter, 'restrict --customer s1 --yes');
  await umpire(lab.arbiter, 'window --all --close --yes');
};

const setUp = async (lab: Lab, second: LabHost): Promise<void> => {
  const first = lab.arbiter;
  for (const host of [first, second]) await unpackPackage(host);
  await first.run(`${INSTALL} --arbiter ${NAME} --tunnel-address ${NAME}`, PATIENTLY);
  await second.run(INSTALL, PATIENTLY);
  await first.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
  await first.writeFile('/root/keys', printedKeysOf(lab.allHosts));
  await inviteSite(lab);
  for (const name of NAMES.slice(1))
    await umpire(
      first,
      `onboard --customer ${name} root@${lab.host(`${name}-1`).address} --host-keys /root/keys --yes`,
    );
  await umpire(first, `add standby root@${second.address} --host-keys /root/keys --yes`);
};

/** They have the CA of the second customer. */
const ADD_COPIES = `cd /var/lib/private/umpire-qnetd
  for port in $(seq ${FIRST_PORT + SITES} ${PORTS.at(-1)}); do
    cp -a ${FIRST_PORT + 1} $port && ln -s ../private/umpire-qnetd/$port /var/lib/umpire-qnetd/$port
    ln -sfn "$(basename "$(readlink $port/nssdb)")" $port/nssdb
    echo "$port $port no" >>/var/lib/umpire-standby/copy/qnetds
  done`;

/** qnetd answers a PREINIT only once it has opened its database and entered its main loop. */
const answers = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host, port, timeout: 1_000 });
    const end = (hasAnswered: boolean) => () => (socket.destroy(), resolve(hasAnswered));
    socket.on('data', end(true)).on('error', end(false)).on('timeout', end(false)).on('end', end(false));
    socket.write(Buffer.from('000000000011000000040000000100010005' + Buffer.from('bench').toString('hex'), 'hex'));
  });

/** @returns the seconds since `start` until it is true of all */
const secondsUntil = async <Item>(start: number, items: readonly Item[], isSo: (item: Item) => Promise<boolean>) => {
  for (const item of items) while (!(await isSo(item))) await wait(250);
  return secondsSince(start);
};

const refusingPorts = async (node: LabHost): Promise<number[]> => {
  const refusing: number[] = [];
  for (const port of PORTS.slice(SITES)) {
    const args = ['/etc/corosync/qdevice/net/nssdb', NAME, String(port), 's2'];
    const { stdout } = await node.run(['sh', '-c', SCRIPTS.tryCertificate.text, 'sh', ...args]);
    if (!stdout.startsWith('accepted')) refusing.push(port);
  }
  return refusing;
};

const measure = async (lab: Lab): Promise<void> => {
  const second = lab.host('second');
  for (const name of Object.keys(NAME_SERVER_PACKAGES)) await unpackOn([lab.host('dns')], name);
  const dns = new NameServer(lab.host('dns'));
  await dns.serve(lab.allHosts);
  await dns.publish(NAME, lab.arbiter.address);
  await setUp(lab, second);
  await second.writeFile('/root/kek', await lab.arbiter.readFile('/etc/umpire-kek'), 0o600);
  await lab.arbiter.powerOff();
  await second.run(ADD_COPIES, PATIENTLY);
  const nodes = NAMES.flatMap((name) => lab.cluster(name).nodes);
  await secondsUntil(0, nodes, async (node) => !(await hasVote(node)));

  await dns.publish(NAME, second.address);
  const start = Date.now();
  const takingOver = second.run('/usr/local/bin/umpire take-over --old-host-is-off', {
    ...PATIENTLY,
    allowFailure: true,
  });
  const qnetdSeconds = await secondsUntil(start, PORTS, (port) => answers(second.address, port));
  const voteSeconds = await secondsUntil(start, nodes, hasVote);
  console.log((await takingOver).stderr);
  const refusing = await refusingPorts(lab.host('s2-1'));
  record({ qnetds: QNETDS, nodes: nodes.length, qnetdSeconds, voteSeconds }, [
    qnetdSeconds > GOAL_SECONDS && 'the qnetds took too long',
    refusing.length > 0 && `the qnetds on ${refusing.join(', ')} refuse a node`,
  ]);
};

await inLab({ clusters: ['s1:2:nat', ...NAMES.slice(1)], arbiter: 'fresh', otherHosts: ['second', 'dns'] }, measure);
