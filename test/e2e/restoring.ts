import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { COMMAND } from '../cli/user.ts';
import type { Client, Finding } from './client.ts';
import { TOKEN, type Service } from './service.ts';

const CLI = new URL('../../dist/src/cli.js', import.meta.url).pathname;

/** `GET /v1/restore` */
export interface RestoreView {
  readonly cause: string;
  readonly comparedAt: string | null;
  readonly adopted: readonly Finding[];
  readonly unresolved: readonly Finding[];
}

/** Runs the `umpire` command with the settings of a service. @returns the lines that it printed */
export const umpire = async ({ dataDirectory }: Service, ...args: string[]): Promise<string[]> =>
  (await promisify(execFile)(process.execPath, [CLI, ...args], { env: { UMPIRE_DATA: dataDirectory } })).stdout.split(
    '\n',
  );

export const comparison = async (client: Client): Promise<RestoreView> => {
  const look = () => client.get<RestoreView>('/v1/restore');
  await expect.poll(async () => (await look()).comparedAt, { timeout: 120_000, interval: 200 }).not.toBeNull();
  return look();
};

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
