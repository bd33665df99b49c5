import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TreeHead } from '../../audit/rules/signed-note.ts';
import { parseJson } from '../../kernel/json.ts';
import { CONFIG_DIRECTORY } from '../sign-in/contexts.ts';

/** The state of a service's log when this user last verified it. */
export interface SavedCheckpoint extends TreeHead {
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

export const savedCheckpoint = (url: string): SavedCheckpoint | undefined => readAll()[url];

export const saveCheckpoint = (url: string, checkpoint: SavedCheckpoint): void => {
  mkdirSync(CONFIG_DIRECTORY, { recursive: true, mode: 0o700 });
  const draft = `${FILE}.${process.pid}`;
  writeFileSync(draft, `${JSON.stringify({ ...readAll(), [url]: checkpoint }, null, 2)}\n`);
  renameSync(draft, FILE);
};
