import { execFileSync } from 'node:child_process';
import type { Client } from '../../e2e/client.ts';
import type { LabHost } from '../../lab/host.ts';
import type { Lab } from '../../lab/lab.ts';
import type { Costs } from './costs.ts';

export interface Command {
  readonly host: string;
  readonly command: string;
  readonly durationMs: number;
}

export const commandsOfJob = async (client: Client, jobId: string): Promise<Command[]> =>
  (await client.get<{ commands: Command[] }>(`/v1/jobs/${jobId}/evidence`)).commands;

const shortestOf = (commands: readonly Command[]): Record<string, number> => {
  const byScript = Map.groupBy(commands, ({ command }) => /\S+\.sh/.exec(command)?.[0] ?? command);
  const shortest = (name: string): number => Math.min(...(byScript.get(name) ?? []).map((run) => run.durationMs));
  return Object.fromEntries([...byScript.keys()].toSorted().map((name) => [name, shortest(name)]));
};

/** It includes the work of the client. */
export const timeLogin = (lab: Lab, { address }: LabHost): Command => {
  const options = ['-F', '/dev/null', '-o', 'StrictHostKeyChecking=no', '-o', 'UserKnownHostsFile=/dev/null'];
  const begunAt = performance.now();
  execFileSync('ssh', [
    '-q',
    ...options,
    '-o',
    'KexAlgorithms=curve25519-sha256',
    '-i',
    lab.privateKey,
    `root@${address}`,
    'true',
  ]);
  return { host: address, command: 'login', durationMs: Math.round(performance.now() - begunAt) };
};

/** The shortest run of each script counts, because the lab's hosts share their cores. */
export const costsOf = (commands: readonly Command[], arbiters: readonly LabHost[]): Costs => {
  const isOfArbiter = ({ host }: Command): boolean => arbiters.some(({ address }) => address === host);
  return {
    arbiter: shortestOf(commands.filter(isOfArbiter)),
    node: shortestOf(commands.filter((command) => !isOfArbiter(command))),
  };
};
