import AdmZip from 'adm-zip';
import { savedText } from '../../../kernel/saved-text.ts';
import { wrongUsage } from '../../exit.ts';
import { damaged, orDamaged } from './damaged.ts';

const MAX_UNPACKED_BYTES = 32 * 1024 * 1024;
const MAX_PARTS = 5_000;

const keyOf = (name: string): string => name.replaceAll('\\', '/').toLowerCase();

/** A ZIP file. Only the parts that are asked for are unpacked. The library verifies their checksums and the sizes that they state. */
export class Archive {
  private readonly entries: ReadonlyMap<string, AdmZip.IZipEntry>;

  constructor(bytes: Uint8Array) {
    const zip = orDamaged(() => new AdmZip(Buffer.from(bytes)));
    const entries = zip.getEntryCount() > MAX_PARTS ? null : orDamaged(() => zip.getEntries());
    if (!entries || entries.reduce((sum, { header }) => sum + header.size, 0) > MAX_UNPACKED_BYTES)
      throw wrongUsage(
        'The workbook has more than 32 MiB or 5,000 parts when it is unpacked. Copy the list into a new one.',
      );
    this.entries = new Map(entries.map((entry) => [keyOf(entry.entryName), entry]));
    if (entries.length === 0 || this.entries.size < entries.length) throw damaged();
  }

  /** In lower case. */
  get names(): string[] {
    return [...this.entries.keys()];
  }

  has(name: string): boolean {
    return this.entries.has(keyOf(name));
  }

  textOf(name: string): string {
    const entry = this.entries.get(keyOf(name));
    if (!entry) throw damaged();
    return savedText(orDamaged(() => entry.getData()));
  }
}
