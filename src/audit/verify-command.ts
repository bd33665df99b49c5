import { createReadStream, existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { verifyExport } from './rules/check-export.ts';
import { describeBad, type LogCheckOptions } from './rules/check-log.ts';
import { readGiven } from './rules/given-checkpoints.ts';
import { sha256Base64, sha256Bytes } from '../platform/crypto/digest.ts';
import { verifyEd25519 } from '../platform/crypto/ed25519.ts';
import { snapshotOfFile, snapshotOfPostgres, type Snapshot } from '../platform/database/snapshot.ts';
import { verifyDatabase } from './verify-database.ts';
import { sqliteFileIn } from '../platform/database/sqlite-file.ts';

const USAGE = 'Give --key, and one of: an export, --database, --postgres. See "umpire audit verify --help".';

/** The output and the exit code of the command. */
export interface CommandResult {
  readonly exitCode: 0 | 1 | 2;
  readonly lines: readonly string[];
}

/** Somebody who can write the database can have a forged log signed, unless a checkpoint elsewhere contradicts it. */
const NOTHING_OUTSIDE =
  'NOT PROVEN without --checkpoint: that this is the original log. Somebody who can write the database can rewrite the whole log or cut off its end, and it would still verify. Pass a checkpoint that you kept elsewhere.';

const good = (what: string, { known }: LogCheckOptions): CommandResult => ({
  exitCode: 0,
  lines: known.length > 0 ? [what] : [what, NOTHING_OUTSIDE],
});
const unchecked = (...lines: readonly string[]): CommandResult => ({ exitCode: 2, lines });
const tampered = (how: string): CommandResult => ({ exitCode: 1, lines: [`TAMPERED: ${how}`] });

/** Runs `umpire audit verify`, without a service. @param databaseUrl for `--postgres`; not an argument, because it contains a password */
export const runVerify = async (
  args: readonly string[],
  databaseUrl = process.env['DATABASE_URL'],
): Promise<CommandResult> => {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        key: { type: 'string' },
        checkpoint: { type: 'string', multiple: true, default: [] },
        'former-key': { type: 'string', multiple: true, default: [] },
        database: { type: 'string' },
        postgres: { type: 'boolean', default: false },
      },
    });
    const sources = positionals.length + Number(values.database !== undefined) + Number(values.postgres);
    if (values.key === undefined || sources !== 1) return unchecked(USAGE);
    if (values.postgres && !databaseUrl) return unchecked('--postgres needs DATABASE_URL, which is not set');
    const crypto = { sha256: sha256Bytes, sha256Base64, verify: verifyEd25519 };
    const given = readGiven(crypto, {
      key: textOrFile(values.key),
      formerKeys: values['former-key'].map(textOrFile),
      checkpoints: values.checkpoint.map((path) => ({ path, text: readFileSync(path, 'utf8') })),
    });
    if (!given.ok) return given.isTampered ? tampered(given.why) : unchecked(given.why);
    const { options } = given;
    const [file] = positionals;
    if (file !== undefined) return await exportVerdict(file, options);
    if (values.database !== undefined)
      return await databaseVerdict(snapshotOfFile(sqliteFileIn(values.database)), options);
    return await databaseVerdict(await snapshotOfPostgres(databaseUrl ?? ''), options);
  } catch (thrown) {
    return unchecked(thrown instanceof Error ? thrown.message : 'the log could not be read');
  }
};

const textOrFile = (given: string): string => (existsSync(given) ? readFileSync(given, 'utf8') : given);

const databaseVerdict = async (snapshot: Snapshot, options: LogCheckOptions): Promise<CommandResult> => {
  await using database = snapshot;
  const verdict = await verifyDatabase(database, options);
  if (!verdict.ok) return tampered(describeBad(verdict.bad));
  return good(`good: ${verdict.size} entries, ${verdict.checkpoints} checkpoints`, options);
};

const exportVerdict = async (path: string, options: LogCheckOptions): Promise<CommandResult> => {
  const stream: AsyncIterable<Uint8Array> = path === '-' ? process.stdin : createReadStream(path);
  const verdict = await verifyExport(stream, options);
  if (!verdict.ok) return tampered(describeBad(verdict.bad, verdict.line));
  const { size, shown, checkpoints, skipped } = verdict.verified;
  const found = `good: ${size} entries, ${shown} of them shown, ${checkpoints} checkpoints`;
  if (skipped === 0) return good(found, options);
  return unchecked(
    found,
    `${skipped} of the given checkpoints could not be compared, because this export hides the entries around them`,
  );
};
