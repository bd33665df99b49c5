import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'rolldown';
import { PROJECT } from '../machine/build.ts';

/*
 * The built service with its packages, in a few files. Labs start the service hundreds of times, and two thirds of a start from
 * `dist` go into finding and reading 3,000 modules. The demo and the suites that use `umpire serve` or `install` run `dist` itself.
 */
type Modules = typeof import('./service-modules.ts');

const INPUT = join(import.meta.dirname, 'service-modules.ts');
const BUNDLES = join(PROJECT, 'node_modules/.cache/bundled');
/** Packages with native code or files of their own, and those that only some services load. */
const NOT_BUNDLED = /^(better-sqlite3|bullmq|ioredis|pdfkit|swagger-ui-dist)($|\/)|\.node$/;

const fromBuild: Plugin = {
  name: 'from-build',
  resolveId: (source, importer) =>
    importer === INPUT && source.startsWith('../../src/')
      ? join(PROJECT, 'dist', source.slice('../../'.length).replace(/\.ts$/, '.js'))
      : null,
  // Modules find scripts and workers beside their own file.
  transform: {
    filter: { code: /import\.meta\.url|__dirname/ },
    handler: (code, file) =>
      code
        .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(file).href))
        .replaceAll(/(?<!(?:const|var|let) )\b__dirname\b/g, JSON.stringify(dirname(file))),
  },
};

/** Bundles the present build, unless that has been done. @returns the file to import */
export const bundleService = async (): Promise<string> => {
  const version = [join(PROJECT, 'dist/.built'), INPUT].map((file) => Math.round(statSync(file).mtimeMs)).join('-');
  const entry = join(BUNDLES, version, 'service.mjs');
  if (existsSync(entry)) return entry;
  mkdirSync(BUNDLES, { recursive: true });
  for (const old of readdirSync(BUNDLES).filter((name) => !name.startsWith(version)))
    rmSync(join(BUNDLES, old), { recursive: true, force: true });
  const dir = mkdtempSync(join(BUNDLES, `${version}.`));
  const { build } = await import('rolldown');
  await build({
    input: INPUT,
    platform: 'node',
    external: NOT_BUNDLED,
    plugins: [fromBuild],
    // It would warn of each optional package of NestJS and TypeORM that is not installed.
    logLevel: 'silent',
    output: { dir, entryFileNames: 'service.mjs', chunkFileNames: '[name]-[hash].mjs', keepNames: true },
  });
  // Another process may have been faster.
  if (!existsSync(entry)) renameSync(dir, dirname(entry));
  return entry;
};

export const loadService = async (): Promise<Modules> =>
  (await import(pathToFileURL(await bundleService()).href)) as Modules;
