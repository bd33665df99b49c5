import { resolve } from 'node:path';
import { UmpireError, type Finding, type Fleet, type FleetChange } from '../../../client/umpire.ts';
import { wrongUsage } from '../exit.ts';
import { textOfFile } from '../read-input.ts';
import { readYaml, SHOWN_PROBLEMS, type YamlFile } from './read-yaml.ts';

type Fields = Record<string, unknown>;

const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

/** A fleet file with the files that it names. Only the service knows what else it may contain. */
export class FleetFile {
  readonly fleet: Fleet;
  private readonly lineOf: YamlFile['lineOf'];
  /** Reads the private key of a credential, by its entry. */
  private readonly keyReaders = new Map<string, (() => void) | null>();

  /** @param directory of the file, for the paths in it */
  constructor(
    source: string,
    private readonly directory: string,
  ) {
    const { value, lineOf } = readYaml(source);
    this.fleet = value as Fleet;
    this.lineOf = lineOf;
    for (const [entry, webhook] of this.entriesOf('webhooks')) {
      this.readerOf(entry, webhook, 'url')?.();
      this.readerOf(entry, webhook, 'credential')?.();
    }
    for (const [entry, credential] of this.entriesOf('credentials'))
      this.keyReaders.set(entry, this.readerOf(entry, credential, 'privateKey'));
  }

  /** Only for new credentials, so that a key file can be deleted once Umpire has its key. @returns whether there was one */
  readKeysFor(changes: readonly FleetChange[]): boolean {
    const readers = changes.flatMap(({ action, entry }) => (action === 'add' && this.keyReaders.get(entry)) || []);
    for (const read of readers) read();
    return readers.length > 0;
  }

  /** Turns what the service says about entries into a message about lines. */
  explained(thrown: unknown): unknown {
    if (!(thrown instanceof UmpireError)) return thrown;
    if (thrown.code !== 'fleet_entry_refused' && thrown.code !== 'invalid_request') return thrown;
    if (thrown.findings.some(({ code }) => code === 'fleet_change_failed')) return thrown;
    const lines = thrown.findings.slice(0, SHOWN_PROBLEMS).map((finding) => this.textOf(finding));
    return lines.length > 0 ? wrongUsage(lines.join('\n')) : thrown;
  }

  private textOf({ code, subject, message, params: { earlier } }: Finding): string {
    const detail = message.slice(message.indexOf(': ') + 2);
    if (typeof earlier === 'string') return `lines ${this.line(earlier)} and ${this.line(subject)}: ${detail}`;
    const field = code === 'invalid_field' ? `${subject.slice('fleet.'.length) || 'the file'} ` : '';
    const unknownKey = /^has no field "(.*?)"/.exec(detail)?.slice(1) ?? [];
    return `line ${this.line(subject, ...unknownKey)}: ${field}${detail}`;
  }

  /** @param entry such as `fleet.customers.2` */
  private line(entry: string, ...within: string[]): number {
    return this.lineOf(...entry.split('.').slice(1), ...within);
  }

  private entriesOf(section: 'webhooks' | 'credentials'): [string, Fields][] {
    const listed: unknown = isFields(this.fleet) ? this.fleet[section] : undefined;
    if (!Array.isArray(listed)) return [];
    return listed.flatMap((one: unknown, at) => (isFields(one) ? [[`fleet.${section}.${at}`, one]] : []));
  }

  /** Takes `urlFile` or its like out of an entry. @returns a function that puts the content of that file in as `url` */
  private readerOf(entry: string, fields: Fields, field: string): (() => void) | null {
    const named = `${field}File`;
    const path = fields[named];
    if (path === undefined) return null;
    if (field in fields)
      throw wrongUsage(`line ${this.line(entry)}: has both ${field} and ${named}. Keep one of them.`);
    if (typeof path !== 'string' || path.trim() === '')
      throw wrongUsage(`line ${this.line(entry)}: ${named} must be the path of a file.`);
    delete fields[named];
    return () => void (fields[field] = textOfFile(resolve(this.directory, path.trim())));
  }
}
