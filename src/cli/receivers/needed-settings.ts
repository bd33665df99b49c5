import { lookup } from 'node:dns/promises';
import { existsSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { isWithin } from '../../kernel/ip-range.ts';
import { wrongUsage } from '../exit.ts';
import { chainIn } from '../installed/certificate.ts';
import type { SettingsChange } from '../installed/change-settings.ts';
import { changeableSettings, localUrlOf, type Values } from '../installed/service.ts';
import type { Session } from '../session.ts';
import type { Ask } from '../terminal/terminal.ts';

/* The settings without which the service cannot reach a receiver. */

const CA_FILE = '/etc/umpire/trusted-cas.pem';

/** No receiver has such an address, but the metadata service of a cloud may. */
const NEVER_OFFERED = [
  '0.0.0.0/8',
  '169.254.0.0/16',
  '100.100.100.200',
  '224.0.0.0/3',
  '::',
  'fd00:ec2::254',
  'fe80::/10',
  'ff00::/8',
];

export const isAddressOf = (settings: Values, url: string): boolean =>
  [localUrlOf(settings), settings['UMPIRE_PUBLIC_URL'] ?? '']
    .filter((own) => URL.canParse(own))
    .some((own) => new URL(own).origin === new URL(url.replace('//localhost:', '//127.0.0.1:')).origin);

/** @returns null unless this is root on the server of the very service that the command talks to */
export const settingsOfService = ({ target }: Session): Values | null => {
  const settings = changeableSettings();
  return settings && isAddressOf(settings, target.url) ? settings : null;
};

/** @returns null if there is nothing to add, or an address is not one to offer */
export const allowing = (
  settings: Values,
  addresses: readonly string[],
): { added: string[]; values: Values } | null => {
  if (addresses.some((address) => isWithin(address, NEVER_OFFERED))) return null;
  const ranges = (settings['UMPIRE_WEBHOOK_ALLOW'] ?? '').split(',').flatMap((range) => range.trim() || []);
  const added = [...new Set(addresses)].filter((address) => !isWithin(address, ranges));
  const all = [...ranges, ...added.map((address) => `${address}/${isIPv4(address) ? 32 : 128}`)];
  return added.length === 0 ? null : { added, values: { UMPIRE_WEBHOOK_ALLOW: all.join(',') } };
};

/** The service never says which address it has refused, so the name is looked up here. */
export const askToAllow = async (session: Session, settings: Values, url: URL): Promise<Values> => {
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  const addresses = (await lookup(host, { all: true }).catch(() => [])).map(({ address }) => address);
  const offer = allowing(settings, addresses);
  if (offer === null) return {};
  const listed = offer.added.join(' and ');
  session.terminal.say(
    `${listed === host ? host : `${host} is at ${listed}, which`} is not on the public Internet. ` +
      'Umpire blocks such addresses to protect your internal network.\n' +
      "Once it is allowed, your own admin tokens can send to its ports, also without TLS. Customers' tokens cannot.",
  );
  await session.confirm(`Allow ${listed}, and restart Umpire? The votes continue.`);
  return offer.values;
};

/** Node takes a single file, so the CAs that are trusted so far are copied into it. */
export const trusting = (settings: Values, file: string, target = CA_FILE): Required<SettingsChange> => {
  const added = chainIn(file);
  if (added.length === 0) throw wrongUsage(`${file} has no certificate in PEM.`);
  const inUse = settings['NODE_EXTRA_CA_CERTS'];
  const all = [...(inUse && existsSync(inUse) ? chainIn(inUse) : []), ...added];
  return { values: { NODE_EXTRA_CA_CERTS: target }, files: { [target]: [...new Set(all.map(String))].join('') } };
};

/** People write a user such as umpire@msp.example as it is, so only the last @ ends it. */
const MAIL_SERVER = /^(smtps?):\/\/(?:(.+)@)?([\w.-]+|\[[\da-f:]+\])(:\d{1,5})?\/?$/i;

/** Replaces all settings for mail. The password stays in the file of the settings, which already has the admin token. */
export const mailSettings = async (server: string, from: string, ask: Ask): Promise<Values> => {
  const [, scheme, user, host, port = ''] = MAIL_SERVER.exec(server) ?? [];
  // The text is not quoted, because it may have a password.
  if (scheme === undefined)
    throw wrongUsage('Give the mail server as smtp://USER@HOST:PORT or smtps://…. The user and the port are optional.');
  if (user?.includes(':')) throw wrongUsage('Leave the password out of the URL. Umpire asks for it.');
  const password = user && (await ask('Its password (it is not shown):', { keepsSpaces: true }));
  if (password === '') throw wrongUsage('Give the password, or leave the user out of the URL.');
  const login =
    user && password ? `${encodeURIComponent(user.replace(/%40/g, '@'))}:${encodeURIComponent(password)}@` : '';
  return {
    UMPIRE_SMTP_URL: `${scheme.toLowerCase()}://${login}${host}${port}`,
    UMPIRE_MAIL_FROM: from,
    UMPIRE_SMTP_PASSWORD_FILE: undefined,
    UMPIRE_SMTP_OAUTH_URL: undefined,
    UMPIRE_SMTP_OAUTH_CLIENT_ID: undefined,
    UMPIRE_SMTP_OAUTH_SECRET_FILE: undefined,
  };
};
