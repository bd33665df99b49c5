import type { X509Certificate } from 'node:crypto';
import { connect } from 'node:tls';
import type { Command } from 'commander';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { isValidFor, nameIn, readCertificate } from '../installed/certificate.ts';
import { changeSettings } from '../installed/change-settings.ts';
import { changeableSettings, notOnServer } from '../installed/service.ts';
import type { Values } from '../installed/settings.ts';
import type { Session } from '../session.ts';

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
