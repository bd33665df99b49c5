import { describe, expect, it } from 'vitest';
import { UMPIRE_ALONE, UMPIRE_SUPERVISOR } from '../../../../src/corosync/node-support.ts';
import * as scripts from '../../../../src/corosync/scripts.ts';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { AGENT_TABLES } from './refusals/agent.ts';
import { ALONE_TABLES } from './refusals/alone.ts';
import { CERTIFICATE_TABLES } from './refusals/certificates.ts';
import { CONFIG_TABLES } from './refusals/config.ts';
import { DATABASE_TABLES } from './refusals/databases.ts';
import { DEVICE_TABLES } from './refusals/device.ts';
import { FIREWALL_TABLES } from './refusals/firewall.ts';
import { GATE_TABLES } from './refusals/gate.ts';
import { HAND_OVER_TABLES } from './refusals/hand-over.ts';
import { LOGIN_TABLES, ENROL } from './refusals/logins.ts';
import { PACKAGE_TABLES } from './refusals/packages.ts';
import { QNETD_TABLES } from './refusals/qnetd.ts';
import { REBOOT_LOCK_TABLES } from './refusals/reboot-lock.ts';
import { RESTORE_TABLES } from './refusals/restore.ts';
import { TRACE, traced } from './refusals/sites.ts';
import { STANDBY_TABLES } from './refusals/standby.ts';
import { change, FENCE, file, type Case, type Effects, type Refusal, type Table } from './refusals/table.ts';
import { TRUST_TABLES } from './refusals/trust.ts';
import { WATCHDOG_TABLES } from './refusals/watchdogs.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const TABLES: readonly Table[] = [
  ...CONFIG_TABLES,
  ...RESTORE_TABLES,
  ...DEVICE_TABLES,
  ...HAND_OVER_TABLES,
  ...ALONE_TABLES,
  ...WATCHDOG_TABLES,
  ...REBOOT_LOCK_TABLES,
  ...QNETD_TABLES,
  ...STANDBY_TABLES,
  ...FIREWALL_TABLES,
  ...DATABASE_TABLES,
  ...CERTIFICATE_TABLES,
  ...TRUST_TABLES,
  ...PACKAGE_TABLES,
  ...AGENT_TABLES,
  ...LOGIN_TABLES,
  ...GATE_TABLES,
];

/** Locks, scratch files and what systemd only takes note of. change.spec.ts checks what is stored about the fence. */
const HARMLESS: Effects = [
  ...['lock', 'change', 'new', '*.fence', 'ca.der'].map((name) => `/run/umpire/${name}`),
  '/run/*.lock',
  '*/pkcs11.txt',
  'systemctl daemon-reload',
  'systemctl reset-failed *',
];

const matches = (effect: string, pattern: string): boolean =>
  new RegExp(`^${pattern.replaceAll(/[^\w*]/g, '\\$&').replaceAll('*', '.*')}$`).test(effect);
const notAllowed = (effects: Effects, patterns: Effects): Effects =>
  effects.filter((effect) => !patterns.some((pattern) => matches(effect, pattern)));
const notSeen = (effects: Effects, patterns: Effects): Effects =>
  patterns.filter((pattern) => !effects.some((effect) => matches(effect, pattern)));

interface Outcome {
  readonly output: ToolOutput;
  readonly effects: Effects;
  readonly files: Readonly<Record<string, string | null>>;
  readonly sites: readonly string[];
}

const runOnce = async (
  table: Pick<Table, 'given' | 'run'>,
  [, , fault, options]: Partial<Case> = [],
): Promise<Outcome> => {
  using host = new Sandbox();
  await table.given?.(host);
  await fault?.(host);
  const before = host.files();
  const output = await (options?.run ?? table.run)(host);
  const after = host.files();
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
    (path) => before.get(path) !== after.get(path),
  );
  return {
    output,
    effects: notAllowed([...changed, ...host.commands()], HARMLESS),
    files: Object.fromEntries(Object.keys(options?.files ?? {}).map((path) => [path, host.read(path)])),
    sites: host.read(TRACE)?.trim().split(/\s/) ?? [],
  };
};

/** The last test needs every outcome, also if it runs alone. */
const outcomes = new Map<string, Promise<Outcome>>();
const outcomeOf = (table: Table, one: Case): Promise<Outcome> => {
  const key = `${table.title} ${one[0]}`;
  const outcome = outcomes.get(key) ?? runOnce(table, one);
  outcomes.set(key, outcome);
  return outcome;
};

const expectRefusal = ({ exitCode, stdout, stderr }: ToolOutput, refusal: Refusal): void => {
  if (typeof refusal !== 'string')
    return expect([exitCode, stdout + stderr]).toEqual([refusal.exitCode, expect.stringContaining(refusal.says)]);
  // A second such line would mean that the script went on after a refusal.
  const said = [...stderr.matchAll(/^umpire: ([a-z_]+): (.{1,300})$/gm)].map((line) => line.slice(1));
  const [code, words = ''] = refusal.split(': ');
  expect([exitCode, said], stderr).toEqual([70, [[code, expect.stringContaining(words)]]]);
};

for (const table of TABLES)
  describe(table.title, { tags: table.tags ?? [] }, () => {
    it('does its work if nothing is wrong', async () => {
      const { output, effects, sites } = await runOnce(table);
      expect({ exitCode: output.exitCode, sites }, output.stderr).toEqual({ exitCode: 0, sites: [] });
      expect(notSeen(effects, table.does), effects.join('\n')).toEqual([]);
    });

    for (const one of table.cases) {
      const [condition, refusal, , { after = [], files = {} } = {}] = one;
      it(`refuses if ${condition}`, async () => {
        const outcome = await outcomeOf(table, one);
        expectRefusal(outcome.output, refusal);
        expect(notAllowed(outcome.effects, [...after, ...Object.keys(files)])).toEqual([]);
        expect(notSeen(outcome.effects, after)).toEqual([]);
        expect(outcome.files).toEqual(files);
      });
    }
  });

const { SCRIPTS, RESTORE, REARM_HA, UMPIRE_DEVICE, AGENT } = scripts;
const ONLY_READS =
  /^(await-config|config-state|discover-cluster|gather-.*|history-mark|look-.*|prove-membership|try-(certificate|port)|watch-port)\.sh$/;
const CHANGING = Object.values(SCRIPTS).filter(({ name }) => !ONLY_READS.test(name));

describe('every script that changes a host', () => {
  it.each(CHANGING)('refuses a runner that was replaced, before it does anything: $name', async (script) => {
    const given = file('/run/umpire/cluster-1.fence', `${FENCE + 1}\n`);
    const { output, effects } = await runOnce({ given, run: change(script) });
    expectRefusal(output, 'fenced');
    expect(effects).toEqual([]);
  });

  it('has a case that reaches each of its refusals', { tags: 'nss' }, async () => {
    const unattended = [RESTORE, REARM_HA, UMPIRE_DEVICE, UMPIRE_ALONE, UMPIRE_SUPERVISOR, AGENT, ENROL];
    const sites = new Set([...CHANGING, ...unattended].flatMap(({ text }) => traced(text).sites));
    expect(sites.size).toBeGreaterThan(300);
    for (const table of TABLES)
      for (const one of table.cases) for (const site of (await outcomeOf(table, one)).sites) sites.delete(site);
    expect([...sites], 'add a case for each to a table in ./refusals').toEqual([]);
  });
});
