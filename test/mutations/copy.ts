import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, normalize } from 'node:path';
import ts from 'typescript';
import { PROJECT } from '../machine/build.ts';
import { mutate, type Mutation } from './mutation.ts';

const NOT_COPIED = ['.git', 'node_modules', 'data', 'coverage', 'test-results', 'bench-results'];
/** The copy gets its own, or mutated code would end up in those of the checkout. */
const CACHES = /^\.(cache|vite)/;

/** As in scripts/build.sh. */
const BUNDLERS = [['scripts/bundle-service.ts'], ['node_modules/rolldown/bin/cli.mjs', '--config']];
/** Where `dist` is kept while it has a mutation. */
const UNMUTATED = 'dist-unmutated';

/** A copy of the built project, which shares only the installed packages with the checkout. */
export class ProjectCopy {
  readonly directory: string = realpathSync(mkdtempSync(join(tmpdir(), 'umpire-mutations-')));

  fill(): void {
    const names = readdirSync(PROJECT).filter((name) => !NOT_COPIED.includes(name));
    execFileSync('cp', ['-a', ...names, this.directory], { cwd: PROJECT });
    mkdirSync(this.path('node_modules'));
    for (const name of readdirSync(join(PROJECT, 'node_modules')).filter((one) => !CACHES.test(one)))
      symlinkSync(join(PROJECT, 'node_modules', name), this.path('node_modules', name));
    this.write({});
  }

  path(...parts: readonly string[]): string {
    return join(this.directory, ...parts);
  }

  /**
   * Changes the source and its compiled file, until the result is disposed. `dist` follows only with `bundle`.
   * @throws if the mutation does not fit, or is a syntax error
   */
  apply(mutation: Mutation): Disposable {
    const file = normalize(mutation.file);
    if (!file.startsWith('src/')) throw new Error(`${file} is not in src`);
    const source = mutate(this.read(file), mutation);
    const built = file.endsWith('.ts') ? this.compile(file, source) : checkedScript(source);
    const builtFile = join('compiled', file.replace(/\.ts$/, '.js'));
    const mutated = { [file]: source, ...(existsSync(this.path(builtFile)) && { [builtFile]: built }) };
    const original = Object.fromEntries(Object.keys(mutated).map((name) => [name, this.read(name)]));
    this.write(mutated);
    const restore = (): void => {
      if (existsSync(this.path(UNMUTATED))) {
        rmSync(this.path('dist'), { recursive: true });
        renameSync(this.path(UNMUTATED), this.path('dist'));
      }
      this.write(original);
    };
    return { [Symbol.dispose]: restore };
  }

  /** Puts the present mutation into the service and the `umpire` command. It takes seconds, and only tests that start them need it. */
  bundle(): void {
    execFileSync('cp', ['-a', 'dist', UNMUTATED], { cwd: this.directory });
    for (const args of BUNDLERS) execFileSync(process.execPath, args, { cwd: this.directory });
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }

  private read(file: string): string {
    return readFileSync(this.path(file), 'utf8');
  }

  /** The mark of the build comes last, so that `dist` counts as up to date. */
  private write(texts: Readonly<Record<string, string>>): void {
    for (const [file, text] of Object.entries({ ...texts, 'dist/.built': '' })) writeFileSync(this.path(file), text);
  }

  private compile(fileName: string, source: string): string {
    const { options } = ts.convertCompilerOptionsFromJson(JSON.parse(this.read('tsconfig.json')).compilerOptions, '.');
    const { outputText, diagnostics: [mistake] = [] } = ts.transpileModule(source, {
      fileName,
      reportDiagnostics: true,
      // Without package.json, `nodenext` would mean CommonJS.
      compilerOptions: {
        ...options,
        module: ts.ModuleKind.ESNext,
        moduleResolution: ts.ModuleResolutionKind.Bundler,
        sourceMap: false,
      },
    });
    if (mistake) throw new Error(`syntax error: ${ts.flattenDiagnosticMessageText(mistake.messageText, ' ')}`);
    return outputText;
  }
}

const checkedScript = (script: string): string => {
  const { status, stderr } = spawnSync('sh', ['-n'], { input: script, encoding: 'utf8' });
  if (status !== 0) throw new Error(`syntax error: ${stderr.trim()}`);
  return script;
};
