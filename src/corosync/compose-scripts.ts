import { createHash } from 'node:crypto';
import { LIST_OUTPUT_LIMIT } from './tools/qnetd-tool.ts';
import { OUTPUT_LIMIT } from './tools/strict-tool.ts';
import { loadScript, type Script } from '../platform/ssh/script.ts';
import { ROUTINE_SCRIPTS } from './routine-scripts.ts';

export const load = (name: string): Script => loadScript(new URL(`./scripts/${name}.sh`, import.meta.url));

/** Files that always need others before them. */
const NEEDS: Readonly<Record<string, string | readonly string[]>> = {
  change: 'count-votes',
  unattended: 'count-votes',
  'support-state': 'support-files',
  'install-support': 'support-files',
  'remove-support': 'support-files',
  'check-device-start': 'device-wait',
  'gather-node': ['device-wait', 'unit-needs'],
  'gather-arbiter': 'unit-needs',
  'look-arbiter': 'unit-needs',
  'look-gates': 'unit-needs',
  'start-needs': 'unit-needs',
  'look-node': 'device-wait',
  'describe-wait': 'device-wait',
  'boot-wait': ['describe-wait', 'last-members'],
  'key-lines': 'sshd-settings',
  'look-conformance-arbiter': 'sshd-settings',
  'look-conformance-instance': 'start-needs',
  'look-conformance-node': 'start-needs',
  'port-rules': 'rules-unit',
  'rules-unit': 'rules-timer',
  'rules-timer': ['unit-hardening', 'put-file'],
  'restore-rules': 'missing-rules',
  'boot-guard': ['put-file', 'duplicate-address'],
  'qnetd-settings': 'duplicate-address',
  'host-keys': 'sshd-settings',
  'park-instance': ['copy-place', 'service-address'],
  'retire-stock-qnetd': 'move-aside',
  'delete-old-databases': 'move-aside',
  'delete-database': 'move-aside',
  'run-qnetd': 'restart-unit',
  'qnetd-clients': 'restart-unit',
  'try-instance': ['unit-hardening', 'restart-unit'],
};

/** Files that install another script on the host. */
const INSTALLS: Readonly<Record<string, string>> = { 'rules-timer': 'restore-rules' };

const withNeeds = (file: string): string[] => [...[NEEDS[file] ?? []].flat().flatMap(withNeeds), file];

/** A shell function that prints a script, such as `try_certificate_text`. */
const printerOf = (file: string): string =>
  `${file.replaceAll('-', '_')}_text() {\ncat <<'SCRIPT'\n${textOf([file])}SCRIPT\n}\n`;

const textOf = (files: readonly string[]): string =>
  [...new Set(files.flatMap(withNeeds))]
    .map((file) => (INSTALLS[file] ? printerOf(INSTALLS[file]) : '') + load(file).text)
    .join('\n');

export const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex');

const scriptOf = (name: string, text: string): Script => ({
  name,
  text,
  sha256: digestOf(text),
  routine: ROUTINE_SCRIPTS[name],
});

/** Joins several files to one script: first the shared functions, then its own work. */
export const composed = (name: string, ...files: readonly string[]): Script => scriptOf(`${name}.sh`, textOf(files));

/** Adds a function that prints another script, which can then be run with a timeout. */
export const carrying = (other: string, { name, text }: Script): Script => scriptOf(name, printerOf(other) + text);

export const reading = (name: string, ...helpers: readonly string[]): Script =>
  composed(name, 'report', ...helpers, name);
/** For scripts that list the clients of a qnetd, which may be a long list. */
export const listing = (script: Script): Script => ({
  ...script,
  maxOutputBytes: LIST_OUTPUT_LIMIT.characters + OUTPUT_LIMIT.characters,
});
/** For one that lists those of several instances of an arbiter at once. */
export const listingAll = (script: Script, count: number): Script => ({
  ...script,
  maxOutputBytes: count * (LIST_OUTPUT_LIMIT.characters + OUTPUT_LIMIT.characters),
});
/** For scripts that read one qnetd instance, which is their last argument. */
export const readingQnetd = (name: string, ...helpers: readonly string[]): Script =>
  listing(reading(name, 'qnetd-instance', ...helpers));
/** For scripts that read everything needed to plan a change, with a timeout for hanging daemons. */
export const gathering = (name: string, ...helpers: readonly string[]): Script =>
  composed(name, 'report', 'signs', 'watchdog', ...helpers, name, 'gather-degradation');
export const changing = (name: string, ...helpers: readonly string[]): Script =>
  composed(name, 'change', ...helpers, name);
/** For scripts that change one qnetd instance. */
export const changingQnetd = (name: string, ...helpers: readonly string[]): Script =>
  changing(name, 'qnetd-instance', ...helpers);
/** For scripts that also change what happens when its host boots. */
export const guardingQnetd = (name: string, ...helpers: readonly string[]): Script =>
  changingQnetd(name, 'qnetd-settings', 'boot-guard', ...helpers);
