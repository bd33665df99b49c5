import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROUTINE_DIGESTS, SCRIPTS, UMPIRE_GATE } from '../../src/corosync/scripts.ts';
import { instant } from '../../src/kernel/time.ts';
import { randomNonceText } from '../../src/platform/crypto/random.ts';
import { Secret } from '../../src/platform/crypto/secret.ts';
import type { GatePermits } from '../../src/platform/ssh/gate-request.ts';
import { DIRECT, type Route } from '../../src/platform/ssh/route.ts';
import type { SshConnection, SshTarget } from '../../src/platform/ssh/ssh.ts';
import { loadService } from '../e2e/internals.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { spokenProgress } from '../lab/progress.ts';
import { CUSTOMER, INSTALLATION } from '../unit/corosync/gate/gated-host.ts';
import { routineFor } from '../unit/corosync/gate/permits.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { CountingLine } from './round-trips/counting-line.ts';

/*
 * What the gate adds to a reading of a node, in processor time and in round trips. The same node is read in turns with a restricted key
 * and with another. All processes of the node count, also sshd and journald. `npm run bench -- gate`.
 */
const RESULT = 'bench-results/gate.json';
const MOST_ADDED_MS = 50;
const TURNS = 5;
const READINGS_PER_TURN = 40;
const MS_PER_TICK = 10;
const ROUND_TRIP_MS = 100;

const obstacle = labObstacle();
if (obstacle !== null) {
  process.stderr.write(`no benchmark here: ${obstacle}\n`);
  process.exit(69);
}

const installGate = async (node: LabHost, signer: Signer, key: Signer): Promise<void> => {
  await node.run('mkdir -m 700 /etc/umpire-gate /var/lib/umpire-gate');
  await node.writeFile('/etc/umpire-gate/identity', `${INSTALLATION}\n${CUSTOMER}\n`);
  await node.writeFile('/etc/umpire-gate/signers', `umpire ${signer.publicKey}\n`);
  await node.writeFile('/usr/local/sbin/umpire-gate', UMPIRE_GATE.text);
  const line = `restrict,command="/usr/local/sbin/umpire-gate" ${key.publicKey}`;
  await node.run(['sh', '-c', 'chmod 755 /usr/local/sbin/umpire-gate; echo "$0" >>/root/.ssh/authorized_keys', line]);
};

/** Of all processes, with the children that they have waited for (proc(5), fields 14 to 17). */
const cpuMsOf = async (node: LabHost): Promise<number> => {
  const { stdout } = await node.run('cat /proc/[0-9]*/stat 2>/dev/null; :');
  const ticksIn = (line: string): string[] => line.slice(line.lastIndexOf(')')).split(' ').slice(12, 16);
  return stdout
    .split('\n')
    .flatMap(ticksIn)
    .reduce((sum, ticks) => sum + Number(ticks) * MS_PER_TICK, 0);
};

const read = async (connection: SshConnection, permits: GatePermits, times: number): Promise<void> => {
  for (let done = 0; done < times; done++) {
    const options = { timeoutMs: 30_000, permits };
    const { stdout } = await connection.script(SCRIPTS.lookNode, [randomNonceText(), '-'], options);
    if (!stdout.includes('Quorate:')) throw new Error('that was no reading');
  }
};

const inside = async (directory: string): Promise<void> => {
  const { Ssh2Connector } = await loadService();
  const lab = await Lab.attach();
  const node = lab.host('duo-1');
  const [signer, key] = [new Signer(directory, 'signer'), new Signer(directory, 'key')];
  await installGate(node, signer, key);
  const routine = signer.sign(routineFor([], { scripts: ROUTINE_DIGESTS }));
  const connect = (keyFile: string, route: Route): Promise<SshConnection> => {
    const privateKey = new Secret(readFileSync(keyFile, 'utf8'));
    const target = { address: node.address, port: 22, user: 'root', hostKey: node.fingerprint, privateKey, route };
    return new Ssh2Connector({ now: () => instant(Date.now()) }).connect(target as SshTarget, { deadlineMs: 30_000 });
  };
  const plain = { keyFile: lab.privateKey, permits: {}, cpuMs: 0, roundTrips: 0 };
  const gated = { keyFile: key.keyFile, permits: { routine }, cpuMs: 0, roundTrips: 0 };

  for (const way of [plain, gated]) {
    const line = new CountingLine(ROUND_TRIP_MS);
    const slow: Route = { id: 'slow', open: (...place) => line.carry(() => DIRECT.open(...place)) };
    await using connection = await connect(way.keyFile, slow);
    await read(connection, way.permits, 1);
    const before = line.trips;
    await read(connection, way.permits, 10);
    way.roundTrips = (line.trips - before) / 10;
  }
  for (let turn = 0; turn < TURNS; turn++)
    for (const way of [plain, gated]) {
      await using connection = await connect(way.keyFile, DIRECT);
      const before = await cpuMsOf(node);
      await read(connection, way.permits, READINGS_PER_TURN);
      way.cpuMs += ((await cpuMsOf(node)) - before) / (TURNS * READINGS_PER_TURN);
    }
  report(plain, gated);
};

interface Cost {
  readonly cpuMs: number;
  readonly roundTrips: number;
}

const report = (plain: Cost, gated: Cost): void => {
  const rounded = ({ cpuMs, roundTrips }: Cost): Cost => ({ cpuMs: Math.round(cpuMs), roundTrips });
  const result = { plain: rounded(plain), gated: rounded(gated) };
  for (const [name, { cpuMs, roundTrips }] of Object.entries(result))
    process.stdout.write(`${name}: ${cpuMs} ms of processor time, ${roundTrips} round trips\n`);
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify(result, null, 2)}\n`);
  if (gated.cpuMs - plain.cpuMs > MOST_ADDED_MS || gated.roundTrips > plain.roundTrips) process.exitCode = 1;
};

const outside = async (): Promise<void> => {
  const name = `gate${process.pid}`;
  const directory = mkdtempSync(join(tmpdir(), 'umpire-bench-'));
  const lab = await Lab.up({ name, arbiter: 'fresh', clusters: ['duo:2'], progress: spokenProgress() });
  try {
    const cli = new URL('../lab/cli.ts', import.meta.url).pathname;
    const argv = [cli, 'run', '--', process.execPath, import.meta.filename, directory];
    process.exitCode =
      spawnSync(process.execPath, argv, { stdio: 'inherit', env: { ...process.env, UMPIRE_LAB: name } }).status ?? 1;
  } finally {
    await lab.down();
    rmSync(directory, { recursive: true });
  }
};

const [directory] = process.argv.slice(2);
await (directory === undefined ? outside() : inside(directory));
