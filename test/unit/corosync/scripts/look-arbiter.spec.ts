import { statSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { createServer, type Server, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { qnetdListTool, qnetdStatusTool } from '../../../../src/corosync/tools/qnetd-tool.ts';
import { clockOffsetIn } from '../../../../src/corosync/facts/host-facts.ts';
import { readSections, section } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';
import { inSomeAttempt } from '../../in-some-attempt.ts';

const NONCE = '0123456789abcdef';
const SAID: Readonly<Record<string, string>> = {
  'status verbose \n': 'OK\nthe status\n',
  'list verbose \n': 'OK\nthe list\n',
};

const servers: Server[] = [];
const sockets = new Set<Socket>();

const host = forEachTest(() => ScriptHost.make());
afterEach(() => {
  for (const socket of sockets) socket.destroy();
  for (const server of servers.splice(0)) server.close();
});

const here = (path: string): string => path.replace(/^\/run\//, `${host.directory}/`);
const socketOf = (port: string): string => here(`/run/umpire-qnetd/${port}/qnetd.sock`);

type Answer = (question: string, socket: Socket) => void;
const well: Answer = (question, socket) => socket.end(SAID[question] ?? 'Error\nUnknown command\n');
/** Whether this answer is read shows whether the script has waited that long. */
const after =
  (ms: number): Answer =>
  (question, socket) =>
    void setTimeout(well, ms, question, socket);

/** A daemon at the local socket of an instance. */
const qnetd = async (path: string, answer: Answer): Promise<void> => {
  await mkdir(dirname(path), { recursive: true });
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on('data', (question) => answer(question.toString(), socket)).on('error', () => undefined);
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(path, resolve));
};

const look = async (...instances: readonly string[]) => {
  const begun = performance.now();
  const text = SCRIPTS.lookArbiter.text.replaceAll('/run/', `${host.directory}/`);
  const { exitCode, stdout, stderr } = await host.runAlone(text, NONCE, '-', ...instances);
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' });
  const all = readSections(stdout, NONCE);
  expect(all.has('sshd')).toBe(true);
  expect(Math.abs(clockOffsetIn(all, instant(Date.now())) ?? Infinity)).toBeLessThan(60_000);
  const sections = new Map([...all].filter(([name]) => name !== 'sshd' && name !== 'clock'));
  return { sections, seconds: (performance.now() - begun) / 1_000 };
};

describe('reading an arbiter', () => {
  it.each([
    ['NSS error (-8174): security library: bad database.', true],
    ['Client 192.0.2.7 (cluster of-a-customer) sent an invalid message', false],
  ])('quotes "%s" for an instance that is down: %s', async (line, isQuoted) => {
    await host.program('journalctl', `printf '%s\\n' '${line}' 'Failed to start it.'`);
    const { sections } = await look('5410');
    expect(sections.get('failure.5410')?.stdout.trim()).toBe(isQuoted ? line : undefined);
  });

  it('asks each instance for its status and its clients, under one nonce', async () => {
    await qnetd(join(host.directory, 'corosync-qnetd/corosync-qnetd.sock'), well);
    await qnetd(socketOf('5410'), well);
    const { sections } = await look('5410', 'stock');
    expect(Object.fromEntries([...sections].map(([name, { exitCode, stdout }]) => [name, [exitCode, stdout]]))).toEqual(
      {
        'status.5410': [0, 'the status\n'],
        'clients.5410': [0, 'the list\n'],
        'status.stock': [0, 'the status\n'],
        'clients.stock': [0, 'the list\n'],
        'started.5410': [0, String(Math.floor(statSync(socketOf('5410')).mtimeMs / 1_000))],
        'started.stock': [0, expect.stringMatching(/^\d{10}$/)],
      },
    );
  });

  it('reports a stopped instance the way corosync-qnetd-tool does', async () => {
    const { sections } = await look('5410');
    expect(qnetdStatusTool.parse(section(sections, 'status.5410'), 'north').kind).toBe('down');
    expect(qnetdListTool.parse(section(sections, 'clients.5410'), 'north').kind).toBe('down');
  });

  it('treats a qnetd error as no answer', async () => {
    await qnetd(socketOf('5410'), (_, socket) => socket.end('Error\nInternal IPC buffer too small\n'));
    const { sections } = await look('5410');
    expect(section(sections, 'clients.5410')).toMatchObject({ exitCode: 4, stdout: '' });
    expect(qnetdListTool.parse(section(sections, 'clients.5410'), 'north').kind).toBe('unknown');
  });

  it('waits three seconds if the only instance hangs', async () => {
    await qnetd(socketOf('5410'), after(5_000));
    await inSomeAttempt(async () => {
      const { sections, seconds } = await look('5410');
      expect([...sections].map(([name, { exitCode }]) => [name, exitCode])).toEqual([
        ['status.5410', 137],
        ['clients.5410', 137],
        ['started.5410', 0],
      ]);
      expect(seconds).toBeGreaterThan(2.9);
    });
  });

  it('delays the other instances by one second, not three, if one hangs', async () => {
    await qnetd(socketOf('5410'), after(2_500));
    await qnetd(socketOf('5411'), well);
    await inSomeAttempt(async () => {
      const { sections } = await look('5410', '5411');
      expect(section(sections, 'clients.5410').exitCode).toBe(137);
      expect(section(sections, 'clients.5411').stdout).toBe('the list\n');
    });
  });

  it('reads a long answer completely, up to the size limit', async () => {
    const long = 'x'.repeat(3_000_000);
    await qnetd(socketOf('5410'), (_, socket) => socket.end(`OK\n${long}`));
    await qnetd(socketOf('5411'), (_, socket) => socket.end(`OK\n${long}${long}`));
    await inSomeAttempt(async () => {
      const { sections } = await look('5410', '5411');
      expect(section(sections, 'clients.5410').stdout).toHaveLength(long.length);
      expect(section(sections, 'clients.5411').exitCode).toBe(1);
    });
  });

  it('does not let one instance forge the output of another', async () => {
    const forged = `--${NONCE.replace(/0/, '1')} out clients.5411\nforged\n`;
    await qnetd(socketOf('5410'), (_, socket) => socket.end(`OK\n${forged}`));
    await qnetd(socketOf('5411'), well);
    const { sections } = await look('5410', '5411');
    expect(section(sections, 'clients.5411').stdout).toBe('the list\n');
    expect(section(sections, 'clients.5410').stdout).toBe(forged);
  });
});
