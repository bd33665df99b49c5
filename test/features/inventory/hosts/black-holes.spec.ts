import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Socket } from 'node:net';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { beforeAll, describe, expect, it } from 'vitest';
import { HostSession } from '../../../../src/inventory/hosts/host-session.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { probeQnetd } from '../../../../src/corosync/probe/qnetd-probe.ts';
import { splitStandIns } from '../../../../src/corosync/probe/split-stand-ins.ts';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { HostConnections } from '../../../../src/platform/ssh/host-connections.ts';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import type { SshTarget } from '../../../../src/platform/ssh/ssh.ts';
import { flood, HostileServer, StrangeListener, type Malice } from '../../../unit/platform/ssh/hostile-server.ts';
import { standingClock } from '../../../unit/platform/ssh/recording.ts';
import { LOOPBACK } from '../../../unit/platform/ssh/sshd.ts';
import { unhinderedMs } from '../../../runner/cpu-time.ts';

/** The time that invariant 28 allows for a host that never answers. */
const BOUND_MS = 60_000;
/** For all cases together, in one process that also runs the hostile servers. */
const MAX_BYTES = 200 * 1024 * 1024;

const ssh = new Ssh2Connector(standingClock);

interface Hole extends AsyncDisposable {
  readonly target: SshTarget;
}

/** A server that accepts TCP connections but does not speak SSH. */
const strange =
  (onSocket: (socket: Socket) => void): (() => Promise<Hole>) =>
  async () => {
    const listener = await StrangeListener.start(onSocket);
    const { target, ...server } = await knownTarget();
    await server.end();
    return { target: { ...target, port: listener.port }, [Symbol.asyncDispose]: () => listener[Symbol.asyncDispose]() };
  };

const knownTarget = async () => {
  const server = await HostileServer.start({});
  return { target: server.target, end: () => server[Symbol.asyncDispose]() };
};

/** An SSH server that misbehaves. The behaviour receives the server, so that it can silence it. */
const hostile =
  (malice: (fallSilent: () => void) => Malice): (() => Promise<Hole>) =>
  async () => {
    const server: HostileServer = await HostileServer.start(malice(() => server.fallSilent()));
    return server;
  };

const every = (ms: number, stream: NodeJS.WritableStream, work: () => void): void => {
  const timer = setInterval(work, ms);
  stream.on('close', () => clearInterval(timer));
};

/** The ways in which a host can stall, stage by stage, and the findings allowed for each. */
type Stages = Readonly<Record<string, readonly [open: () => Promise<Hole>, ...codes: string[]]>>;

const BEFORE_THE_LOGIN: Stages = {
  'accepts TCP and says nothing': [strange(() => undefined), 'ssh_connect_timeout'],
  'sends endless text before its version banner': [
    strange((socket) => every(200, socket, () => socket.write('not yet\r\n'))),
    'ssh_connect_timeout',
  ],
  'floods before its version banner': [strange((socket) => flood(socket)), 'ssh_protocol_error'],
  'sends its version banner and nothing more': [
    strange((socket) => void socket.write('SSH-2.0-OpenSSH_9.2p1\r\n')),
    'ssh_connect_timeout',
  ],
};
const AT_THE_LOGIN: Stages = {
  'says nothing after the key exchange': [hostile(() => ({ leavesWaiting: 'login' })), 'ssh_connect_timeout'],
};
/** A dead connection is detected by its silence or by the read deadline, which is equally long, whichever comes first. */
const DEAD = ['ssh_connection_lost', 'ssh_command_timeout'] as const;

const SILENT_LATER: Stages = {
  'falls silent after the login': [hostile((fallSilent) => ({ onLogin: () => fallSilent() })), ...DEAD],
  'falls silent after the command': [hostile((fallSilent) => ({ onCommand: () => fallSilent() })), ...DEAD],
  'falls silent in the middle of its output': [
    hostile((fallSilent) => ({ onCommand: (channel) => void channel.write('Quor', () => setTimeout(fallSilent, 50)) })),
    ...DEAD,
  ],
  'prints endlessly': [hostile(() => ({ onCommand: (channel) => flood(channel) })), 'ssh_output_too_large'],
};
/** The connection is known to be alive, so only the command's own deadline ends it. */
const ALIVE_BUT_HANGING: Stages = {
  'never answers the command': [hostile(() => ({ leavesWaiting: 'command' })), 'ssh_command_timeout'],
  'accepts the command and says nothing': [hostile(() => ({})), 'ssh_command_timeout'],
  'drips a byte now and then': [
    hostile(() => ({ onCommand: (channel) => every(100, channel, () => channel.write('.')) })),
    'ssh_command_timeout',
  ],
};

const GUARD = { subject: 'cluster-test', fence: 1, check: () => Promise.resolve() };

/** Built like a job's session (`reach-hosts.ts`), with the same login deadline. */
const sessionOn = ({ target }: Hole): HostSession => {
  const connections = new HostConnections<string>((_, signal) => ssh.connect(target, { deadlineMs: 10_000, signal }));
  return new HostSession('host', target.address, connections, GUARD, new AbortController().signal);
};

const readNode = (hole: Hole): Promise<unknown> => sessionOn(hole).read(SCRIPTS.lookNode);

/** Every way in which the service contacts a host, with the real deadlines. */
const WORK = {
  'a read': readNode,
  'a wait for a condition': (hole: Hole) => sessionOn(hole).wait(SCRIPTS.awaitConfig, [], 15_000),
  'a change': (hole: Hole) => sessionOn(hole).change(SCRIPTS.reload),
};
const LONG_WORK = {
  'an installation, which may take 300 s': (hole: Hole) =>
    sessionOn(hole).change(SCRIPTS.installPackages, { args: ['record'], timeoutMs: 300_000 }),
};

/** The outcome: the finding's code and subject, and the elapsed time. */
interface Outcome {
  readonly cause: unknown;
  readonly address: string;
  readonly tookMs: number;
}

const outcomeOf = async (open: () => Promise<Hole>, work: (hole: Hole) => Promise<unknown>): Promise<Outcome> => {
  await using hole = await open();
  const begun = unhinderedMs();
  const cause = await work(hole).then(
    () => null,
    (thrown: unknown) => thrown,
  );
  return { cause, address: hole.target.address, tookMs: unhinderedMs() - begun };
};

interface Case {
  readonly title: string;
  readonly open: () => Promise<Hole>;
  readonly codes: readonly string[];
  readonly work: (hole: Hole) => Promise<unknown>;
}

const casesOf = (stages: Stages, works: Readonly<Record<string, (hole: Hole) => Promise<unknown>>>): Case[] =>
  Object.entries(stages).flatMap(([stage, [open, ...codes]]) =>
    Object.entries(works).map(([name, work]) => ({ title: `${stage}: ${name}`, open, codes, work })),
  );

const CASES: readonly Case[] = [
  ...casesOf({ ...BEFORE_THE_LOGIN, ...AT_THE_LOGIN, ...SILENT_LATER }, WORK),
  ...casesOf({ ...BEFORE_THE_LOGIN, ...AT_THE_LOGIN, ...SILENT_LATER }, LONG_WORK),
  ...casesOf(ALIVE_BUT_HANGING, WORK),
  ...casesOf({ ...BEFORE_THE_LOGIN, ...AT_THE_LOGIN }, { 'a login': (hole) => sessionOn(hole).open() }),
  ...casesOf(BEFORE_THE_LOGIN, {
    'reading its host key': ({ target: { address, port } }) => ssh.readHostKey(address, port, { deadlineMs: 5_000 }),
  }),
];

describe('a host that swallows what it is sent (invariant 28)', () => {
  const outcomes = new Map<Case, Outcome>();
  /** All at once: each waits for its own deadline, and none may hold up another. */
  beforeAll(async () => {
    await Promise.all(CASES.map(async (one) => outcomes.set(one, await outcomeOf(one.open, one.work))));
  });

  it.each(CASES.map((one) => [one.title, one] as const))('%s ends within a minute, with a finding', (_, one) => {
    const { cause, address, tookMs } = outcomes.get(one) ?? { cause: null, address: '', tookMs: NaN };
    expect(cause).toBeInstanceOf(SshFailure);
    const { finding } = cause as SshFailure;
    expect(finding).toMatchObject({ subject: address, severity: 'error' });
    expect(one.codes).toContain(finding.code);
    expect(tookMs).toBeLessThan(BOUND_MS);
  });

  it.each(Object.entries(BEFORE_THE_LOGIN))(
    '%s: a probe of qnetd ends in five seconds, with a finding',
    async (_, [open]) => {
      await using hole = await open();
      const begun = unhinderedMs();
      const probed = await probeQnetd({ host: LOOPBACK, port: hole.target.port });
      expect(probed.ok ? [] : probed.findings.map(({ code }) => code)).toHaveLength(1);
      expect(unhinderedMs() - begun).toBeLessThan(5_000);
    },
  );

  it.concurrent.each(Object.entries(BEFORE_THE_LOGIN))(
    '%s: a proof ends in time, with a finding',
    async (_, [open]) => {
      await using hole = await open();
      const begun = unhinderedMs();
      const cluster = { name: 'stand-in', certificate: '', privateKey: new Secret(''), trustedCas: [] };
      const proved = await splitStandIns({ host: LOOPBACK, port: hole.target.port }, cluster);
      expect(proved).toMatchObject({ ok: false, findings: [{ severity: 'error' }] });
      expect(unhinderedMs() - begun).toBeLessThan(BOUND_MS);
    },
  );

  it('cannot exhaust memory, however much data arrives from however many hosts', async () => {
    const before = held();
    let most = before;
    // Collecting is slow, and can only matter when the limit is reached with the garbage counted.
    const timer = setInterval(() => {
      if (used() - before >= MAX_BYTES) most = Math.max(most, held());
    }, 200);
    const floods = [SILENT_LATER['prints endlessly'], BEFORE_THE_LOGIN['sends endless text before its version banner']];
    const sources = floods.flatMap((stage) => (stage ? [stage[0]] : []));
    const reads = Array.from({ length: 20 }, () => sources.map((open) => outcomeOf(open, readNode)));
    await Promise.all(reads.flat());
    clearInterval(timer);
    expect(sources).toHaveLength(2);
    expect(most - before).toBeLessThan(MAX_BYTES);
  });
});

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

/** `external` includes all buffers. */
const used = (): number => {
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
};

/** Without garbage, whose amount depends on how busy the machine is. */
const held = (): number => {
  collectGarbage();
  return used();
};

describe('outgoing connections', () => {
  const root = join(import.meta.dirname, '../../../../src');
  const DIALS =
    /\bssh\.connect\(|\.readHostKey\(|\bprobeQnetd\(|\bsocket\.connect\(|\bfetch\(|new ssh2\.Client\(|connectTls\(/;

  it('are opened only in these files, whose deadlines are tested above', () => {
    const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
      (path) => path.endsWith('.ts') && !path.startsWith('cli/'),
    );
    const dialling = files.filter((path) => DIALS.test(withoutComments(readFileSync(join(root, path), 'utf8'))));
    expect(dialling.toSorted()).toEqual([
      'changes/steps/qnetd/prove-qnetd.ts',
      'corosync/probe/qnetd-probe.ts',
      'corosync/probe/split-stand-ins.ts',
      'inventory/hosts/host-keys.ts',
      'inventory/hosts/reach-hosts.ts',
      // Connects to one configured address, with its own deadline: test/features/access/oidc.spec.ts.
      'platform/oidc/ask-provider.ts',
      'platform/ssh/handshake.ts',
      // Only forwards and counts.
      'platform/ssh/measured-ssh.ts',
      // These only forward. The wait for a rate limit is bounded: test/unit/platform/ssh/paced-ssh.spec.ts.
      'platform/ssh/paced-ssh.ts',
      'platform/ssh/spare-logins.ts',
      // Connects to one configured address, with its own deadline: test/features/delivery/watchers.spec.ts.
      'platform/webhook/heartbeat.ts',
    ]);
  });
});

const withoutComments = (text: string): string => text.replace(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '');
