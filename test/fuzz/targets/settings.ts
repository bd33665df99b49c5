import { SETTING_NAMES } from '../../../src/platform/config/config.ts';
import { readSettingsFile, type SettingsFile } from '../../../src/platform/config/slips.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, pick, type Target } from '../target.ts';

const seeds = textSeeds(
  [
    'UMPIRE_LISTEN=127.0.0.1:8750\n# backups\nUMPIRE_BACKUP_DIR=/var/backups/umpire # nightly\n',
    '\ufeffexport UMPIRE_REQUIRE_APPROVAL="offboard,campaigns"\r\n; note\r\nUMPIRE_REPORTS_ISSUER = \'Team #1\'\r\n',
  ],
  ['export', '\\', '"', "'", '#', '${HOME}', '=', 'DATABASE_URL='],
);

const settingsFile: Target<string, SettingsFile> = {
  name: 'settings-file',
  weight: 1,
  draw: (chance) => mutatedText(pick(seeds.texts, chance), chance, seeds),
  read: (text) => readSettingsFile(text, SETTING_NAMES),
  takes: ({ unusable }) => unusable.length === 0,
  judge: (text, { settings, unusable }) => {
    const lines = text.replaceAll('\r\n', '\n').split(/[\r\n]/);
    if (lines.length > 1000) return unusable.length > 0 ? null : 'a file that is too long is accepted';
    const reported = new Set([...settings, ...unusable].map(({ line }) => line));
    const withoutBackslashes = (some = ''): string => some.replaceAll('\\', '');
    return firstViolation(
      [
        'a line is skipped that is neither blank nor a comment',
        () => lines.every((line, index) => reported.has(index + 1) || /^(?:[#;]|$)/.test(line.trimStart())),
      ],
      [
        'a setting that is not on its line',
        () =>
          settings.every(({ name, value, line }) =>
            [name, value].every((part) => withoutBackslashes(lines[line - 1]).includes(withoutBackslashes(part))),
          ),
      ],
    );
  },
};

export const settingsTargets: readonly Target[] = [settingsFile];
