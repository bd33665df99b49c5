import type { Command } from 'commander';
import { Umpire, type Me } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { textOfFile } from '../hosts/fingerprints.ts';
import { type Session } from '../session.ts';
import { LOCAL_URL, ownHeaders, requireTls } from '../sign-in/service-login.ts';
import { changeContexts, readContexts, serviceUrl } from '../sign-in/contexts.ts';
import { signInByDevice } from '../sign-in/device-flow.ts';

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
