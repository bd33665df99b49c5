import { execFile } from 'node:child_process';
import { copyFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import Sqlite from 'better-sqlite3';
import { expect } from 'vitest';
import { COMMAND } from '../cli/user.ts';
import type { Client, Finding } from './client.ts';
import { TOKEN, type Service } from './service.ts';
import { QUICK_START } from '../machine/node.ts';

const CLI = new URL('../../dist/src/local-commands.js', import.meta.url).pathname;

/** `GET /v1/restore` */
export interface RestoreView {
  readonly cause: string;
  readonly comparedAt: string | null;
  readonly adopted: readonly Finding[];
  readonly unresolved: readonly Finding[];
}

/** Runs the `umpire` command with the settings of a service. @returns the lines that it printed */
export const umpire = async ({ dataDirectory }: Service, ...args: string[]): Promise<string[]> =>
  (
    await promisify(execFile)(process.execPath, [...QUICK_START, CLI, ...args], { env: { UMPIRE_DATA: dataDirectory } })
  ).stdout.split('\n');

export const comparison = async (client: Client): Promise<RestoreView> => {
  const look = () => client.get<RestoreView>('/v1/restore');
  await expect.poll(async () => (await look()).comparedAt, { timeout: 120_000, interval: 200 }).not.toBeNull();
  return look();
};

const fileOf = ({ dataDirectory }: Service, name: string): string => join(dataDirectory, `${name}.sqlite`);

/** Copies the database of a running service. */
export const copyDatabase = async (service: Service, name: string): Promise<void> => {
  const database = new Sqlite(fileOf(service, 'umpire'), { readonly: true });
  await database.backup(fileOf(service, name));
  database.close();
};

/** Starts the service again with such a copy, and has it compared with the hosts. */
export const restoreCopy = async (service: Service, name: string): Promise<RestoreView> => {
  const live = fileOf(service, 'umpire');
  await service.kill();
  await copyFile(fileOf(service, name), live);
  for (const rest of ['-wal', '-shm']) await rm(`${live}${rest}`, { force: true });
  await service.restart({ UMPIRE_START_FROZEN: 'yes' });
  await service.client.post('/v1/restore');
  return comparison(service.client);
};

/** What a comparison leaves to a person. */
export const toDo = ({ unresolved }: RestoreView): Finding[] =>
  unresolved.filter(({ code }) => code !== 'restore_cannot_know');

export const release = async (client: Client): Promise<void> =>
  expect(await client.ask('DELETE', '/v1/freeze', undefined, { 'if-match': '*' })).toMatchObject({ status: 204 });

/** Runs each `umpire` command that a piece of advice quotes, in a shell and exactly as it is printed. */
export const runAdvised = async ({ client, dataDirectory }: Service, advice: string): Promise<void> => {
  const lines = [...advice.matchAll(/"(umpire [^"]+)"/g)].map(([, line]) => line);
  expect(lines, advice).not.toEqual([]);
  const env = { HOME: dataDirectory, UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN };
  const umpireAlias = `umpire() { '${process.execPath}' '${COMMAND}' --yes "$@"; }`;
  for (const line of lines) await promisify(execFile)('/bin/sh', ['-c', `${umpireAlias}; ${line}`], { env });
};
