import {
  closeSync,
  fstatSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
  statSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { loadKek, loadKeks, Keyring, type Kek } from '../crypto/sealing.ts';
import { randomKek, randomUUIDv7 } from '../crypto/random.ts';
import { Secret } from '../crypto/secret.ts';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';

/** The key file cannot be used. The message never quotes its content. */
export class KekFileUnusable extends Error {}

export interface KekFile {
  /** The first key in the file, which seals secrets. */
  readonly kek: Kek;
  /** The others, which only open them. */
  readonly older: readonly Kek[];
  /** For the operator. */
  readonly warning: string | null;
}

/** Permissions for anybody but the owner. */
const OTHERS = 0o077;

/**
 * Reads the key-encryption keys, one per line. The first one seals secrets, all of them open them.
 * @returns null if the file does not exist
 * @throws KekFileUnusable
 */
export const readKekFile = (path: string): KekFile | null => {
  const file = openIfThere(path);
  if (file === null) return null;
  try {
    const loaded = loadKeks(new Secret(readFileSync(file, 'utf8')));
    if (!loaded.ok) throw new KekFileUnusable(`${path}: ${loaded.findings[0]?.message ?? 'not a key'}`);
    const mode = fstatSync(file).mode & 0o777;
    const open = (mode & OTHERS) !== 0;
    const [kek, ...older] = loaded.value;
    return { kek, older, warning: open ? `other users can read the key file ${path}: run chmod 600 on it` : null };
  } finally {
    closeSync(file);
  }
};

/**
 * Creates a key and its file. The file is on disk before anything is sealed with the key, and it appears complete or not at all. If another
 * process was faster, its key is used.
 */
export const makeKekFile = (path: string): KekFile => {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  const key = randomKek();
  const loaded = loadKek(key);
  if (!loaded.ok) throw new Error('a newly generated key is invalid');
  if (!createAtomically(path, `${key.reveal()}\n`)) return readKekFile(path) ?? makeKekFile(path);
  const warning = `created the key-encryption key ${path}. Keep a copy of it, but not with the database backups: without it no stored secret can be opened`;
  return { kek: loaded.value, older: [], warning };
};

/** @returns false if the file already exists, because link(2) does not replace it */
const createAtomically = (path: string, content: string): boolean => {
  const draft = `${path}.${randomUUIDv7()}`;
  try {
    writeFileSync(draft, content, { flag: 'wx', mode: 0o600, flush: true });
    linkSync(draft, path);
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw thrown;
  } finally {
    rmSync(draft, { force: true });
  }
  syncDirectory(dirname(path));
  return true;
};

const openIfThere = (path: string): number | null => {
  try {
    return openSync(path, 'r');
  } catch (thrown) {
    const code = (thrown as NodeJS.ErrnoException).code;
    if (code === 'ENOENT') return null;
    throw new KekFileUnusable(`${path} cannot be read: ${code ?? 'unknown'}`);
  }
};

/** A new file name is durable only after its directory was synced. */
const syncDirectory = (path: string): void => {
  const directory = openSync(path, 'r');
  fsyncSync(directory);
  closeSync(directory);
};

/**
 * The keys in a file, which may change while the service runs. It is checked before each use (one stat(2) shows whether to read it
 * again), so all processes seal with a new first key at once. A key that is removed from the file still opens secrets until the process
 * ends, so a mistake does not break anything immediately.
 */
export class FileKeyring extends Keyring {
  readonly #path: string;
  #file: KekFile;
  #known: ReadonlyMap<string, Kek>;
  #mark: string | null;
  #problem: Finding | null = null;

  /** @param file the current content of the file */
  constructor(path: string, file: KekFile) {
    super(file.kek, file.older);
    this.#path = path;
    this.#file = file;
    this.#known = new Map(keysOf(file).map((kek) => [kek.id, kek]));
    this.#mark = markOf(path);
  }

  override get current(): Kek {
    this.#reloadIfChanged();
    return this.#file.kek;
  }

  override get all(): readonly Kek[] {
    this.#reloadIfChanged();
    return [...this.#known.values()];
  }

  override isForgotten(id: string): boolean {
    this.#reloadIfChanged();
    return !keysOf(this.#file).some((kek) => kek.id === id);
  }

  /** @returns `kek_file_unusable` if the file cannot be read; the previous keys stay in use */
  override refresh(): Result<null> {
    this.#reloadIfChanged();
    return this.#problem === null ? succeed(null) : fail(this.#problem);
  }

  #reloadIfChanged(): void {
    const mark = markOf(this.#path);
    if (mark !== null && mark === this.#mark) return;
    try {
      const file = readKekFile(this.#path);
      if (file === null) throw new Error(`${this.#path} is missing`);
      this.#file = file;
      this.#known = new Map([...keysOf(file), ...this.#known.values()].map((kek) => [kek.id, kek]));
      this.#mark = mark;
      this.#problem = null;
    } catch (thrown) {
      // The file may be half written; it is read again at the next use.
      this.#mark = null;
      this.#problem = error('kek_file_unusable', 'kek', {
        detail: thrown instanceof Error ? thrown.message : this.#path,
      });
    }
  }
}

const keysOf = ({ kek, older }: KekFile): readonly Kek[] => [kek, ...older];

const markOf = (path: string): string | null => {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found === undefined ? null : [found.dev, found.ino, found.size, found.mtimeNs].join(' ');
};
