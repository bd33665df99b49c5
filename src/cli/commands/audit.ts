import { Option, type Command } from 'commander';
import type { Activity, AuditEvent, AuditListData } from '../../../client/umpire.ts';
import { nameWithSubject } from '../../kernel/actor.ts';
import { verifyService, type VerifyFlags } from '../audit/verify-service.ts';
import { action, milliseconds } from '../command.ts';
import { wrongUsage, type ExitCode } from '../exit.ts';
import { idOf } from '../find.ts';
import { nameKey } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { actorName, oneLine } from '../terminal/text.ts';
import { runOnDatabase } from './backups.ts';

const whoOf = ({ actor }: AuditEvent): string =>
  actor.kind === 'token' && actor.subject ? nameWithSubject(actor.subject, actor.userName) : actorName(actor);

/** Ids and digests mean nothing to a reader. */
const detailsOf = ({ data }: AuditEvent): string =>
  Object.entries(data)
    .filter(([field, value]) => !/Id$|sha256|digest|Key$|evidence/.test(field) && value !== null)
    .map(([field, value]) => `${field}=${typeof value === 'string' ? value : JSON.stringify(value)}`)
    .join(' ');

const COLUMNS = {
  time: ({ at }: AuditEvent) => `${at.slice(0, 19)}Z`,
  who: whoOf,
  what: ({ kind }: AuditEvent) => kind,
  customer: ({ customerName }: AuditEvent) => customerName,
  details: detailsOf,
};

const readableDetailsOf = ({ details }: AuditEvent): string =>
  details
    .map(
      ({ field, text }) => `${field.replace(/[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`)}: ${text ?? 'changed'}`,
    )
    .join('; ');

const TEXT_COLUMNS = {
  time: COLUMNS.time,
  who: whoOf,
  what: COLUMNS.what,
  where: ({ clusterName, arbiterName }: Activity) => clusterName ?? arbiterName,
  customer: COLUMNS.customer,
  details: readableDetailsOf,
};

const followedLine = (event: AuditEvent): string => {
  const cells = Object.values({ ...COLUMNS, details: readableDetailsOf }).map((cell) => cell(event) ?? '-');
  return oneLine(cells.join('  '));
};

interface AuditFlags extends Pick<NonNullable<AuditListData['query']>, 'kind'> {
  readonly customer?: string;
  readonly by?: string;
  readonly since?: number;
  readonly follow?: boolean;
}

/** From the log, which still has the tokens that were revoked. */
const tokenCalled = async ({ umpire }: Session, name: string): Promise<string> => {
  if (/^[\da-f-]{36}$/i.test(name)) return name.toLowerCase();
  const created = (await Array.fromAsync(umpire.audit.all({ kind: 'token.created' }))).filter(
    ({ data }) => nameKey(String(data['name'])) === nameKey(name),
  );
  const ids = created.map(({ data }) => String(data['tokenId']));
  const [id, another] = ids;
  if (id === undefined) throw wrongUsage(`No token was ever called "${name}".`);
  if (another !== undefined) throw wrongUsage(`Several tokens were called "${name}": ${ids.join(', ')}`);
  return id;
};

const show = async (session: Session, { kind, customer, by, since, follow }: AuditFlags): Promise<void> => {
  const { umpire, terminal } = session;
  const customerId = await idOf(session, customer, 'customer');
  const tokenId = by === undefined ? undefined : await tokenCalled(session, by);
  const from = since === undefined ? undefined : new Date(Date.now() - since).toISOString();
  const query = { kind, customerId, tokenId, from };
  const past = async (): Promise<AuditEvent[]> =>
    (since === undefined
      ? (await umpire.audit.list(query)).items
      : await Array.fromAsync(umpire.audit.all(query))
    ).toReversed();
  if (!follow && terminal.format === 'text') {
    const ofAll = { ...query, by: 'all' } as const;
    const newestFirst =
      since === undefined
        ? (await umpire.audit.activity(ofAll)).items
        : await Array.fromAsync(umpire.audit.allActivity(ofAll));
    return terminal.list(newestFirst.toReversed(), { columns: TEXT_COLUMNS });
  }
  if (!follow) return past().then((items) => terminal.list(items, { columns: COLUMNS }));
  let last = -1;
  for await (const { event, data } of umpire.events.follow({ types: 'audit' })) {
    if (event === 'resync' && last >= 0) terminal.say('Events may be missing here. "umpire audit --since" shows them.');
    for (const entry of event === 'audit' ? [data] : await past()) {
      const isByToken = tokenId === undefined || (entry.actor.kind === 'token' && entry.actor.tokenId === tokenId);
      const isWanted = entry.kind === (kind ?? entry.kind) && entry.customerId === (customerId ?? entry.customerId);
      if (entry.seq <= last || !isWanted || !isByToken) continue;
      last = entry.seq;
      if (terminal.format === 'json') terminal.json(entry, 0);
      else terminal.print(followedLine(entry));
    }
  }
};

interface VerifyCommandFlags extends VerifyFlags {
  readonly database?: string;
  readonly postgres?: true;
}

const NOT_CHECKED = 2;

const EXAMPLES = `
Without a server:
umpire audit verify EXPORT.ndjson --key VKEY [--checkpoint FILE]...
umpire audit verify --database DIRECTORY --key VKEY [--checkpoint FILE]...
umpire audit verify --postgres --key VKEY [--checkpoint FILE]...`;

const repeated = (text: string, earlier: readonly string[] = []): string[] => [...earlier, text];

const each = (flag: string, values: string | readonly string[] = []): string[] =>
  [values].flat().map((value) => `${flag}=${value}`);

const verify = async (session: Session, file: string | undefined, flags: VerifyCommandFlags): Promise<ExitCode> => {
  const source = [
    ...each('--database', flags.database),
    ...(flags.postgres ? ['--postgres'] : []),
    ...(file === undefined ? [] : ['--', file]),
  ];
  if (source.length === 0) {
    const exitCode = await verifyService(session, flags);
    if (exitCode === NOT_CHECKED) session.terminal.say(EXAMPLES);
    return exitCode;
  }
  const given = [
    ...each('--key', flags.key),
    ...each('--former-key', flags.formerKey),
    ...each('--checkpoint', flags.checkpoint),
  ];
  return runOnDatabase(session, ['audit', 'verify', ...given, ...source]);
};

export const addAudit = (program: Command): void => {
  const audit = program
    .command('audit')
    .summary('who did what; "audit verify" proves that the log is intact')
    .description('Shows the latest 50 events, oldest first.')
    .option('--since <duration>', 'all events of this last period, such as 7d', milliseconds)
    .option('--customer <name>', 'only about this customer')
    .option('--by <name>', 'only what was done with the token of this name')
    .option('--kind <kind>', 'only this kind, such as job.requested')
    .option('-f, --follow', 'then show new events; with --json, one on each line')
    .action(action(show));
  audit
    .command('verify')
    .summary('prove that the log is intact')
    .description(
      'Downloads the audit log of the server that you are signed in to, and checks every hash and signature on this computer. It saves a checkpoint here, so that the next check also proves that nothing was rewritten or removed. Exits with 0 if the log is intact, 1 if it was tampered with, and 2 if it could not be checked.',
    )
    .argument('[export]', 'check this output of "umpire api GET audit/export" instead; - is standard input')
    .option('--database <directory>', 'check the data directory of an installation on SQLite instead')
    .option('--postgres', 'check the database in DATABASE_URL instead')
    .option('--key <vkey>', 'the key that must have signed the log, or a file with it; needed without a server')
    .option(
      '--checkpoint <file>',
      'a checkpoint that you kept elsewhere, which the log must continue; can be repeated',
      repeated,
    )
    .option('--former-key <vkey>', 'the key that signed such a checkpoint before "umpire lost-key reset"', repeated)
    .addOption(
      new Option('--start-over', 'ignore the saved checkpoint, because a backup was restored').conflicts([
        'database',
        'postgres',
      ]),
    )
    .addHelpText('after', EXAMPLES)
    .action(action(verify));
};
