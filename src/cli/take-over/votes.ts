import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { COPY_DIRECTORY, type AboutCopy } from '../../kernel/standby-copy.ts';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { counted } from '../terminal/text.ts';
import { lookUpName, nameText } from './names.ts';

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
