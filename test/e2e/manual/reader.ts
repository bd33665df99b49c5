import { spawn } from 'node:child_process';
import { expect } from 'vitest';
import { Running } from '../../cli/user.ts';
import { HOST_ENVIRONMENT, type LabHost } from '../../lab/host.ts';
import { commandsIn, pathOfPage, type Page } from './pages.ts';

export const READER = 'anna';

interface Typing {
  /** By default 0. */
  readonly exitCode?: number;
  /** A value of the example that no lab can have, and the reader's own. */
  readonly replace?: readonly [example: string, own: string];
  /** By default the reader's home. */
  readonly directory?: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** What the reader does while the command is running. */
  readonly meanwhile?: (running: Running) => Promise<unknown>;
}

const answerYes = (running: Running): void => {
  let answered = 0;
  running.process.stdout.on('data', () => {
    const questions = running.out.match(/\[(y\/N|Y\/n|yes\/no)/g)?.length ?? 0;
    for (; answered < questions; answered += 1) running.process.stdin.write('y\n');
  });
};

/** Somebody with sudo on Umpire's server, who types the manual's commands into a terminal and answers every question with yes. */
export class Reader {
  readonly #server: LabHost;
  readonly #notRun: Map<Page, string[]>;

  constructor(server: LabHost, pages: readonly Page[]) {
    this.#server = server;
    this.#notRun = new Map(pages.map((page) => [page, commandsIn(pathOfPage(page))]));
  }

  get commandsNotRun(): string[] {
    return [...this.#notRun.values()].flat();
  }

  /**
   * Types the page's next command that begins like this.
   * @returns what it printed
   */
  follows(page: Page, beginning: string, typing: Typing = {}): Promise<string> {
    const command = this.takes(page, beginning);
    return this.types(typing.replace ? command.replace(...typing.replace) : command, typing);
  }

  /** The page's next command that begins like this. The caller runs it, such as on another host. */
  takes(page: Page, beginning: string): string {
    const commands = this.#notRun.get(page) ?? [];
    const position = commands.findIndex((command) => command.startsWith(beginning));
    if (position < 0) throw new Error(`${pathOfPage(page)} has no further command that begins with "${beginning}"`);
    return commands.splice(position, 1)[0] ?? '';
  }

  /**
   * Types a command of the reader's own.
   * @returns what it printed
   */
  async types(
    command: string,
    { exitCode = 0, directory = `/home/${READER}`, environment, meanwhile }: Typing = {},
  ): Promise<string> {
    const inTerminal = [
      'script',
      '--quiet',
      '--return',
      '--command',
      `set -eo pipefail; stty cols 200\n${command}`,
      '/dev/null',
    ];
    const [program = '', ...args] = await this.#server.enter([
      'runuser',
      '-u',
      READER,
      '--',
      'env',
      '-C',
      directory,
      ...inTerminal,
    ]);
    const running = new Running(spawn(program, args, { env: { ...HOST_ENVIRONMENT, ...environment } }));
    answerYes(running);
    await meanwhile?.(running);
    const ran = await running.ended();
    expect(ran.exitCode, `${command}\n${ran.out}${ran.err}`).toBe(exitCode);
    if (/^(sudo )?umpire /.test(command)) await this.#expectNoSecretIn(ran.out + ran.err, command);
    return ran.out;
  }

  async #expectNoSecretIn(output: string, command: string): Promise<void> {
    const read = "cat /etc/umpire-kek; echo; sed -n 's/^UMPIRE_ADMIN_TOKEN=//p' /etc/umpire.env; true";
    const secrets = (await this.#server.run(read)).stdout.match(/\S{32,}/g) ?? [];
    expect(
      secrets.some((secret) => output.includes(secret)),
      `${command} prints a secret`,
    ).toBe(false);
  }

  /** For `expect.poll`: what a command prints, however it ends. */
  sees(command: string): Promise<string> {
    return this.types(`${command} || true`);
  }

  async saves(name: string, text: string): Promise<void> {
    await this.#server.run(['runuser', '-u', READER, '--', 'tee', `/home/${READER}/${name}`], { input: text });
  }
}
