import { spawn, type ChildProcess } from 'node:child_process';
import { chmod, mkdir, mkdtemp, readdir, readFile, rename, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { AGENT } from '../../../../src/corosync/scripts.ts';
import { report, type AgentReport } from '../../../../src/votes/serve/reports.schema.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { printQdeviceStatus } from '../tools/print-qdevice-tool.ts';
import { world } from '../../votes/rules/worlds.ts';

/** Runs the agent in a real sh with fake tools, a fake curl and its own directories, polling ten times faster than normal. */
class RunningAgent implements AsyncDisposable {
  readonly directory: string;
  private process: ChildProcess | null = null;

  constructor(directory: string) {
    this.directory = directory;
  }

  static async make(): Promise<RunningAgent> {
    const agent = new RunningAgent(await mkdtemp(join(tmpdir(), 'umpire-agent-')));
    for (const place of ['run', 'state', 'sent']) await mkdir(join(agent.directory, place));
    await agent.tool('corosync-quorumtool', 0, 'Quorum information\n');
    await agent.tool('corosync-qdevice-tool', 0, 'Qdevice information\n');
    await agent.answers('204');
    return agent;
  }

  /** Sets the response of the fake curl, which records its input and arguments. */
  async answers(status: string): Promise<void> {
    const { directory } = this;
    await this.program(
      'curl',
      `n=$(ls "${directory}/sent" | wc -l)\ncat >"${directory}/sent/part"\necho "$*" >"${directory}/arguments"\nmv "${directory}/sent/part" "${directory}/sent/$(printf %04d "$n")"\nprintf %s ${status}`,
    );
  }

  async tool(name: string, exitCode: number, output: string | Buffer): Promise<void> {
    await this.replace(`${name}.print`, output, 0o644);
    await this.program(name, `cat "${this.directory}/${name}.print"\nexit ${exitCode}`);
  }

  private async program(name: string, lines: string): Promise<void> {
    await this.replace(name, `#!/bin/sh\n${lines}\n`, 0o755);
  }

  /** Replaces a file atomically, so that the agent never reads half of it. */
  private async replace(name: string, content: string | Buffer, mode: number): Promise<void> {
    const path = join(this.directory, name);
    await writeFile(`${path}.new`, content);
    await chmod(`${path}.new`, mode);
    await rename(`${path}.new`, path);
  }

  start({ repeatAfter = 10 } = {}): void {
    const { directory } = this;
    const text = AGENT.text
      .replace(/^PATH=.*$/m, `PATH=${directory}:/usr/sbin:/usr/bin:/sbin:/bin`)
      .replaceAll('/run/umpire-agent', join(directory, 'run'))
      .replaceAll('/var/lib/umpire-agent', join(directory, 'state'))
      .replaceAll('/etc/corosync/qdevice', directory)
      .replace('repeat_after=10', `repeat_after=${repeatAfter}`)
      .replace('glance_every=3', 'glance_every=0.3')
      // The second report is due at a random moment within a minute, which may be in the middle of a test.
      .replace(/^first=.*urandom.*$/m, 'first=$every');
    this.process = spawn('sh', ['-s'], { stdio: ['pipe', 'ignore', 'ignore'], detached: true });
    this.process.stdin?.end(text);
  }

  async stop(): Promise<void> {
    const { process: running } = this;
    this.process = null;
    if (running?.pid === undefined || running.exitCode !== null) return;
    const ended = new Promise((resolve) => running.once('exit', resolve));
    process.kill(-running.pid, 'SIGKILL');
    await ended;
  }

  /** The reports that were sent, as the service would read them. */
  async sent(): Promise<AgentReport[]> {
    const names = (await readdir(join(this.directory, 'sent'))).filter((name) => /^\d+$/.test(name)).toSorted();
    const texts = await Promise.all(names.map((name) => readFile(join(this.directory, 'sent', name), 'utf8')));
    return texts.map((text) => report.parse(JSON.parse(text)));
  }

  async until(count: number): Promise<AgentReport[]> {
    const end = performance.now() + 100_000;
    for (;;) {
      const sent = await this.sent();
      if (sent.length >= count) return sent;
      if (performance.now() > end) throw new Error(`only ${sent.length} reports`);
      await wait(50);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    await rm(this.directory, { recursive: true, force: true });
  }
}

describe('the agent of a node', () => {
  const agent = forEachTest(() => RunningAgent.make());

  it('reports the exact tool output and the time at startup, with no secret in an argument', async () => {
    const [view] = world({ nodeCount: 2 }).nodes;
    if (!view || !('device' in view) || view.device.kind !== 'known') throw new Error('no such view');
    const printed = printQdeviceStatus(view.device.value);
    await agent.tool('corosync-qdevice-tool', 0, printed);
    const begun = Date.now();
    agent.start();
    const [first] = await agent.until(1);
    expect(first?.tools.device).toEqual({ exitCode: 0, stdout: printed, stderr: '' });
    // The agent's clock has whole seconds.
    expect(Date.parse(first?.sentAt ?? '')).toBeGreaterThan(begun - 1_100);
    expect(Date.parse(first?.sentAt ?? '')).toBeLessThanOrEqual(Date.now());
    expect(await readFile(join(agent.directory, 'arguments'), 'utf8')).toMatch(
      /^-q --config \/etc\/umpire-agent\/curl\.conf --data-binary @- /,
    );
  });

  it.each([
    ['quotes and backslashes', 'a "b" \\n \\\\ \\u0000 c\n', 'a "b" \\n \\\\ \\u0000 c\n'],
    ['control characters and bytes that are no text', Buffer.from([1, 27, 0, 200, 255, 65, 10]), '?????A\n'],
    ['a line without an end', 'abc', 'abc\n'],
    ['format directives of printf', '%s %d %n \\c\n', '%s %d %n \\c\n'],
    ['nothing', '', ''],
  ])('encodes %s as JSON', async (_, output, read) => {
    await agent.tool('corosync-quorumtool', 2, output);
    agent.start();
    const [first] = await agent.until(1);
    expect(first?.tools.quorum).toMatchObject({ exitCode: 2, stdout: read });
  });

  it('truncates endless output', async () => {
    await agent.tool('corosync-quorumtool', 0, 'x'.repeat(1_000_000));
    agent.start();
    const [first] = await agent.until(1);
    expect(first?.tools.quorum.stdout.length).toBeLessThanOrEqual(16_385);
  });

  it('stays silent while only timestamps change, and reports a vote change immediately', async () => {
    const device = (time: number, cast: string) =>
      `State:\t\t\tConnected\nLast poll call:\t\t2026-01-01T00:00:0${time}\nEcho reply received:\t2026-01-01T00:00:0${time}\nPoll timer running:\tYes${cast}\n`;
    await agent.tool('corosync-qdevice-tool', 0, device(0, ' (cast vote)'));
    agent.start();
    await agent.until(1);
    for (const time of [1, 2, 3]) {
      await agent.tool('corosync-qdevice-tool', 0, device(time, ' (cast vote)'));
      await wait(400);
    }
    const quiet = await agent.sent();
    await agent.tool('corosync-qdevice-tool', 0, device(4, ''));
    const told = await agent.until(quiet.length + 1);
    expect(told.at(-1)?.tools.device.stdout).toBe(device(4, ''));
    expect(quiet).toHaveLength(1);
  });

  it('repeats the report of a change once', async () => {
    agent.start({ repeatAfter: 1 });
    await agent.until(1);
    await agent.tool('corosync-qdevice-tool', 0, 'changed\n');
    const [, change, repeated] = await agent.until(3);
    expect(repeated?.tools).toEqual(change?.tools);
    await wait(1_500);
    expect(await agent.sent()).toHaveLength(3);
  });

  it('reports a hold, and again when it has lasted', async () => {
    const hold = join(agent.directory, 'umpire-hold');
    agent.start();
    expect((await agent.until(1))[0]?.tools).not.toHaveProperty('hold');
    await writeFile(hold, '');
    expect((await agent.until(2))[1]?.tools.hold?.stdout).toBe('brief\n');
    await utimes(hold, 0, 0);
    expect((await agent.until(3))[2]?.tools.hold?.stdout).toBe('lasting\n');
  });

  it('watches quorum directly if qdevice does not answer', async () => {
    await agent.tool('corosync-qdevice-tool', 3, '');
    agent.start();
    await agent.until(1);
    await agent.tool('corosync-quorumtool', 2, 'Quorate: No\n');
    const told = await agent.until(2);
    expect(told.at(-1)?.tools.quorum).toMatchObject({ exitCode: 2, stdout: 'Quorate: No\n' });
  });

  it('keeps its sequence increasing across a restart, a lost file and a clock that was set back', async () => {
    agent.start();
    const [first] = await agent.until(1);
    await agent.stop();
    agent.start();
    const second = (await agent.until(2)).at(-1);
    expect(second?.sequence).toBeGreaterThan(first?.sequence ?? Infinity);
    await agent.stop();
    await rm(join(agent.directory, 'state', 'sequence'));
    const seconds = Math.floor(Date.now() / 1000);
    agent.start();
    expect((await agent.until(3)).at(-1)?.sequence).toBeGreaterThan(seconds);
    await agent.stop();
    await writeFile(join(agent.directory, 'state', 'sequence'), '4000000000\n');
    agent.start();
    expect((await agent.until(4)).at(-1)?.sequence).toBe(4_000_000_011);
  });

  it('backs off while its reports fail, and does not retry on every change', async () => {
    await agent.answers('503');
    agent.start();
    await agent.until(1);
    await agent.tool('corosync-qdevice-tool', 3, 'changed\n');
    await agent.answers('204');
    const [first, second] = await agent.until(2);
    expect(Date.parse(second?.sentAt ?? '') - Date.parse(first?.sentAt ?? '')).toBeGreaterThan(2_000);
    expect(second?.tools.device.stdout).toBe('changed\n');
  });
});
