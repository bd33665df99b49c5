import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { Answers } from './answer-differences.ts';
import type { ApiDocument } from './api-document.ts';
import type { Behaviour } from './behaviour.ts';
import type { Interfaces } from './interfaces.ts';
import type { Outputs } from './outputs.ts';

/** What a released version answered on a data directory that it had written. */
export interface Recording {
  /** Where the service's clock stood still, in milliseconds since 1970. */
  readonly time: number;
  readonly answers: Answers;
}

const folderOf = (release: string): string => join(import.meta.dirname, release);

/** Every recorded release: `v0.1.0`. */
export const RELEASES = readdirSync(import.meta.dirname).filter((name) => /^v\d/.test(name));

export const LATEST_RELEASE = RELEASES.toSorted(new Intl.Collator('en', { numeric: true }).compare).at(-1) ?? '';

const releasesWith = (file: string): string[] => RELEASES.filter((name) => existsSync(join(folderOf(name), file)));

/** Those that made backups and fleet files. */
export const RELEASES_WITH_BACKUP = releasesWith('backup.sqlite.br');

/** Those whose programs must keep working. Of the others, only the data is recorded. */
export const RELEASES_WITH_INTERFACES = releasesWith('interfaces.json.br');

const read = (release: string, name: string): Buffer =>
  brotliDecompressSync(readFileSync(join(folderOf(release), `${name}.br`)));

const write = (release: string, name: string, content: Buffer | string): void => {
  // The default window is smaller than these files, which have many distant repeats.
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  writeFileSync(join(folderOf(release), `${name}.br`), brotliCompressSync(content, { params }));
};

export const apiOf = (release: string): ApiDocument =>
  JSON.parse(read(release, 'openapi.json').toString()) as ApiDocument;

export const recordingOf = (release: string): Recording =>
  JSON.parse(read(release, 'answers.json').toString()) as Recording;

export const interfacesOf = (release: string): Interfaces =>
  JSON.parse(read(release, 'interfaces.json').toString()) as Interfaces;

export const behaviourOf = (release: string): Behaviour =>
  JSON.parse(read(release, 'behaviour.json').toString()) as Behaviour;

export const outputsOf = (release: string): Outputs => JSON.parse(read(release, 'outputs.json').toString()) as Outputs;

export const backupOf = (release: string): Buffer => read(release, 'backup.sqlite');

/** What `umpire export` printed for the release's data. */
export const fleetFileOf = (release: string): string => read(release, 'fleet.yaml').toString();

/** A copy of the release's data directory, for the caller to remove. */
export const unpackData = (release: string): string => {
  const folder = mkdtempSync(join(tmpdir(), 'umpire-released-'));
  writeFileSync(join(folder, 'umpire.sqlite'), read(release, 'umpire.sqlite'));
  cpSync(join(folderOf(release), 'kek'), join(folder, 'kek'));
  return folder;
};

export const saveData = (release: string, dataDirectory: string): void => {
  mkdirSync(folderOf(release), { recursive: true });
  write(release, 'umpire.sqlite', readFileSync(join(dataDirectory, 'umpire.sqlite')));
  cpSync(join(dataDirectory, 'kek'), join(folderOf(release), 'kek'));
};

export const saveAnswers = (release: string, api: ApiDocument, recording: Recording): void => {
  write(release, 'openapi.json', JSON.stringify(api));
  write(release, 'answers.json', JSON.stringify(recording));
};

export const saveBehaviour = (release: string, behaviour: Behaviour): void =>
  write(release, 'behaviour.json', JSON.stringify(behaviour));

export const saveOutputs = (release: string, outputs: Outputs): void =>
  write(release, 'outputs.json', JSON.stringify(outputs));

export const saveCommandFiles = (release: string, interfaces: Interfaces, backup: string, fleetFile: string): void => {
  write(release, 'interfaces.json', JSON.stringify(interfaces));
  write(release, 'backup.sqlite', readFileSync(backup));
  write(release, 'fleet.yaml', readFileSync(fleetFile));
};
