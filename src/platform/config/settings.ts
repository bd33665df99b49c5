import { readFileSync } from 'node:fs';
import { orNull } from '../../kernel/or-null.ts';
import { savedText } from '../../kernel/saved-text.ts';
import { Secret } from '../crypto/secret.ts';

/** The settings that were read, or one sentence for each problem. */
export type SettingsResult<Settings> =
  | ({ readonly ok: true } & Readonly<Settings>)
  | { readonly ok: false; readonly problems: readonly string[] };

export const unusable = (problem: string): SettingsResult<never> => ({ ok: false, problems: [problem] });

/** @returns null if the file cannot be read, or has no secret */
export const readSecret = (file: string): Secret | null => {
  const text = orNull(() => savedText(readFileSync(file)).trim());
  return text ? new Secret(text) : null;
};
