import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Credential } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { indented, oneLine } from '../terminal/text.ts';

const QUESTION = 'Give each a key of its own? Anybody else who uses the old key loses that login to their hosts.';
const AFTERWARDS = 'Copy the next backup elsewhere, and export any fleet file again: older ones have the old key.';

/** Waits until each rotation has ended or its next attempt has failed, or a change freeze stops them all. */
const follow = async ({ umpire }: Session, begun: readonly Credential[]): Promise<Credential[]> => {
  const versions = new Map(begun.map(({ id, version }) => [id, version]));
  const hasSettled = ({ id, version, rotation }: Credential): boolean =>
    rotation === null || (rotation.findings.length > 0 && version !== versions.get(id));
  for (; ; await pause(SECOND_MS)) {
    const items = (await Array.fromAsync(umpire.credentials.all({ limit: 500 }))).filter(({ id }) => versions.has(id));
    if (items.every(hasSettled) || (await umpire.freeze.get()).frozen) return items;
  }
};

const progressText = ({ customerName, rotation }: Credential): string =>
  rotation
    ? `${oneLine(`${customerName} is not done yet. Umpire keeps trying.`)}\n${indented(findingsText(rotation.findings))}`
    : oneLine(`${customerName} has a key of its own.`);

const separate = async (session: Session): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { sharedKeys } = await umpire.fleet.summary();
  if (sharedKeys) await session.confirm(`${oneLine(sharedKeys.message)}\n${QUESTION}`);
  const { items: begun, findings } = await umpire.credentials.separate();
  const items = await follow(session, begun);
  const lines = [...items.map(progressText), findingsText(findings), items.length > 0 ? AFTERWARDS : ''];
  terminal.done(lines.filter(Boolean).join('\n') || 'No customer shares a key unasked.', { items, findings });
  return findings.length > 0 || items.some(({ rotation }) => rotation) ? EXIT.person : EXIT.yes;
};

export const addSeparateKeys = (keys: Command): void => {
  keys
    .command('separate')
    .summary('give each customer that shares an SSH key its own')
    .description(
      'Gives each customer that shares an SSH key unasked a key of its own, and removes the old one from its hosts. It exits with 4 while a customer is not done; you can run it again.',
    )
    .action(action(separate));
};
