import type { X509Certificate } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { connect } from 'node:tls';
import type { Command } from 'commander';
import { Umpire } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { isValidFor, nameIn, readCertificate } from '../installed/certificate.ts';
import { changeSettings } from '../installed/change-settings.ts';
import { changeableSettings, localUrlOf, notOnServer, settingsWarnings, type Values } from '../installed/service.ts';
import type { Session } from '../session.ts';
import { answersIn } from '../terminal/terminal.ts';

const HEARTBEAT = 'UMPIRE_HEARTBEAT_URL';
/** Longer than the first beat takes. */
const PATIENCE_MS = 30 * SECOND_MS;
const POLL_MS = 500;

/** The service finds mistakes in these names itself. */
const OURS = /^(UMPIRE_\w+|DATABASE_URL|REDIS_URL|NODE_EXTRA_CA_CERTS|TZ)$/;
const OF_THE_DATA = ['UMPIRE_DATA', 'DATABASE_URL'];

/** @returns the name, and its value if it is given */
const assignmentIn = (text: string): readonly [string, string | undefined] => {
  const [, name, value, asked] = /^(?:([A-Za-z_]\w*)=(.*)|([A-Z][A-Z\d]*_\w+|TZ))$/s.exec(text) ?? [];
  const found = name ?? asked;
  // The text is not quoted, because it may be a secret.
  if (found === undefined)
    throw wrongUsage('Give each setting as NAME=value, with quotes around a value that has spaces.');
  return [found, value];
};

const confirmUnusual = async (session: Session, before: Values, values: Values): Promise<void> => {
  for (const [name, value] of Object.entries(values)) {
    if (value === before[name]) continue;
    if (OF_THE_DATA.includes(name))
      await session.confirm(`${name} says where the database is, and Umpire does not move your data. Change it?`);
    if (value !== undefined && !OURS.test(name))
      await session.confirm(`${name} is not one of Umpire's settings. Put it into the environment anyway?`);
  }
};

/** The service starts without a directory, because its disk may be mounted later. But it would then make no backups. */
const requireUsablePaths = (names: readonly string[]): void => {
  const problems = settingsWarnings()
    .map((warning) => warning.replace(/^.*?, line \d+: /, ''))
    .filter((problem) => names.some((name) => new RegExp(String.raw`\b${name}\b`).test(problem)));
  if (problems.length > 0) throw new Stop(EXIT.no, 'failed', `${problems.join('.\n')}.`);
};

/** @returns whether the watcher is known to have taken a beat */
const awaitBeat = async (settings: Values): Promise<boolean> => {
  const token = settings['UMPIRE_ADMIN_TOKEN'];
  if (!token || settings['UMPIRE_ROLE'] === 'worker') return false;
  const { fleet } = new Umpire({ url: localUrlOf(settings), token });
  for (const until = Date.now() + PATIENCE_MS; Date.now() < until; await wait(POLL_MS)) {
    const { watcher } = await fleet.briefing();
    if (watcher?.state === 'heartbeat') return true;
    if (watcher?.state === 'failing') throw new Stop(EXIT.no, 'failed', `The heartbeat failed: ${watcher.problem}.`);
  }
  return false;
};

const set = async (session: Session, given: readonly string[]): Promise<void> => {
  const { terminal, flags } = session;
  const assignments = given.map(assignmentIn);
  const before = flags.context === undefined ? changeableSettings() : null;
  if (before === null) throw notOnServer(assignments.map(([name]) => name));
  const answer = answersIn(terminal);
  const values: Record<string, string | undefined> = {};
  for (const [name, value] of assignments) {
    values[name] = (value ?? (await answer(`${name} (it is not shown):`))) || undefined;
    if (values[name] === undefined && value === undefined) throw wrongUsage(`Give a value. To remove it, use ${name}=`);
    if (values[name] === undefined && before[name] === undefined) throw wrongUsage(`${name} is not set.`);
  }
  await confirmUnusual(session, before, values);
  const lines = ['Saved. Umpire has restarted with the new settings.'];
  await changeSettings(
    (text) => terminal.say(text),
    { values },
    async () => {
      requireUsablePaths(Object.keys(values));
      if (values[HEARTBEAT] === undefined) return true;
      const hasBeaten = await awaitBeat({ ...before, ...values });
      lines.push(hasBeaten ? 'The watcher gets the heartbeat.' : 'Check at the watcher that the heartbeat arrives.');
      return true;
    },
  );
  for (const warning of settingsWarnings()) terminal.say(warning);
  terminal.done(lines.join(' '), { changed: Object.keys(values) });
};

export const addSet = (program: Command): void => {
  program
    .command('set <setting...>')
    .summary('change settings of the installed service')
    .description(
      'Changes settings of the installed service, and restarts it. If it does not start, the earlier ones come back. Needs root. ' +
        'NAME=value sets one, and NAME= removes it. NAME alone asks for a secret value, or reads it from a line of standard input.',
    )
    .addHelpText(
      'after',
      `\nExamples:\n  sudo umpire set UMPIRE_REPORTS_ISSUER="Example IT"\n  sudo umpire set ${HEARTBEAT}\n\nThe manual lists the settings, at /manual/reference/settings.`,
    )
    .action(action(set));
};

const PEM_FILE = '/etc/umpire-tls.pem';
const DEFAULT_PORT = '8443';

const requireSettings = (): Values => {
  const settings = changeableSettings();
  if (settings === null) throw notOnServer(['UMPIRE_TLS_CERT_FILE', 'UMPIRE_TLS_KEY_FILE']);
  return settings;
};

/** @param address NAME or NAME:PORT */
const settingsFor = (address: string | undefined): Values => {
  if (address === undefined) throw wrongUsage('The certificate has no single name. Add --address NAME.');
  const [, name, port = DEFAULT_PORT] =
    /^(?:https:\/\/)?([\w.-]+|\[[\da-f:]+\])(?::([1-9]\d*))?\/?$/i.exec(address) ?? [];
  const url = `https://${name}:${port}`;
  if (name === undefined || !URL.canParse(url)) throw wrongUsage('The address must be NAME or NAME:PORT.');
  return {
    UMPIRE_TLS_CERT_FILE: PEM_FILE,
    UMPIRE_TLS_KEY_FILE: undefined,
    UMPIRE_TLS_LISTEN: port,
    UMPIRE_PUBLIC_URL: new URL(url).origin,
  };
};

/** Compares the certificate itself, because this machine need not trust its CA. Nothing is sent. */
const isServed = ({ UMPIRE_TLS_LISTEN: listen = DEFAULT_PORT }: Values, { raw }: X509Certificate): Promise<boolean> =>
  new Promise((resolve) => {
    const [, host = '127.0.0.1', port] = /^(?:\[?(.+?)\]?:)?(\d+)$/.exec(listen) ?? [];
    const socket = connect({ host, port: Number(port), rejectUnauthorized: false, timeout: 30 * SECOND_MS }, () => {
      resolve(socket.getPeerCertificate().raw.equals(raw));
      socket.destroy();
    });
    socket.on('timeout', () => socket.destroy());
    socket.on('error', () => undefined).on('close', () => resolve(false));
  });

const switchOn = async ({ terminal }: Session, certFile: string, keyFile: string, address?: string): Promise<void> => {
  const { certificate, pem } = readCertificate(certFile, keyFile);
  const before = requireSettings();
  const isRenewal = before['UMPIRE_TLS_CERT_FILE'] === PEM_FILE && address === undefined;
  const wanted = isRenewal ? {} : settingsFor(address ?? nameIn(certificate));
  const values = { ...before, ...wanted };
  const url = values['UMPIRE_PUBLIC_URL'];
  if (url && !isValidFor(certificate, new URL(url).hostname))
    throw wrongUsage(`The certificate is not for ${new URL(url).hostname}. Give one of its names with --address.`);
  // A renewed certificate needs no restart, and is kept even if the service is not running at the moment.
  const differs = Object.entries(wanted).some(([name, value]) => before[name] !== value);
  await changeSettings((text) => terminal.say(text), { values: differs ? wanted : {}, files: { [PEM_FILE]: pem } });
  if (!(await isServed(values, certificate)))
    throw new Stop(
      EXIT.unknown,
      'unreachable',
      'The certificate is stored, but Umpire does not answer with it. See: journalctl -u umpire',
    );
  const expiresAt = new Date(certificate.validTo).toISOString();
  const lines = [
    `Umpire answers at ${url ?? 'its address'}, with a certificate that lasts until ${expiresAt.slice(0, 10)}.`,
  ];
  if (!isRenewal)
    lines.push(`Open port ${values['UMPIRE_TLS_LISTEN']} in your firewall. Run this command again after each renewal.`);
  terminal.done(lines.join('\n'), { url, expiresAt });
};

const switchOff = async ({ terminal }: Session): Promise<void> => {
  if (!requireSettings()['UMPIRE_TLS_CERT_FILE']) return terminal.done('TLS is already off.', {});
  const names = ['UMPIRE_TLS_CERT_FILE', 'UMPIRE_TLS_KEY_FILE', 'UMPIRE_TLS_LISTEN', 'UMPIRE_PUBLIC_URL'];
  const values = Object.fromEntries(names.map((name) => [name, undefined]));
  await changeSettings((text) => terminal.say(text), { values, files: { [PEM_FILE]: null } });
  terminal.done('TLS is off.', {});
};

const tls = async (
  session: Session,
  certFile: string | undefined,
  keyFile: string | undefined,
  { address, off }: { address?: string; off?: boolean },
): Promise<void> => {
  if (off && certFile === undefined) return switchOff(session);
  if (!off && certFile !== undefined) return switchOn(session, certFile, keyFile ?? certFile, address);
  throw wrongUsage('Give the files of the certificate and its key, or --off.');
};

export const addTls = (program: Command): void => {
  program
    .command('tls [certificate] [key]')
    .summary('let Umpire answer over HTTPS')
    .description(
      'Gives the installed service a certificate with its chain, and its key, both in PEM. Needs root. ' +
        'Run it again after each renewal; that needs no restart.',
    )
    .option('--address <name[:port]>', `by default the first name in the certificate, and port ${DEFAULT_PORT}`)
    .option('--off', 'switch it off again')
    .addHelpText('after', '\nExample:\n  sudo umpire tls fullchain.pem privkey.pem')
    .action(action(tls));
};
