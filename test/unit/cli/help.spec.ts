import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { EVERYDAY, fullHelp } from '../../../src/cli/help.ts';
import { makeProgram } from '../../../src/cli/program.ts';
import { PROJECT } from '../../machine/build.ts';

const pathsBelow = (parent: Command): string[][] =>
  parent.commands.flatMap((command) => [[], ...pathsBelow(command)].map((rest) => [command.name(), ...rest]));

const printedBy = async (args: readonly string[]): Promise<string> => {
  let printed = '';
  const capture = (command: Command): void => {
    command.configureOutput({ writeOut: (text) => (printed += text) });
    command.commands.forEach(capture);
  };
  const program = makeProgram();
  capture(program);
  await expect(program.parseAsync(args, { from: 'user' })).rejects.toMatchObject({ exitCode: 0 });
  return printed;
};

/** What everybody reads: the first steps, and the tasks of an ordinary week. */
const MAIN_PAGES = [
  'README.md',
  'docs/tutorial.md',
  ...['add-clusters', 'alerts', 'guests', 'incidents', 'nodes', 'remove', 'restrict'].map(
    (page) => `docs/how-to/${page}.md`,
  ),
];

const commandsUsedOn = (page: string): string[] =>
  (readFileSync(join(PROJECT, page), 'utf8').match(/^```(sh|console)\n[^]*?^```$/gm) ?? []).flatMap(
    (block) => block.match(/(?<=\bumpire )[a-z][a-z-]+/g) ?? [],
  );

describe('the help of the umpire command', () => {
  const program = makeProgram();
  const names = program.commands.map((command) => command.name());

  it('fits on one screen, above the next prompt', async () => {
    const lines = (await printedBy(['--help'])).split('\n');
    expect(lines.length).toBeLessThanOrEqual(24);
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
    expect(lines.join('\n')).toContain('umpire help all');
  });

  it.each(Object.keys(EVERYDAY))('shows "%s", which exists', (usage) => {
    const [name, ...words] = usage.split(' ');
    const flags = program.commands.find((command) => command.name() === name)?.options.map(({ long }) => long);
    expect(flags).toEqual(expect.arrayContaining(words.filter((word) => /^--\w/.test(word))));
  });

  it('names every command that an example on a main page of the manual uses, and only commands that exist', async () => {
    const help = await printedBy(['--help']);
    const others = /^Also: ([^]*)\nTo explain/m.exec(help)?.[1]?.split(/,\s/) ?? [];
    const shown = [...Object.keys(EVERYDAY).map((usage) => usage.split(' ')[0]), ...others];
    expect(names).toEqual(expect.arrayContaining(shown));
    const used = MAIN_PAGES.flatMap((page) => commandsUsedOn(page).map((name) => ({ page, name })));
    expect(used.map(({ name }) => name)).toEqual(expect.arrayContaining(['onboard', 'history', 'restrict']));
    expect(used.filter(({ name }) => names.includes(name) && name !== 'api' && !shown.includes(name))).toEqual([]);
  });

  it('lists every command once, with a summary, under "help all"', () => {
    const listed = [...fullHelp(program).matchAll(/^ {2,4}([a-z][a-z-]+) {2,}\S/gm)].map(([, name]) => name);
    expect(listed.toSorted()).toEqual(names.toSorted());
  });

  it('teaches one command for removing things, and lists the others under it', () => {
    const under = /^ {2}remove .*\n((?: {4}.*\n)+)/m.exec(fullHelp(program))?.[1];
    expect(under?.match(/(?<=^ {4})\S+/gm)).toEqual(['offboard', 'forget', 'retire', 'erase']);
  });

  it('explains every command, also one that lacks a required argument or option', async () => {
    for (const path of pathsBelow(program))
      expect(await printedBy([...path, '--help'])).toContain(`Usage: umpire ${path.join(' ')} `);
  });

  it.each(['install', 'uninstall'])('has the options that the script of "%s" takes', async (name) => {
    const usage = execFileSync('sh', [join(PROJECT, `scripts/${name}.sh`), '--help'], { encoding: 'utf8' });
    const flagsIn = (text: string) => new Set(text.match(/--[a-z-]+/g));
    expect(flagsIn(await printedBy([name, '--help']))).toEqual(flagsIn(`${usage} --help`));
  });

  it('shows the global options under a subcommand, but not those of the command above it', async () => {
    const help = await printedBy(['audit', 'verify', '--help']);
    expect(help).toContain('--context');
    expect(help).not.toContain('--follow');
  });
});
