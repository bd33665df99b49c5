import { createReadStream, existsSync, readFileSync } from 'node:fs';
import { parseArgs, TextDecoder } from 'node:util';
import { ExportCheck, type ExportVerdict } from './rules/check-export.ts';
import type { Bad, LogCheckOptions } from './rules/check-log.ts';
import { isSignedBy, readCheckpoint, readVkey, type Checkpoint } from './rules/signed-note.ts';
import { sha256Base64, sha256Bytes } from '../platform/crypto/digest.ts';
import { verifyEd25519 } from '../platform/crypto/ed25519.ts';
import { snapshotOfFile, snapshotOfPostgres, type Snapshot } from '../platform/database/snapshot.ts';
import { verifyDatabase } from './verify-database.ts';
import { sqliteFileIn } from '../platform/database/sqlite-file.ts';

export const VERIFY_USAGE = `umpire audit verify EXPORT.ndjson --key VKEY [--checkpoint FILE]...
umpire audit verify --database DIRECTORY --key VKEY [--checkpoint FILE]...
umpire audit verify --postgres --key VKEY [--checkpoint FILE]...

EXPORT.ndjson   the output of "umpire api GET audit/export"; - reads it from standard input
--key           the log's verifier key ("umpire api GET audit/key"), or a file that holds it
--checkpoint    a checkpoint that you kept elsewhere; the log must be consistent with it
--database      the data directory of a service on SQLite
--postgres      the database in DATABASE_URL, as in the service's environment

Exit codes: 0 intact, 1 tampered with, 2 could not be checked.`;

/** The output and the exit code of the command. */
export interface Verdict {
  readonly exitCode: 0 | 1 | 2;
  readonly lines: readonly string[];
}

/** Somebody who can write the database can have a forged log signed, unless a checkpoint elsewhere contradicts it. */
const NOTHING_OUTSIDE =
  'NOT PROVEN without --checkpoint: that this is the original log. Somebody who can write the database can rewrite the whole log or cut off its end, and it would still verify. Pass a checkpoint that you kept elsewhere.';

const good = (what: string, { known }: LogCheckOptions): Verdict => ({
  exitCode: 0,
  lines: known.length > 0 ? [what] : [what, NOTHING_OUTSIDE],
});
const unchecked = (...lines: readonly string[]): Verdict => ({ exitCode: 2, lines });
const tampered = (how: string): Verdict => ({ exitCode: 1, lines: [`TAMPERED: ${how}`] });

/** Runs `umpire audit verify`, without a service. @param databaseUrl for `--postgres`; not an argument, because it contains a password */
export const runVerify = async (
  args: readonly string[],
  databaseUrl = process.env['DATABASE_URL'],
): Promise<Verdict> => {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        key: { type: 'string' },
        checkpoint: { type: 'string', multiple: true, default: [] },
        database: { type: 'string' },
        postgres: { type: 'boolean', default: false },
      },
    });
    const sources = positionals.length + Number(values.database !== undefined) + Number(values.postgres);
    if (values.key === undefined || sources !== 1) return unchecked(VERIFY_USAGE);
    if (values.postgres && !databaseUrl) return unchecked('--postgres needs DATABASE_URL, which is not set');
    const key = readVkey(sha256Bytes, existsSync(values.key) ? readFileSync(values.key, 'utf8') : values.key);
    if (key === null) return unchecked('--key is not a verifier key: use the vkey from "umpire api GET audit/key"');
    const known: Checkpoint[] = [];
    for (const path of values.checkpoint) {
      const checkpoint = readCheckpoint(readFileSync(path, 'utf8'));
      if (checkpoint === null || !isSignedBy(checkpoint, key, verifyEd25519))
        return unchecked(`${path} is not a checkpoint signed by this key`);
      if (known.some(({ size, rootHash }) => size === checkpoint.size && rootHash !== checkpoint.rootHash))
        return tampered(
          `two of the given checkpoints cover ${checkpoint.size} entries but differ, so there are two versions of the log`,
        );
      known.push(checkpoint);
    }
    const options: LogCheckOptions = { sha256: sha256Bytes, sha256Base64, verify: verifyEd25519, key, known };
    const [file] = positionals;
    if (file !== undefined) return await exportVerdict(file, options);
    if (values.database !== undefined)
      return await databaseVerdict(snapshotOfFile(sqliteFileIn(values.database)), options);
    return await databaseVerdict(await snapshotOfPostgres(databaseUrl ?? ''), options);
  } catch (thrown) {
    return unchecked(thrown instanceof Error ? thrown.message : 'the log could not be read');
  }
};

const nameOf = ({ from, to }: Bad): string => (from === to ? `entry ${from}` : `entries ${from} to ${to}`);

const databaseVerdict = async (database: Snapshot, options: LogCheckOptions): Promise<Verdict> => {
  try {
    const verdict = await verifyDatabase(database, options);
    if (!verdict.ok) return tampered(`${nameOf(verdict.bad)}: ${verdict.bad.why}`);
    return good(`good: ${verdict.size} entries, ${verdict.checkpoints} checkpoints`, options);
  } finally {
    await database.close();
  }
};

const NEWLINE = 10;

/** The lines as bytes without line ends. `isWhole` is false for a last line without a line end. */
async function* linesOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<{ bytes: Uint8Array; isWhole: boolean }> {
  let rest = Buffer.alloc(0);
  for await (const chunk of chunks) {
    let begin = 0;
    const bytes = Buffer.concat([rest, chunk]);
    for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, begin)) {
      yield { bytes: bytes.subarray(begin, end), isWhole: true };
      begin = end + 1;
    }
    rest = bytes.subarray(begin);
  }
  if (rest.length > 0) yield { bytes: rest, isWhole: false };
}

/** Verifies an export, a line at a time. */
export const verifyExport = async (
  chunks: AsyncIterable<Uint8Array>,
  options: LogCheckOptions,
): Promise<ExportVerdict> => {
  const check = new ExportCheck(options);
  // Invalid UTF-8 must not be replaced by U+FFFD.
  const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  for await (const { bytes, isWhole } of linesOf(chunks)) {
    const verdict = isWhole ? check.next(decoded(decoder, bytes)) : check.end(false);
    if (verdict) return verdict;
  }
  return check.end(true);
};

/** @returns null for invalid UTF-8 */
const decoded = (decoder: TextDecoder, bytes: Uint8Array): string | null => {
  try {
    return decoder.decode(bytes);
  } catch {
    return null;
  }
};

const exportVerdict = async (path: string, options: LogCheckOptions): Promise<Verdict> => {
  const stream: AsyncIterable<Uint8Array> = path === '-' ? process.stdin : createReadStream(path);
  const verdict = await verifyExport(stream, options);
  if (!verdict.ok) {
    const { line, bad } = verdict;
    return tampered(`${nameOf(bad)} (line ${line}): ${bad.why}`);
  }
  const { size, shown, checkpoints, skipped } = verdict.verified;
  const found = `good: ${size} entries, ${shown} of them shown, ${checkpoints} checkpoints`;
  if (skipped === 0) return good(found, options);
  return unchecked(
    found,
    `${skipped} of the given checkpoints could not be compared, because this export hides the entries around them`,
  );
};
