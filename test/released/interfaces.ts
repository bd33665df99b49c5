import { spawnSync } from 'node:child_process';
import type { Command } from 'commander';
import * as client from '../../client/umpire.ts';
import { makeProgram } from '../../src/cli/program.ts';
import { SETTING_NAMES } from '../../src/platform/config/config.ts';
import { COMMAND } from '../cli/user.ts';
import { QUICK_START } from '../machine/node.ts';

/**
 * What scripts and programs rely on besides the API, one sentence each. A later version keeps every sentence of `offers` true,
 * and adds none to `requires` for a command that existed.
 */
export interface Interfaces {
  readonly offers: readonly string[];
  readonly requires: readonly string[];
}

/** Earlier releases told the flags of these commands only in their usage texts, which do not say whether one takes a value. */
const LOCAL_COMMANDS = ['install', 'audit verify'];

/** It has always been required, but earlier releases did not declare it. */
const ALWAYS_REQUIRED = ['umpire restore: argument 1'];

export const commandsBelow = (command: Command, name: string): [string, Command][] => [
  [name, command],
  ...command.commands.flatMap((inner) =>
    [inner.name(), ...inner.aliases()].flatMap((word) => commandsBelow(inner, `${name} ${word}`)),
  ),
];

const offersOf = ([name, { options, registeredArguments }]: [string, Command]): string[] => [
  name,
  ...registeredArguments.flatMap(({ variadic, argChoices = [] }, index) => [
    `${name} takes argument ${index + 1}`,
    ...(variadic ? [`${name} takes any number of arguments`] : []),
    ...argChoices.map((choice) => `${name} takes ${choice} as argument ${index + 1}`),
  ]),
  ...options.flatMap(({ short, long, required, optional, argChoices = [] }) =>
    [short, long]
      .filter((flag) => flag !== undefined)
      .flatMap((flag) => [
        ...(required ? [] : [`${name} takes ${flag}`]),
        ...(required || optional ? [`${name} takes ${flag} VALUE`] : []),
        ...argChoices.map((choice) => `${name} takes ${flag} ${choice}`),
      ]),
  ),
];

const requirementsOf = ([name, { options, registeredArguments }]: [string, Command]): string[] => [
  ...registeredArguments.flatMap(({ required }, index) => (required ? [`${name}: argument ${index + 1}`] : [])),
  ...options.filter(({ mandatory }) => mandatory).map(({ long }) => `${name}: ${long}`),
];

const localFlagsOf = (name: string): string[] => {
  const { stdout, stderr } = spawnSync(process.execPath, [...QUICK_START, COMMAND, ...name.split(' '), '--help'], {
    encoding: 'utf8',
  });
  const usage = `${stdout}${stderr}`.split('\n').filter((line) => line.startsWith(`umpire ${name}`));
  return [...new Set(usage.join(' ').match(/--[a-z-]+/g))].map((flag) => `umpire ${name} takes ${flag}`);
};

type Methods = Record<string, (...args: unknown[]) => Promise<unknown> | AsyncIterator<unknown>>;

const clientWith = (fetch: typeof globalThis.fetch): Record<string, Methods> =>
  new client.Umpire({ url: 'http://umpire.invalid', token: 'none', retries: 0, fetch }) as never;

/** The request goes to a function, not to the network. */
const firstRequestOf = async (noun: string, method: string): Promise<string> => {
  const requests: string[] = [];
  const umpire = clientWith((url, init) => {
    requests.push(`${init?.method ?? 'GET'} ${new URL(new Request(url).url).pathname}`);
    return Promise.resolve(Response.json({ status: 404, code: 'not_found', detail: '' }, { status: 404 }));
  });
  const answer = umpire[noun]?.[method]?.({ id: 'first' }, { id: 'second' }, {});
  await (answer && 'next' in answer ? answer.next() : answer)?.catch(() => undefined);
  return `the client's ${noun}.${method} sends ${requests[0] ?? 'nothing'}`;
};

const clientOffers = async (): Promise<string[]> => {
  const nouns = Object.entries(clientWith(fetch)).filter(([noun]) => noun !== 'connection');
  const requests = nouns.flatMap(([noun, methods]) => Object.keys(methods).map((name) => firstRequestOf(noun, name)));
  return [...Object.keys(client).map((name) => `the client exports ${name}`), ...(await Promise.all(requests))];
};

export const interfacesToday = async (): Promise<Interfaces> => {
  const commands = commandsBelow(makeProgram(), 'umpire');
  return {
    offers: [
      ...commands.flatMap(offersOf),
      ...LOCAL_COMMANDS.flatMap(localFlagsOf),
      ...SETTING_NAMES.map((name) => `the service reads ${name}`),
      ...(await clientOffers()),
    ],
    requires: commands.flatMap(requirementsOf).filter((one) => !ALWAYS_REQUIRED.includes(one)),
  };
};

export const interfaceBreaks = (was: Interfaces, is: Interfaces): string[] => {
  const existed = (requirement: string): boolean => was.offers.includes(requirement.replace(/:.*/, ''));
  return [
    ...was.offers.filter((offer) => !is.offers.includes(offer)).map((offer) => `no longer true: ${offer}`),
    ...is.requires.filter((one) => existed(one) && !was.requires.includes(one)).map((one) => `now required by ${one}`),
  ];
};
