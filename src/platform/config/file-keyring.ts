import { statSync } from 'node:fs';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { Keyring, type Kek } from '../crypto/sealing.ts';
import { readKekFile, type KekFile } from './kek-file.ts';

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
      this.#problem = unusable(thrown instanceof Error ? thrown.message : this.#path);
    }
  }
}

const keysOf = ({ kek, older }: KekFile): readonly Kek[] => [kek, ...older];

const markOf = (path: string): string | null => {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found === undefined ? null : [found.dev, found.ino, found.size, found.mtimeNs].join(' ');
};

const unusable = (why: string): Finding => error('kek_file_unusable', 'kek', { detail: why });
