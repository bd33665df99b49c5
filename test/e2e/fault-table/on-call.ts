import { expect } from 'vitest';
import { HOW_TO_COMPARE } from '../../../src/cli/hosts/fingerprints.ts';
import type { Action } from '../../../src/kernel/action.ts';
import { IN_A_SHELL, User } from '../../cli/user.ts';
import type { LabHost } from '../../lab/host.ts';
import type { Lab } from '../../lab/lab.ts';
import type { MailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import type { Client } from '../client.ts';

/** A word that no other sentence uses, unlike the lab's "arbiter". */
export const ARBITER_NAME = 'fra-1';

export const nameOf = (host: LabHost): string => (host.name === 'arbiter' ? ARBITER_NAME : host.name);

const unquoted = (source: string): string => {
  const bytes = source
    .replaceAll('=\r\n', '')
    .replace(/=([\dA-F]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  return Buffer.from(bytes, 'latin1').toString();
};

const stringsIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [String(value)];

const slackText = (body: string): string =>
  stringsIn(JSON.parse(body)).join('\n').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');

const QUESTION = /\[y\/N/;
const PASTE = /press Ctrl-D/;

/** The person on call: has a mailbox, a chat, a terminal with the `umpire` command, and the console of every host. */
export class OnCall {
  readonly #lab: Lab;
  readonly #mail: MailServer;
  readonly #chat: WebServer;
  readonly #user: User;

  private constructor(lab: Lab, client: Client, mail: MailServer, chat: WebServer) {
    this.#lab = lab;
    this.#mail = mail;
    this.#chat = chat;
    this.#user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token }, IN_A_SHELL);
  }

  static async subscribe(lab: Lab, client: Client, mail: MailServer): Promise<OnCall> {
    const chat = await startWebServer();
    chat.answer = (response) => void response.writeHead(200).end('ok');
    await client.post('/v1/webhooks', { name: 'chat', format: 'slack', url: `http://127.0.0.1:${chat.port}/hook` });
    await client.post('/v1/mail-recipients', { address: 'on-call@msp.example' });
    return new OnCall(lab, client, mail, chat);
  }

  get mails(): string[] {
    return this.#mail.seen.map(({ source }) => unquoted(source));
  }

  get chats(): string[] {
    return this.#chat.seen.map(({ body }) => slackText(body));
  }

  /** @returns what the line prints */
  async read(line: string): Promise<string> {
    const { out, err } = await this.#user.run(line);
    return out + err;
  }

  /**
   * Runs the command unchanged, and answers its question.
   * @param culprits the hosts whose keys it may ask for
   */
  async follow(
    { command, hosts }: Pick<Action, 'command' | 'hosts'>,
    culprits: readonly LabHost[] = [],
  ): Promise<void> {
    for (const name of hosts) await this.#host(name).run(command);
    if (hosts.length > 0) return;
    const running = this.#user.type(command);
    await running.says(new RegExp(`${QUESTION.source}|${PASTE.source}`));
    if (PASTE.test(running.out)) {
      const printed = await Promise.all(culprits.map(async (host) => (await host.run(HOW_TO_COMPARE)).stdout));
      running.process.stdin.write(`${printed.join('')}\u0004`);
    } else await running.answer(QUESTION, 'y');
    const { exitCode, out } = await running.ended();
    expect(exitCode, `${command}\n${out}`).toBe(0);
  }

  async leave(): Promise<void> {
    this.#user[Symbol.dispose]();
    await this.#chat.close();
  }

  #host(name: string): LabHost {
    return this.#lab.allHosts.find((host) => nameOf(host) === name) ?? expect.fail(`there is no host ${name}`);
  }
}
