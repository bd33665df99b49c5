import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { MINUTE_MS } from '../kernel/time.ts';

/** Small enough for little memory on both sides, and for jobs to get their turn on the standby in between. */
const PIECE_BYTES = 4 * 2 ** 20;
const PIECE_MS = 5 * MINUTE_MS;

const compress = promisify(gzip);

/** It appears on the standby complete or not at all. @param replaced the backups that are deleted there afterwards */
export const sendBackup = async (
  standby: HostSession,
  directory: string,
  name: string,
  replaced: readonly string[],
): Promise<void> => {
  const digest = createHash('sha256');
  let offset = 0;
  const put = async (piece: Buffer, ...last: string[]): Promise<void> => {
    const payload = { PAYLOAD_PIECE: (await compress(piece, { level: 1 })).toString('base64') };
    await standby.change(SCRIPTS.putBackup, { args: [name, String(offset), ...last], payload, timeoutMs: PIECE_MS });
    offset += piece.length;
  };
  const pieces: AsyncIterable<Buffer> = createReadStream(join(directory, name), { highWaterMark: PIECE_BYTES });
  for await (const piece of pieces) {
    digest.update(piece);
    await put(piece);
  }
  await put(Buffer.alloc(0), digest.digest('hex'), ...replaced);
};
