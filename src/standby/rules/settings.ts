import { settingsLines, type Setting } from '../../kernel/settings-lines.ts';

/** The settings of the first server, with the files that they name. They travel encrypted with the key file. */
export interface CopiedSettings {
  readonly text: string;
  readonly files: readonly { readonly path: string; readonly mode: number; readonly base64: string }[];
}

/** They say where a server has its own data, so the standby keeps its values. The database of the first server may be gone with it. */
const OF_THE_SERVER = [
  'UMPIRE_DATA',
  'UMPIRE_KEK_FILE',
  'UMPIRE_BACKUP_DIR',
  'DATABASE_URL',
  'REDIS_URL',
  'UMPIRE_ROLE',
  'UMPIRE_TUNNEL_SERVER',
];
const TOKEN = 'UMPIRE_ADMIN_TOKEN';
const EVERY_SERVER_HAS = /^(0\.0\.0\.0|::1?|127\..*|localhost)$/;

const settingsIn = (text: string): Setting[] => settingsLines(text).filter((line) => 'value' in line);

const linesOf = (text: string): string[] => text.trimEnd().split(/\r\n?|\n/);

/** The files that a standby needs for these settings. The key file is never among them. */
export const filesNamedIn = (text: string): string[] => {
  const values = new Map(settingsIn(text).map(({ name, value }) => [name, value]));
  const key = values.get('UMPIRE_KEK_FILE');
  const paths = [...values].flatMap(([name, value]) =>
    /^UMPIRE_\w+_FILE$|^NODE_EXTRA_CA_CERTS$/.test(name) ? value : [],
  );
  return [...new Set(paths)].filter((path) => path.startsWith('/') && path !== key);
};

const listensElsewhere = ({ name, value }: Setting, addresses: readonly string[]): boolean => {
  const host = name.endsWith('_LISTEN') ? /^\[?(.+?)\]?:\d+$/.exec(value)?.[1] : undefined;
  return host !== undefined && !EVERY_SERVER_HAS.test(host) && !addresses.includes(host);
};

/**
 * The settings with which a standby takes over. Doing it again changes nothing.
 * @param addresses those of the standby
 * @returns with the names of the settings that were left out, because they have an address of the first server
 */
export const mergeSettings = (
  first: string,
  own: string,
  addresses: readonly string[],
): { readonly text: string; readonly leftOut: readonly string[] } => {
  const copied = settingsIn(first);
  const leftOut = copied.filter((setting) => listensElsewhere(setting, addresses)).map(({ name }) => name);
  const hasToken = copied.some(({ name }) => name === TOKEN);
  const isOwn = ({ name }: Setting): boolean =>
    [...OF_THE_SERVER, ...leftOut].includes(name) || (name === TOKEN && !hasToken);
  const numbersOf = (settings: readonly Setting[]) => new Set(settings.filter(isOwn).map(({ line }) => line - 1));
  const dropped = numbersOf(copied);
  const added = numbersOf(settingsIn(own));
  const lines = [
    ...linesOf(first).filter((_, at) => !dropped.has(at)),
    ...linesOf(own).filter((_, at) => added.has(at)),
  ];
  return { text: `${lines.join('\n')}\n`, leftOut };
};
