import { readFile, stat } from 'node:fs/promises';
import { Injectable } from '@nestjs/common';
import { savedText } from '../kernel/saved-text.ts';
import type { SealedField } from '../platform/crypto/sealing.ts';
import { filesNamedIn, type CopiedSettings } from './rules/settings.ts';

export const SETTINGS_FILE = '/etc/umpire.env';

/** What the encrypted settings are bound to. */
export const COPIED_SETTINGS: SealedField = { table: 'standby_copies', column: 'settings', id: '' };

/** Reads the settings of the installed service. */
@Injectable()
export class SettingsFiles {
  /** @returns null if this is not the installed service */
  async read(): Promise<CopiedSettings | null> {
    const bytes = await readFile(SETTINGS_FILE).catch(() => null);
    if (bytes === null) return null;
    const text = savedText(bytes);
    // The service cannot use a file that it cannot read, so the standby does not need that either.
    const files = await Promise.allSettled(filesNamedIn(text).map(copyOf));
    return { text, files: files.flatMap((file) => (file.status === 'fulfilled' ? file.value : [])) };
  }
}

const copyOf = async (path: string): Promise<CopiedSettings['files'][number]> => ({
  path,
  mode: (await stat(path)).mode & 0o777,
  base64: await readFile(path, 'base64'),
});
