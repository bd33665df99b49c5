import { parseJson } from '../../kernel/json.ts';
import type { LogCheckOptions } from './check-log.ts';
import { isSignedBy, readCheckpoint, readVkey, type Checkpoint } from './signed-note.ts';

export type Cryptography = Pick<LogCheckOptions, 'sha256' | 'sha256Base64' | 'verify'>;

/** What a person gives to `umpire audit verify`, as texts. */
export interface Given {
  readonly key: string;
  /** Keys that the log had before a key file was lost. They count only for these checkpoints. */
  readonly formerKeys: readonly string[];
  readonly checkpoints: readonly { readonly path: string; readonly text: string }[];
}

export type ReadGiven =
  | { readonly ok: true; readonly options: LogCheckOptions }
  | { readonly ok: false; readonly isTampered: boolean; readonly why: string };

const unusable = (why: string): ReadGiven => ({ ok: false, isTampered: false, why });

type Downloaded = Readonly<{ text?: unknown; vkey?: unknown; key?: { readonly vkey?: unknown } }> | null | undefined;

/** The API and the dashboard give keys and checkpoints within JSON. */
const unwrapped = (text: string, field: (json: Downloaded) => unknown): string => {
  const inner = field(parseJson(text) as Downloaded);
  return typeof inner === 'string' ? inner : text;
};
const vkeyIn = (text: string): string => unwrapped(text, (json) => json?.vkey ?? json?.key?.vkey);
const noteIn = (text: string): string => unwrapped(text, (json) => json?.text);

export const readGiven = (cryptography: Cryptography, given: Given): ReadGiven => {
  const { sha256, verify } = cryptography;
  const key = readVkey(sha256, vkeyIn(given.key));
  if (key === null) return unusable('--key is not a verifier key: use the vkey from "umpire api GET audit/key"');
  const formerKeys = given.formerKeys.flatMap((text) => readVkey(sha256, vkeyIn(text)) ?? []);
  if (formerKeys.length < given.formerKeys.length) return unusable('--former-key is not a verifier key');
  const known: Checkpoint[] = [];
  for (const { path, text } of given.checkpoints) {
    const checkpoint = readCheckpoint(noteIn(text));
    if (checkpoint === null || ![key, ...formerKeys].some((signer) => isSignedBy(checkpoint, signer, verify)))
      return unusable(`${path} is not a checkpoint signed by this key`);
    if (known.some(({ size, rootHash }) => size === checkpoint.size && rootHash !== checkpoint.rootHash)) {
      const why = `two of the given checkpoints cover ${checkpoint.size} entries but differ, so there are two versions of the log`;
      return { ok: false, isTampered: true, why };
    }
    known.push(checkpoint);
  }
  return { ok: true, options: { ...cryptography, key, known } };
};
