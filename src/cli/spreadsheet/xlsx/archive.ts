import { gunzipSync, gzipSync } from 'node:zlib';
import { savedText } from '../../../kernel/saved-text.ts';
import { wrongUsage, type Stop } from '../../exit.ts';
import { damaged } from './damaged.ts';

const MAX_UNPACKED_BYTES = 32 * 1024 * 1024;
const MAX_PARTS = 5_000;
/** In place of a number that is in the ZIP64 record. */
const SEE_ZIP64 = 0xffff_ffff;
const GZIP_HEADER = Buffer.from('1f8b0800000000000003', 'hex');

interface Entry {
  readonly isStored: boolean;
  readonly checksum: number;
  readonly size: number;
  readonly packedSize: number;
  readonly offset: number;
}

const tooLarge = (): Stop =>
  wrongUsage('The workbook has more than 32 MiB or 5,000 parts when it is unpacked. Copy the list into a new one.');

/** A number that points beyond the file, or data that zlib refuses. */
const orDamaged = <T>(read: () => T): T => {
  try {
    return read();
  } catch (thrown) {
    throw /^(Z_|ERR_(OUT_OF_RANGE|BUFFER_))/.test((thrown as NodeJS.ErrnoException).code ?? '') ? damaged() : thrown;
  }
};

const directoryOffset = (zip: Buffer): number => {
  const end = zip.lastIndexOf('PK\x05\x06');
  const offset = zip.readUInt32LE(end + 16);
  if (end < 0) throw damaged();
  return offset === SEE_ZIP64 ? Number(zip.readBigUInt64LE(Number(zip.readBigUInt64LE(end - 12)) + 48)) : offset;
};

const entryAt = (zip: Buffer, at: number, extra: Buffer): Entry => {
  let next = 0;
  while (next + 4 <= extra.length && extra.readUInt16LE(next) !== 1) next += 4 + extra.readUInt16LE(next + 2);
  next -= 4;
  const [size = 0, packedSize = 0, offset = 0] = [24, 20, 42]
    .map((field) => zip.readUInt32LE(at + field))
    .map((value) => (value === SEE_ZIP64 ? Number(extra.readBigUInt64LE((next += 8))) : value));
  return { isStored: zip.readUInt16LE(at + 10) === 0, checksum: zip.readUInt32LE(at + 16), size, packedSize, offset };
};

const entriesOf = (zip: Buffer): Map<string, Entry> => {
  const entries = new Map<string, Entry>();
  let unpacked = 0;
  for (let at = directoryOffset(zip); zip.readUInt32LE(at) === 0x0201_4b50;) {
    const nameEnd = at + 46 + zip.readUInt16LE(at + 28);
    const extraEnd = nameEnd + zip.readUInt16LE(at + 30);
    const entry = entryAt(zip, at, zip.subarray(nameEnd, extraEnd));
    const name = zip
      .toString('utf8', at + 46, nameEnd)
      .replaceAll('\\', '/')
      .toLowerCase();
    if (entries.has(name)) throw damaged();
    entries.set(name, entry);
    if ((unpacked += entry.size) > MAX_UNPACKED_BYTES || entries.size > MAX_PARTS) throw tooLarge();
    at = extraEnd + zip.readUInt16LE(at + 32);
  }
  if (entries.size === 0) throw damaged();
  return entries;
};

/** Gzip has the same checksum as ZIP, so zlib verifies it. Early releases of Node 20 have no function for it. */
const unpack = (zip: Buffer, { isStored, checksum, size, packedSize, offset }: Entry): Buffer => {
  const start = offset + 30 + zip.readUInt16LE(offset + 26) + zip.readUInt16LE(offset + 28);
  const data = zip.subarray(start, start + packedSize);
  const trailer = Buffer.alloc(8);
  trailer.writeUInt32LE(checksum);
  trailer.writeUInt32LE(size, 4);
  const packed = isStored ? [gzipSync(data, { level: 0 }).subarray(0, -8)] : [GZIP_HEADER, data];
  return gunzipSync(Buffer.concat([...packed, trailer]), { maxOutputLength: size + 1 });
};

/** A ZIP file. Only the parts that are asked for are unpacked, and none beyond the size that it states. */
export class Archive {
  private readonly zip: Buffer;
  private readonly entries: ReadonlyMap<string, Entry>;

  constructor(bytes: Uint8Array) {
    this.zip = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.entries = orDamaged(() => entriesOf(this.zip));
  }

  /** In lower case. */
  get names(): string[] {
    return [...this.entries.keys()];
  }

  has(name: string): boolean {
    return this.entries.has(name.toLowerCase());
  }

  textOf(name: string): string {
    const entry = this.entries.get(name.toLowerCase());
    if (!entry) throw damaged();
    return savedText(orDamaged(() => unpack(this.zip, entry)));
  }
}
