import { Argument, type Command } from 'commander';
import type { Umpire } from '../../../client/umpire.ts';
import { folded } from '../../kernel/folded.ts';
import type { Kind } from '../find.ts';
import { Session } from '../session.ts';
import { readContexts } from '../sign-in/contexts.ts';
import { oneLine } from '../terminal/text.ts';

/* Each shell passes the words so far to `umpire __complete`, which prints one candidate on each line. Without any, files are offered. */
const SCRIPTS: Readonly<Record<string, string>> = {
  bash: `_umpire() {
  local word
  COMPREPLY=()
  while IFS= read -r word; do COMPREPLY+=("$(printf '%q' "$word")"); done < <(umpire __complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _umpire umpire`,
  zsh: `#compdef umpire
_umpire() {
  local -a found
  found=(\${(f)"$(umpire __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
  if (( $#found )); then compadd -U -- $found; else _files; fi
}
if [ "$funcstack[1]" = _umpire ]; then _umpire; else compdef _umpire umpire; fi`,
  fish: `function __umpire_complete
  set -l current (commandline -ct)
  set -l found (umpire __complete (commandline -opc)[2..] "$current" 2>/dev/null)
  if test (count $found) -gt 0; printf '%s\\n' $found; else; __fish_complete_path "$current"; end
end
complete -c umpire -f -a '(__umpire_complete)'`,
};

/** By the name of an argument or an option. */
const KINDS: Readonly<Record<string, readonly Kind[]>> = {
  cluster: ['cluster'],
  clusters: ['cluster'],
  name: ['cluster', 'arbiter'],
  arbiter: ['arbiter'],
  to: ['arbiter'],
  'standby-for': ['arbiter'],
  customer: ['customer'],
};
const PATIENCE_MS = 2_000;

const namesOf = async (umpire: Umpire, kinds: readonly Kind[], q: string): Promise<string[]> => {
  const options = { signal: AbortSignal.timeout(PATIENCE_MS) };
  const pages = kinds.map((type) =>
    q ? umpire.search.find({ q, type }, options) : umpire[`${type}s`].list({ limit: 100 }, options),
  );
  return (await Promise.all(pages)).flatMap(({ items }) => items.map(({ name }) => name));
};

const candidates = async (program: Command, before: readonly string[], word: string): Promise<readonly string[]> => {
  let command = program;
  let position = 0;
  const optionNamed = (flag: string | undefined) =>
    [...command.options, ...program.options].find(
      ({ long, short }) => flag !== undefined && (long === flag || short === flag),
    );
  for (const [at, earlier] of before.entries()) {
    if (earlier.startsWith('-') || optionNamed(before[at - 1])?.required) continue;
    const inner = position === 0 ? command.commands.find((one) => one.name() === earlier) : undefined;
    command = inner ?? command;
    position = inner ? 0 : position + 1;
  }
  if (word.startsWith('-')) return [...command.options, ...program.options].flatMap(({ long }) => long ?? []);
  const option = optionNamed(before.at(-1));
  const last = command.registeredArguments.at(-1);
  const slot = option?.required
    ? option
    : (command.registeredArguments[position] ?? (last?.variadic ? last : undefined));
  if (slot?.name() === 'context' || command.name() === 'context') return Object.keys(readContexts().contexts);
  const kinds = KINDS[slot?.name() ?? ''] ?? [];
  const context = before.includes('--context') ? before[before.indexOf('--context') + 1] : undefined;
  const inner = slot === option && option ? [] : position === 0 ? command.commands.map((one) => one.name()) : [];
  const lookUp = (): Promise<string[]> => namesOf(new Session({ context }).umpire, kinds, word);
  const names = kinds.length > 0 ? await Promise.try(lookUp).catch(() => []) : [];
  return [...inner, ...(slot?.argChoices ?? []), ...names];
};

export const complete = async (program: Command, words: readonly string[]): Promise<void> => {
  const word = (words.at(-1) ?? '').replace(/^["']|\\/g, '');
  const found = (await candidates(program, words.slice(0, -1), word)).filter((one) =>
    folded(one).startsWith(folded(word)),
  );
  for (const one of new Set(found)) process.stdout.write(`${oneLine(one)}\n`);
};

export const addCompletion = (program: Command): void => {
  program
    .command('completion')
    .summary('complete commands and names in your shell')
    .description(
      'Prints a script for your shell. For bash and zsh: source <(umpire completion bash). For fish: umpire completion fish | source',
    )
    .addArgument(new Argument('<shell>').choices(Object.keys(SCRIPTS)))
    .action((shell: string) => void process.stdout.write(`${SCRIPTS[shell] ?? ''}\n`));
};
