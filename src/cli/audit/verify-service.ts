import { existsSync, readFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UmpireError, type Umpire } from '../../../client/umpire.ts';
import { fromBase64 } from '../../audit/rules/base64.ts';
import { verifyExport, type Verified } from '../../audit/rules/check-export.ts';
import { describeBad, type LogCheckOptions } from '../../audit/rules/check-log.ts';
import { readGiven, type Cryptography } from '../../audit/rules/given-checkpoints.ts';
import { rootsOfConsistency } from '../../audit/rules/merkle.ts';
import { vkeyText, type TreeHead } from '../../audit/rules/signed-note.ts';
import { sha256Base64, sha256Bytes } from '../../platform/crypto/digest.ts';
import { verifyEd25519 } from '../../platform/crypto/ed25519.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { failureText } from '../failure.ts';
import type { Session } from '../session.ts';
import { parseJson } from '../../kernel/json.ts';
import { CONFIG_DIRECTORY } from '../sign-in/contexts.ts';

export interface VerifyFlags {
  readonly key?: string;
  readonly checkpoint?: readonly string[];
  readonly formerKey?: readonly string[];
  readonly startOver?: true;
}

interface Result {
  readonly verdict: keyof typeof EXITS;
  /** The last one is the verdict. */
  readonly lines: readonly string[];
}

const EXITS = { intact: EXIT.yes, tampered: EXIT.no, unchecked: EXIT.usage } as const;

const CRYPTOGRAPHY: Cryptography = { sha256: sha256Bytes, sha256Base64, verify: verifyEd25519 };

const tampered = (why: string, ...notes: readonly string[]): Result => ({
  verdict: 'tampered',
  lines: [...notes, `TAMPERED: ${why}`],
});
const unchecked = (why: string): Result => ({ verdict: 'unchecked', lines: [`NOT CHECKED: ${why}`] });

const textOrFile = (given: string): string => (existsSync(given) ? readFileSync(given, 'utf8') : given);
const bytesOf = (hash: string): Uint8Array => fromBase64(hash) ?? new Uint8Array();
const timeOf = ({ verifiedAt }: SavedCheckpoint): string => `${verifiedAt.slice(0, 16).replace('T', ' ')} UTC`;

const isContinuedBy = async (umpire: Umpire, { size, rootHash }: TreeHead, log: Verified): Promise<boolean> => {
  const { hashes } = await umpire.audit.proveConsistency({ from: size, to: log.size });
  const roots = rootsOfConsistency(
    CRYPTOGRAPHY.sha256,
    { size, root: bytesOf(rootHash) },
    log.size,
    hashes.map(bytesOf),
  );
  return roots !== null && roots.older.toBase64() === rootHash && roots.newer.toBase64() === log.rootHash;
};

/** @returns what was verified, or what is wrong */
const verifyLog = async (umpire: Umpire, options: LogCheckOptions): Promise<Verified | string> => {
  const { body } = await umpire.audit.export();
  const verdict = await verifyExport(body as AsyncIterable<Uint8Array>, options);
  if (!verdict.ok) return describeBad(verdict.bad);
  // A customer's export hides the entries of others, and with them the place of a checkpoint.
  for (const known of verdict.verified.skipped > 0 ? options.known : [])
    if (known.size > 0 && !(await isContinuedBy(umpire, known, verdict.verified)))
      return `the log does not continue the checkpoint for ${known.size} entries`;
  return verdict.verified;
};

const whatIsProven = ({ size, shown }: Verified, known: readonly TreeHead[], saved?: SavedCheckpoint): string[] => [
  `All ${size} entries match their signed hashes${shown < size ? `; ${shown} of them are yours to read` : ''}.`,
  ...(saved ? [`Nothing was rewritten or removed since your check of ${timeOf(saved)}.`] : []),
  ...(known.length > 0 ? ['The log continues the checkpoints that you gave.'] : []),
  ...(saved || known.length > 0
    ? []
    : ['A first check cannot tell whether the log was rewritten as a whole. Later ones on this computer can.']),
];

const save = (url: string, checkpoint: SavedCheckpoint): string[] => {
  try {
    saveCheckpoint(url, checkpoint);
    return [];
  } catch (thrown) {
    return [`No checkpoint could be saved for the next check: ${failureText(thrown)}`];
  }
};

const verify = async ({ umpire, target: { url } }: Session, flags: VerifyFlags): Promise<Result> => {
  const saved = flags.startOver ? undefined : savedCheckpoint(url);
  const given = readGiven(CRYPTOGRAPHY, {
    key: flags.key === undefined ? (await umpire.audit.key()).vkey : textOrFile(flags.key),
    formerKeys: (flags.formerKey ?? []).map(textOrFile),
    checkpoints: (flags.checkpoint ?? []).map((path) => ({ path, text: readFileSync(path, 'utf8') })),
  });
  if (!given.ok) return given.isTampered ? tampered(given.why) : unchecked(given.why);
  const { key, known } = given.options;
  const log = await verifyLog(umpire, { ...given.options, known: saved ? [...known, saved] : known });
  if (typeof log === 'string') {
    if (!saved) return tampered(log);
    const note = `The log was compared with your check of ${timeOf(saved)}. If a backup was restored since, or this is a new installation, add --start-over.`;
    return tampered(log, note);
  }
  const { size, rootHash } = log;
  const vkey = vkeyText(key);
  const lines = [
    ...whatIsProven(log, known, saved),
    ...(saved && saved.vkey !== vkey ? ['Another key signs the log now, as after "umpire lost-key reset".'] : []),
    ...save(url, { origin: key.name, size, rootHash, vkey, verifiedAt: new Date().toISOString() }),
    'The audit log is intact.',
  ];
  return { verdict: 'intact', lines };
};

/** Verifies the log of the service on this computer, so that the service need not be believed. */
export const verifyService = async (session: Session, flags: VerifyFlags): Promise<ExitCode> => {
  const result = await verify(session, flags).catch((thrown: unknown) =>
    thrown instanceof UmpireError && thrown.code === 'audit_log_damaged'
      ? tampered(thrown.problem.detail)
      : unchecked(failureText(thrown)),
  );
  return session.terminal.conclude(result.lines.join('\n'), result, EXITS[result.verdict]);
};

/** The state of a service's log when this user last verified it. */
interface SavedCheckpoint extends TreeHead {
  readonly vkey: string;
  readonly verifiedAt: string;
}

/** By the address of the service, because an attacker who rewrites the log could also change the log's name. */
type Saved = Readonly<Record<string, SavedCheckpoint>>;

const FILE = join(CONFIG_DIRECTORY, 'audit-checkpoints.json');

const readAll = (): Saved => {
  const json = existsSync(FILE) ? parseJson(readFileSync(FILE, 'utf8')) : {};
  if (typeof json === 'object' && json !== null) return json as Saved;
  throw new Error(`${FILE} is damaged. Put a copy in its place, or delete it.`);
};

const savedCheckpoint = (url: string): SavedCheckpoint | undefined => readAll()[url];

const saveCheckpoint = (url: string, checkpoint: SavedCheckpoint): void => {
  mkdirSync(CONFIG_DIRECTORY, { recursive: true, mode: 0o700 });
  const draft = `${FILE}.${process.pid}`;
  writeFileSync(draft, `${JSON.stringify({ ...readAll(), [url]: checkpoint }, null, 2)}\n`);
  renameSync(draft, FILE);
};
