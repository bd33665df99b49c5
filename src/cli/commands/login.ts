import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { Umpire, type Me } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { findToShow } from '../find.ts';
import { textOfFile } from '../read-input.ts';
import type { Session } from '../session.ts';
import { changeContexts, CONTEXTS_FILE, readContexts, serviceUrl } from '../sign-in/contexts.ts';
import { signInByDevice } from '../sign-in/device-flow.ts';
import { LOCAL_URL, ownHeaders, requireTls } from '../sign-in/service-login.ts';
import { addressForPeople, forwardingLine, isLoopback, ownName } from '../this-machine.ts';

const describe = ({ name, userName, scopes, customerName, expiresAt }: Me, url: string): string =>
  `${userName ?? name} at ${url}, with the scope ${scopes.join(', ')}${customerName ? ` for ${customerName}` : ''}${expiresAt ? `, until ${expiresAt}` : ''}`;

const tokenFrom = async ({ terminal }: Session) => {
  const typed = terminal.canAsk ? await terminal.ask('Token:', { isSecret: true }) : textOfFile('-');
  const token = typed
    .trim()
    .replace(/^(["'])(.*)\1$/, '$2')
    .replace(/^Bearer\s+/i, '');
  if (!/^[!-~]+$/.test(token))
    throw new Stop(EXIT.unknown, 'not_signed_in', 'That is not a token. Paste only the token, such as ump_…');
  return { token };
};

const providerOf = async (url: string) => {
  const { provider } = await new Umpire({ url }).me.signIn();
  if (!provider)
    throw new Stop(EXIT.unknown, 'oidc_not_configured', 'This server has no identity provider. Log in with a token.');
  return provider;
};

interface LoginFlags {
  readonly sso?: boolean;
  readonly insecure?: boolean;
}

const login = async (session: Session, typed: string | undefined, { sso, insecure }: LoginFlags): Promise<void> => {
  const { terminal, flags } = session;
  const { contexts, current } = readContexts();
  const url = serviceUrl(
    typed ?? process.env['UMPIRE_URL'] ?? contexts[flags.context ?? current ?? '']?.url ?? LOCAL_URL,
  );
  requireTls({ url, insecure });
  await new Umpire({ url, retries: 0 }).service.health();
  const grant = sso
    ? await signInByDevice(await providerOf(url), (text) => terminal.say(text))
    : await tokenFrom(session);
  const me = await new Umpire({ url, token: grant.token, headers: ownHeaders() }).me.get();
  const name = flags.context ?? Object.keys(contexts).find((one) => contexts[one]?.url === url) ?? new URL(url).host;
  changeContexts((all) =>
    Object.assign(all, { current: name, contexts: { ...all.contexts, [name]: { url, insecure, ...grant } } }),
  );
  terminal.done(`Signed in as ${describe(me, url)}.`, me);
};

const context = ({ terminal }: Session, name: string | undefined): void => {
  if (name !== undefined)
    changeContexts((all) => {
      if (!Object.hasOwn(all.contexts, name))
        throw wrongUsage(`There is no context "${name}". Add it with: umpire login --context ${name} URL`);
      all.current = name;
    });
  const { contexts, current } = readContexts();
  const items = Object.entries(contexts).map(([one, { url }]) => ({ name: one, url, current: one === current }));
  terminal.list(items, {
    columns: { current: (one) => (one.current ? '*' : ''), name: (one) => one.name, url: (one) => one.url },
    none: 'You are not signed in anywhere. Run "umpire login URL".',
  });
};

const logout = ({ terminal, flags }: Session): void =>
  changeContexts((all) => {
    const name = flags.context ?? all.current ?? '';
    if (!Object.hasOwn(all.contexts, name)) throw wrongUsage('You are not signed in there.');
    delete all.contexts[name];
    if (all.current === name) delete all.current;
    terminal.done(`Signed out of ${name}. The token stays valid until it is revoked.`, { name });
  });

const whoami = async (session: Session): Promise<void> => {
  const me = await session.umpire.me.get();
  session.terminal.done(describe(me, session.target.url), me);
};

export const addLogin = (program: Command): void => {
  program
    .command('login [url]')
    .summary('sign in to an Umpire server')
    .description('Asks for a token, or reads it from standard input, and saves it under the name given by --context.')
    .option('--sso', 'sign in at your identity provider instead')
    .option('--insecure', 'allow http:// to another machine, where the network itself is encrypted')
    .action(action(login));
  program
    .command('context [name]')
    .description('list the servers that you are signed in to, or switch to one')
    .action(action(context));
  program.command('logout').description('forget the token').action(action(logout));
  program.command('whoami').description('who you are, and where').action(action(whoami));
};

const REDIRECT_FILE = join(dirname(CONTEXTS_FILE), 'open.html');

/** On a server, xdg-open would start a text browser. */
const browserProgram = (): string | undefined => {
  const { BROWSER, DISPLAY, WAYLAND_DISPLAY } = process.env;
  const ofSystem = { darwin: 'open', win32: 'explorer' }[process.platform as string];
  return BROWSER || ofSystem || (DISPLAY || WAYLAND_DISPLAY ? 'xdg-open' : undefined);
};

/** Other users can read a program's arguments, so the browser gets a private file that leads on to the link. */
const openBrowser = (link: string): void => {
  const program = browserProgram();
  if (program === undefined) return;
  const target = new URL(link).href.replace(/[&"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  mkdirSync(dirname(REDIRECT_FILE), { recursive: true, mode: 0o700 });
  writeFileSync(REDIRECT_FILE, `<!doctype html><meta http-equiv="refresh" content="0; url=${target}">\n`, {
    mode: 0o600,
  });
  // If it cannot be started, the person still has the printed link.
  spawn(program, [REDIRECT_FILE], { detached: true, stdio: 'ignore' })
    .on('error', () => undefined)
    .unref();
};

const open = async (session: Session, name: string | undefined): Promise<void> => {
  const { umpire, terminal, target } = session;
  const hit = name === undefined ? null : await findToShow(session, name);
  const address = addressForPeople(target.url, await umpire.me.get());
  const url = `${address}/${hit ? `${hit.type}s/${hit.id}` : ''}`;
  // Scripts put this address into tickets, where it must not sign anybody in.
  if (hit && !process.stdout.isTTY) return terminal.done(url, { url });
  const { code, expiresAt } = await umpire.me.createLink();
  const link = `${url}#link=${code}`;
  terminal.done(link, { url, link, expiresAt });
  if (terminal.format !== 'text') return;
  terminal.say('This link signs you in. It works once, within ten minutes.');
  if (isLoopback(address))
    terminal.say(
      `If your browser is on another machine, first run this there, and leave it running:\n  ${forwardingLine(address, ownName())}`,
    );
  if (process.stdout.isTTY) openBrowser(link);
};

export const addOpen = (program: Command): void => {
  program
    .command('open [name]')
    .summary('sign in to the dashboard')
    .description(
      'Prints a link that signs you in, and opens it in your browser. With a name, it leads to the page of that cluster, arbiter or ' +
        'customer. With a name and in a pipe, it prints only the address of that page.',
    )
    .action(action(open));
};
