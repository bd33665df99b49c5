import ts from 'typescript';
import type { HouseFile } from './house.ts';
import { repeatsWork, TIMER_WORDS } from './repeats-work.ts';

/** An architecture rule. */
export interface HouseRule {
  /** The rule as a sentence: "core imports only core". */
  readonly says: string;
  /** The violations in this file, in words; empty if there are none. */
  readonly breaches: (file: HouseFile) => readonly string[];
  /** Example violations, which prove that the rule detects them. */
  readonly wouldBreak: readonly { readonly path: string; readonly text: string }[];
}

/** Each driver has its home, which wraps it: the rest of the code uses that wrapper. */
const DRIVERS: Readonly<Record<string, string | readonly string[]>> = {
  ssh2: 'src/platform',
  bullmq: 'src/platform/queue',
  '@nestjs/bullmq': 'src/platform/queue',
  ioredis: 'src/platform/queue',
  pg: 'src/platform/database',
  'better-sqlite3': 'src/platform',
  nodemailer: 'src/platform/mail',
  '@exodus/bytes': 'src/kernel',
  'ipaddr.js': ['src/kernel', 'src/platform'],
  croner: 'src/platform/clock',
  jose: 'src/platform/oidc',
  'openid-client': ['src/platform/oidc', 'src/cli/sign-in'],
  'node-forge': 'src/certificates/x509',
  pdfkit: 'src/reports/pdf',
};

/** The rooms in the order in which they may use each other: each imports only from those before it. */
const ORDER: readonly string[] = [
  'kernel',
  'platform',
  'corosync',
  'names',
  'audit',
  'customers',
  'access',
  'inventory',
  'certificates',
  'votes',
  'guests',
  'changes',
  'onboardings',
  'patching',
  'campaigns',
  'renewal',
  'failover',
  'conformance',
  'diagnosis',
  'alerts',
  'incidents',
  'delivery',
  'health',
  'removal',
  'key-replacement',
  'backups',
  'standby',
  'reports',
  'fleet-file',
  'timekeeping',
  'overview',
  'customer-removal',
];

/** The `umpire` command: a program of its own, which knows the service only through the client. */
const COMMAND = 'cli';

/** Besides its version, it has the code that verifies the audit log, because it must not believe the service. */
const SHARED_WITH_COMMAND = /^src\/(platform\/version\.ts|platform\/crypto\/(digest|ed25519)\.ts|audit\/rules\/)/;

/** Files that assemble the application and so belong to no room. */
const BOOT = [
  'src/main.ts',
  'src/run-service.ts',
  'src/internals.ts',
  'src/local-commands.ts',
  'src/with-settings.ts',
  'src/create-app.ts',
  'src/app.module.ts',
];

/** Where TypeORM may be used besides stores, and why. */
const TYPEORM_TOO: Readonly<Record<string, string>> = {
  'src/changes/engine/hosts/leases.ts':
    'it is the store of the leases: each of its methods is one compare-and-swap with its meaning',
};

/** Where HTTP is known besides controllers and guards, and why. */
const HTTP_TOO: Readonly<Record<string, string>> = {
  'src/access/record-refusals.ts': 'the problem filter passes it each request that has failed',
  'src/create-app.ts': 'it starts the HTTP server',
  'src/access/authenticate.ts': 'it inspects a request for the token guard',
  'src/access/rate-limits.ts': 'it adds the limits to the response for the token guard',
};

/** Where a timer repeats outside the registry of loops, and why it is no loop of the service. */
const REPEATS_TOO: Readonly<Record<string, string>> = {
  'src/create-app.ts': 'it closes connections until the shutdown is over',
  'src/platform/http/event-stream.ts': 'it keeps one connection alive',
  'src/platform/tunnel/link/link.ts': 'it keeps one connection alive',
  'src/changes/engine/hosts/lease-keeper.ts': 'it renews the lease of one piece of work',
  'src/changes/engine/run/run-job.ts': 'it returns to one job that has not ended',
  'src/changes/freeze/freeze-watch.ts': 'it checks for a freeze only while work is running',
  'src/reports/run-report.ts': 'it renews the lease of one report',
};

/** Runs on this machine, not on a host: the driver of a hardware token is a program. */
const PKCS11_TOOL = 'src/certificates/token/pkcs11-tool.ts';

const isIn = (directory: string) => (path: string) => path.startsWith(`${directory}/`);
const inKernel = isIn('src/kernel');
const inPlatform = isIn('src/platform');
/** Pure code that decides from its arguments alone. */
const isRule = (path: string): boolean => /^src\/.*\/rules\//.test(path);
/** Code that parses and writes the formats of corosync's files, tools and daemons without touching a host. */
const isCorosyncKnowledge = (path: string): boolean => /^src\/corosync\/(conf|facts|nss|qnetd|sbd|tools)\//.test(path);

/** `src/changes/steps/x.ts` is in the room `changes`; files directly in `src` are in none. */
const roomOf = (path: string): string | null => /^src\/([^/]+)\//.exec(path)?.[1] ?? null;

export const importsOf = (file: HouseFile, forbidden: (name: string) => boolean): string[] =>
  file.imports.filter(forbidden).map((name) => `${file.path} imports ${name}`);

const places = (file: HouseFile, pattern: RegExp): string[] =>
  file.text
    .split('\n')
    .flatMap((line, index) => (pattern.test(line) ? [`${file.path}:${index + 1} ${line.trim()}`] : []));

const placesOf = (file: HouseFile, isBad: (node: ts.Node) => boolean): string[] =>
  file.nodes.filter(isBad).map((node) => {
    const { line } = file.tree.getLineAndCharacterOfPosition(node.getStart());
    return `${file.path}:${line + 1} ${node.getText().split('\n')[0] ?? ''}`;
  });

const isNewDateOfNow = (node: ts.Node): boolean =>
  ts.isNewExpression(node) && node.expression.getText() === 'Date' && (node.arguments ?? []).length === 0;
const isNow = (node: ts.Node): boolean =>
  ts.isCallExpression(node) && ['Date.now', 'Date'].includes(node.expression.getText());

/** Node's sources of randomness; digests, comparisons and key objects are deterministic. */
const CHANCE = /^(random|generateKey|getRandomValues|webcrypto|createECDH|createDiffieHellman)/;

const drawsFromCrypto = (node: ts.Node): boolean => {
  if (!ts.isImportDeclaration(node) || !/^(node:)?crypto$/.test((node.moduleSpecifier as ts.StringLiteral).text))
    return false;
  const bindings = node.importClause?.namedBindings;
  // Importing a whole module hides which parts are used.
  if (!bindings || ts.isNamespaceImport(bindings)) return true;
  return bindings.elements.some(({ name, propertyName }) => CHANCE.test((propertyName ?? name).text));
};
const drawsDirectly = (node: ts.Node): boolean =>
  ts.isCallExpression(node) && /^(Math\.random|(globalThis\.)?crypto\.\w+)$/.test(node.expression.getText());

const isCommandTemplate = (node: ts.Node): boolean =>
  ts.isTemplateExpression(node) && /\b(ba|da)?sh\b.* -c\b/.test(node.getText());

const driverIn = (name: string): string | null => {
  const driver = /^(@[^/]+\/)?[^/]+/.exec(name)?.[0] ?? '';
  return driver in DRIVERS ? driver : null;
};
const isDriverOf = (file: HouseFile, name: string): boolean =>
  [DRIVERS[driverIn(name) ?? ''] ?? []].flat().some((home) => isIn(home)(file.path));

export const HOUSE_RULES: readonly HouseRule[] = [
  {
    says: 'kernel imports only kernel, and no node:*',
    breaches: (file) =>
      inKernel(file.path) ? importsOf(file, (name) => !inKernel(name) && !isDriverOf(file, name)) : [],
    wouldBreak: [
      { path: 'src/kernel/a.ts', text: `import { readFileSync } from 'node:fs';` },
      { path: 'src/kernel/a.ts', text: `import type { Clock } from '../platform/clock/clock.ts';` },
      { path: 'src/kernel/a.ts', text: `const os = await import('node:os');` },
    ],
  },
  {
    says: 'rules import only rules, knowledge of corosync and kernel: no framework, no node:*, no driver',
    breaches: (file) =>
      isRule(file.path) || isCorosyncKnowledge(file.path)
        ? importsOf(
            file,
            (name) => !(isCorosyncKnowledge(name) || inKernel(name) || (isRule(file.path) && isRule(name))),
          )
        : [],
    wouldBreak: [
      { path: 'src/votes/rules/a.ts', text: `export { Injectable } from '@nestjs/common';` },
      { path: 'src/votes/rules/a.ts', text: `import { readFileSync } from 'node:fs';` },
      { path: 'src/votes/rules/a.ts', text: `import { VotesStore } from '../votes.store.ts';` },
      { path: 'src/corosync/conf/a.ts', text: `import { SCRIPTS } from '../scripts.ts';` },
    ],
  },
  {
    says: 'a driver is imported only in its own home',
    breaches: (file) => importsOf(file, (name) => driverIn(name) !== null && !isDriverOf(file, name)),
    wouldBreak: [
      { path: 'src/changes/a.ts', text: `import { Queue } from 'bullmq';` },
      { path: 'src/inventory/hosts/a.ts', text: `import type { Client } from 'ssh2/lib/client.js';` },
      { path: 'src/certificates/a.ts', text: `import forge from 'node-forge';` },
    ],
  },
  {
    says: 'TypeORM is used only in stores, platform/database and migrations',
    breaches: (file) => {
      const may = /\.store\.ts$/.test(file.path) || /^(src\/platform\/database|migrations)\//.test(file.path);
      if (may || file.path in TYPEORM_TOO) return [];
      return [...importsOf(file, (name) => /^(@nestjs\/)?typeorm(\/|$)/.test(name)), ...places(file, /\.manager\./)];
    },
    wouldBreak: [
      { path: 'src/votes/read/read-votes.ts', text: `import { In } from 'typeorm';` },
      {
        path: 'src/votes/serve/votes.controller.ts',
        text: `const rows = await this.database.read.manager.find(Reading);`,
      },
    ],
  },
  {
    says: `each room imports only from those before it: ${ORDER.join(', ')}`,
    breaches: (file) => {
      const room = roomOf(file.path);
      if (room === null) return [];
      if (room === COMMAND)
        return importsOf(
          file,
          (name) => ![null, COMMAND, 'kernel'].includes(roomOf(name)) && !SHARED_WITH_COMMAND.test(name),
        );
      if (!ORDER.includes(room)) return [`${file.path}: the room "${room}" has no place in the order`];
      const open = ORDER.slice(0, ORDER.indexOf(room));
      return importsOf(file, (name) => {
        const other = roomOf(name);
        return other !== null && other !== room && !open.includes(other);
      });
    },
    wouldBreak: [
      { path: 'src/platform/queue/a.ts', text: `import type { Job } from '../../changes/job.entity.ts';` },
      { path: 'src/votes/a.ts', text: `import { JobEnds } from '../changes/job-ends.ts';` },
      { path: 'src/audit/a.ts', text: `import type { Customer } from '../customers/customer.entity.ts';` },
      { path: 'src/cli/a.ts', text: `import { JobsStore } from '../changes/jobs.store.ts';` },
      { path: 'src/overview/a.ts', text: `import { find } from '../cli/find.ts';` },
      { path: 'src/gadgets/a.ts', text: `export const gadget = 1;` },
    ],
  },
  {
    says: 'only the files that assemble the application import main, the whole application or the list of all tables',
    breaches: (file) =>
      BOOT.includes(file.path)
        ? []
        : importsOf(file, (name) => [...BOOT, 'src/entities.ts', 'src/sealing-key.ts'].includes(name)),
    wouldBreak: [
      { path: 'src/changes/a.ts', text: `import { createApp } from '../create-app.ts';` },
      { path: 'src/platform/database/a.ts', text: `import { ENTITIES } from '../../entities.ts';` },
    ],
  },
  {
    says: 'main is imported by nothing at all',
    breaches: (file) => importsOf(file, (name) => name === 'src/main.ts'),
    wouldBreak: [{ path: 'src/create-app.ts', text: `import './main.ts';` }],
  },
  {
    says: 'in the service, only platform/clock reads the time',
    breaches: (file) =>
      isIn('src/platform/clock')(file.path) || roomOf(file.path) === COMMAND
        ? []
        : [
            ...placesOf(file, (node) => isNewDateOfNow(node) || isNow(node)),
            // A Date built from a known time is only for formatting, which belongs in kernel/time.
            ...(file.path === 'src/kernel/time.ts'
              ? []
              : placesOf(
                  file,
                  (node) =>
                    ts.isNewExpression(node) &&
                    node.expression.getText() === 'Date' &&
                    (node.arguments ?? []).length > 0,
                )),
          ],
    wouldBreak: [
      { path: 'src/changes/a.ts', text: `const at = Date.now();` },
      { path: 'src/kernel/time.ts', text: `const at = new Date();` },
      { path: 'src/votes/a.ts', text: `const at = new Date(0).toISOString();` },
    ],
  },
  {
    says: 'the service repeats work only through the registry of loops, src/platform/clock/loop-registry.ts',
    breaches: (file) =>
      /^src\/(cli|platform\/(clock|queue))\//.test(file.path) ||
      file.path in REPEATS_TOO ||
      !TIMER_WORDS.test(file.text)
        ? []
        : placesOf(file, repeatsWork),
    wouldBreak: [
      `setInterval(() => void sweep(), 1_000);`,
      `const loop = new Repeat({ everyMs: 1_000, run });`,
      `await this.queue.every('sweep', 'all', 1_000);`,
      `const process = () => ({ againInMs: 1_000 });`,
      `class A { sweep() { setTimeout(() => this.sweep(), 1_000); } }`,
      `const sweep = () => void setTimeout(sweep, 1_000);`,
      `class A { async onModuleInit() { for (;;) await wait(1_000); } }`,
    ].map((text) => ({ path: 'src/votes/a.ts', text })),
  },
  {
    says: 'randomness comes from platform/crypto, and key pairs from certificates/x509/keys.ts',
    breaches: (file) =>
      isIn('src/platform/crypto')(file.path) || file.path === 'src/certificates/x509/keys.ts'
        ? []
        : placesOf(file, (node) => drawsFromCrypto(node) || drawsDirectly(node)),
    wouldBreak: [
      { path: 'src/changes/a.ts', text: `import { randomUUID as id } from 'node:crypto';` },
      { path: 'src/changes/a.ts', text: `import crypto from 'node:crypto';` },
      { path: 'src/changes/a.ts', text: `import * as all from 'crypto';` },
      { path: 'src/cli/sign-in/a.ts', text: `import { randomBytes } from 'node:crypto';` },
      { path: 'src/kernel/a.ts', text: `const die = Math.random();` },
      { path: 'src/kernel/a.ts', text: `const id = crypto.randomUUID();` },
    ],
  },
  {
    says: 'only tests give the service another source of randomness',
    breaches: (file) =>
      file.path === 'src/create-app.ts' ? [] : places(file, /\bdrawFrom\(|\bcreateApp\(.*\brandom\b/),
    wouldBreak: [
      { path: 'src/changes/a.ts', text: `using source = drawFrom(seeded);` },
      { path: 'src/main.ts', text: `await createApp(config, { log, random });` },
    ],
  },
  {
    says: 'HTTP statuses appear only in controllers and platform/http',
    breaches: (file) =>
      file.path.endsWith('.controller.ts') || isIn('src/platform/http')(file.path)
        ? []
        : places(
            file,
            /new Problem\(|\bhttpProblem\(|\bHttpStatus\b|\bHttpCode\b|\w+Exception\(|\.(status|sendStatus|writeHead)\(\s*\d/,
          ),
    wouldBreak: [
      { path: 'src/access/a.ts', text: `throw new Problem(403, 'forbidden', 'No.');` },
      { path: 'src/access/a.ts', text: `throw httpProblem(403, 'cross_site');` },
      { path: 'src/access/a.ts', text: `throw new NotFoundException();` },
      { path: 'src/access/a.filter.ts', text: `response.status(404).end();` },
    ],
  },
  {
    says: 'only controllers, their response descriptions and the request pipeline know HTTP',
    breaches: (file) =>
      /\.(controller|schema|guard|interceptor|filter|module)\.ts$/.test(file.path) ||
      inPlatform(file.path) ||
      file.path in HTTP_TOO
        ? []
        : importsOf(file, isIn('src/platform/http')),
    wouldBreak: [{ path: 'src/changes/a.ts', text: `import { Problem } from '../platform/http/problem.ts';` }],
  },
  {
    says: 'no remote command is built by a template, except where platform/ssh quotes it',
    breaches: (file) => (isIn('src/platform/ssh')(file.path) ? [] : placesOf(file, isCommandTemplate)),
    wouldBreak: [{ path: 'src/inventory/hosts/a.ts', text: 'const line = `sh -c "rm ${path}"`;' }],
  },
  {
    says: 'the rooms run scripts from files, never commands of their own',
    breaches: (file) =>
      inPlatform(file.path) || roomOf(file.path) === COMMAND
        ? []
        : [
            ...importsOf(file, (name) => /^src\/platform\/ssh\/(command|quoting)\.ts$/.test(name)),
            ...(file.path === PKCS11_TOOL ? [] : importsOf(file, (name) => /^(node:)?child_process$/.test(name))),
          ],
    wouldBreak: [
      { path: 'src/changes/a.ts', text: `import { command } from '../platform/ssh/command.ts';` },
      { path: 'src/changes/a.ts', text: `import { exec } from 'node:child_process';` },
    ],
  },
  {
    says: 'nothing is of type any',
    breaches: (file) => placesOf(file, (node) => node.kind === ts.SyntaxKind.AnyKeyword),
    wouldBreak: [{ path: 'src/kernel/a.ts', text: `export const f = (x: any): number => x;` }],
  },
  {
    says: 'no object literal appears inside a spread: the compiler does not check its keys',
    breaches: (file) =>
      placesOf(file, (node) => ts.isSpreadAssignment(node) && ts.isObjectLiteralExpression(node.expression)),
    wouldBreak: [{ path: 'src/a.ts', text: `const alert = { ...{ ...base, urgancy: 2 } };` }],
  },
  {
    says: 'no rule of the linter or the compiler is switched off',
    breaches: (file) => places(file, /(es|ox)lint-disable|@ts-(ignore|expect-error|nocheck)/),
    wouldBreak: [
      { path: 'src/a.ts', text: `// eslint-disable-next-line` },
      { path: 'src/a.ts', text: `// @ts-ignore` },
    ],
  },
  {
    says: 'nothing is left to do: no TODO, no FIXME, no XXX',
    breaches: (file) => places(file, /\b(TODO|FIXME|XXX|HACK)\b/),
    wouldBreak: [{ path: 'src/a.ts', text: `// TODO: later` }],
  },
  {
    says: 'a file has at most 250 lines',
    breaches: (file) => {
      const lines = file.text.split('\n').length - 1;
      return lines <= 250 ? [] : [`${file.path} has ${lines} lines`];
    },
    wouldBreak: [{ path: 'src/a.ts', text: '\n'.repeat(251) }],
  },
  {
    says: 'a constructor has at most twelve parameters: a class that needs more has several jobs',
    breaches: (file) => placesOf(file, (node) => ts.isConstructorDeclaration(node) && node.parameters.length > 12),
    wouldBreak: [{ path: 'src/a.ts', text: `class A { constructor(a, b, c, d, e, f, g, h, i, j, k, l, m) {} }` }],
  },
  {
    says: 'a file’s name says what is in it: no utils, helpers, common, base, Impl, index',
    breaches: ({ path }) => (/(^|[/.-])(utils?|helpers?|common|base|impl|index|misc)\.ts$/i.test(path) ? [path] : []),
    wouldBreak: ['src/changes/index.ts', 'src/kernel/time-utils.ts', 'src/kernel/helper.ts'].map((path) => ({
      path,
      text: '',
    })),
  },
];

/** Exemptions from the rules, each with its reason. */
export const LET_OFF: readonly Readonly<Record<string, string>>[] = [HTTP_TOO, TYPEORM_TOO, REPEATS_TOO];
