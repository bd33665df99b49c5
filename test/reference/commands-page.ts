import type { Argument, Command, Option } from 'commander';
import { anchorOf } from '../../scripts/manual/render.ts';
import { commandAt, TASKS } from '../../src/cli/help.ts';
import { makeProgram } from '../../src/cli/program.ts';
import { code, page, table } from './markdown.ts';

const nameOf = (command: Command): string => (command.parent ? `${nameOf(command.parent)} ` : '') + command.name();

const meaningOf = ({ description, argChoices, defaultValue }: Argument | Option): string => {
  const choices = argChoices ? `: ${argChoices.map(code).join(', ')}` : '';
  const hasDefault = typeof defaultValue === 'string' && defaultValue !== '';
  return `${description}${choices}${hasDefault ? `; by default ${code(defaultValue)}` : ''}`;
};

const parametersOf = ({ registeredArguments, options }: Command): string =>
  table(
    ['argument or option', 'meaning'],
    [
      ...registeredArguments.filter((one) => one.description).map((one) => [code(one.name()), meaningOf(one)]),
      ...options.filter((one) => !one.hidden).map((one) => [code(one.flags), meaningOf(one)]),
    ],
  );

const asSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`.replace(/\.?$/, '.');

const describe = (command: Command): string[] => [
  `### ${nameOf(command)}`,
  `${code(`${nameOf(command)} ${command.usage()}`.trim())}\n\n${asSentence(command.description())}`,
  parametersOf(command),
  ...command.commands.flatMap(describe),
];

export const commandsPage = (): string => {
  const program = makeProgram();
  const groups = Object.entries(TASKS).map(([title, tasks]) => {
    const names = Object.entries(tasks).flat(2);
    return [title, names.map((name) => commandAt(program, [name]))] as const;
  });
  const linkTo = (command: Command): string => `[${command.name()}](#${anchorOf(nameOf(command))})`;
  return page('Commands', 'src/cli', [
    'Names, questions, output and exit codes are [the same for all commands](../how-to/scripts.md).',
    groups.map(([title, commands]) => `- **${title}**: ${commands.map(linkTo).join(', ')}`).join('\n'),
    '## Options of every command',
    parametersOf(program),
    ...groups.flatMap(([title, commands]) => [`## ${title}`, ...commands.flatMap(describe)]),
  ]);
};
