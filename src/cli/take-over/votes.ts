import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { lookup, Resolver } from 'node:dns/promises';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { COPY_DIRECTORY, type AboutCopy } from '../../kernel/standby-copy.ts';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { counted } from '../terminal/text.ts';

/* The first half of a take-over. It needs no database, no key file and no node. */

const POLL_MS = 2 * SECOND_MS;
/** A device tries again every few seconds, so nodes that are still missing after this time have another problem. */
const QUIET_MS = 30 * SECOND_MS;
const NAME_MINUTES = 5;

/** Runs the program that the first server has put beside the copies of its qnetds. */
const runVotes = (mode: 'start' | 'count'): string => {
  const { status, stdout, stderr } = spawnSync('/bin/sh', [join(COPY_DIRECTORY, 'votes'), mode], { encoding: 'utf8' });
  if (status !== 0) throw new Stop(EXIT.no, 'failed', stderr.trim() || 'The qnetds could not be started.');
  return `${stderr}${stdout}`.trim();
};

const readAbout = (): AboutCopy => {
  try {
    return JSON.parse(readFileSync(join(COPY_DIRECTORY, 'about.json'), 'utf8')) as AboutCopy;
  } catch {
    throw new Stop(EXIT.no, 'failed', 'The first server had not sent its copy yet, so this one cannot take over.');
  }
};

/** A person at the terminal is changing DNS meanwhile, and the tunnels cannot return before that. */
const showNodes = async (terminal: Terminal, about: AboutCopy, isNameHere: boolean): Promise<void> => {
  let isWaitingForName = !isNameHere;
  if (isWaitingForName && terminal.canAsk)
    terminal.say(`Waiting for that, for up to ${NAME_MINUTES} minutes. The records follow then in any case.`);
  let shown = -1;
  let changedAt = performance.now();
  for (;;) {
    const nodes = Math.min(Number(runVotes('count')), about.nodes);
    if (nodes !== shown) terminal.say(`${nodes} of ${counted(about.nodes, 'node')} connected.`);
    if (nodes === about.nodes) return;
    if (isWaitingForName && (nodes > 0 || (await lookUpName(about.voteAddress, about)).isHere)) {
      isWaitingForName = false;
      changedAt = performance.now();
    }
    if (nodes > shown) changedAt = performance.now();
    shown = nodes;
    const patienceMs = isWaitingForName && terminal.canAsk ? NAME_MINUTES * MINUTE_MS : QUIET_MS;
    if (performance.now() - changedAt > patienceMs)
      return terminal.say('The others connect by themselves as soon as their DNS leads them here.');
    await pause(POLL_MS);
  }
};

/** @throws Stop if the first server answers */
export const takeOverVotes = async (terminal: Terminal): Promise<void> => {
  const about = readAbout();
  terminal.say('Checking that the first server is off…');
  terminal.say(runVotes('start'));
  const names = [...new Set([about.voteAddress, about.tunnelName ?? about.voteAddress])];
  const found = await Promise.all(names.map((name) => lookUpName(name, about)));
  for (const one of found) terminal.say(nameText(one));
  await showNodes(terminal, about, found[0]?.isHere ?? false);
};

/** Where a name that nodes dial leads now. */
interface FoundName {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly isHere: boolean;
  /** Where it has to lead. */
  readonly standbyAddress: string;
}

/** Nodes ask DNS, so /etc/hosts of this server counts only for a name that DNS does not know. */
const addressesOf = async (name: string): Promise<string[]> => {
  if (isIP(name)) return [name];
  const resolver = new Resolver({ timeout: 2_000, tries: 1 });
  const answers = await Promise.all([resolver.resolve4(name).catch(() => []), resolver.resolve6(name).catch(() => [])]);
  if (answers.flat().length > 0) return answers.flat();
  return (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address);
};

const lookUpName = async (name: string, { standbyAddress }: AboutCopy): Promise<FoundName> => {
  const [addresses, outside] = await Promise.all([addressesOf(name), addressesOf(standbyAddress)]);
  const own = Object.values(networkInterfaces()).flatMap((entries) => entries ?? []);
  const here = [...outside, ...own.filter(({ internal }) => !internal).map(({ address }) => address)];
  const isHere = addresses.length > 0 && addresses.every((address) => here.includes(address));
  return { name, addresses, isHere, standbyAddress: outside.join(', ') || standbyAddress };
};

const nameText = ({ name, addresses, isHere, standbyAddress }: FoundName): string => {
  if (isHere) return `${name} points here.`;
  if (isIP(name))
    return `This server does not have the address ${name}. Move it here now, unless a router leads it here.`;
  const now = addresses.length > 0 ? `, but to ${addresses.join(', ')}` : '';
  return `${name} does not point here yet${now}. Point it at ${standbyAddress} now.`;
};
