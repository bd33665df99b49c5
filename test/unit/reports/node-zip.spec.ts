import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { PROJECT } from '../../machine/build.ts';

/** In a process of its own, because Node gives each warning only once. */
const warningsWith = (module: string): string[] => {
  const program = `
    const { createZipArchive, ZipEntry } = await import('${module}');
    await createZipArchive([await ZipEntry.create('a', Buffer.from('a'))]).toArray();
    process.emitWarning('Something else', 'ExperimentalWarning');`;
  const { stderr } = spawnSync(process.execPath, ['-e', program], { cwd: PROJECT, encoding: 'utf8' });
  return stderr.match(/\w+Warning: .*/g) ?? [];
};

it('makes a ZIP file without a warning of Node, and hides no other warning', () => {
  expect(warningsWith('./src/reports/archive/node-zip.ts')).toEqual(['ExperimentalWarning: Something else']);
});

it('is needed only as long as Node warns', () => {
  expect(warningsWith('node:zlib')).toContainEqual(expect.stringContaining('ZIP'));
});
