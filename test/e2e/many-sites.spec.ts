import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { quoted } from '../../src/kernel/shell-word.ts';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { onEach } from './hand-edits.ts';
import { quorumLossesOf } from './last-node.ts';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';
import { exampleOn } from './manual/pages.ts';
import { READER } from './manual/reader.ts';

const FURTHER = ['Müller & Söhne, GmbH', "O'Neill", 'Shop 5', 'Shop 6', 'Shop 7', 'Shop 8', 'Shop 9'];
/** Those of the sites s1 to s10. In each, the cluster is "office" and has the same private addresses. */
const CUSTOMERS = ['Bakery', 'Dental', ...FURTHER, 'Garage'];

describeManual('many-sites', 'server', (manual) => {
  let table: string;
  const commands = new Map<string, string>();
  const words = new Map<string, string>();
  const nodesOf = (customer: string) => manual.lab.cluster(`s${CUSTOMERS.indexOf(customer) + 1}`).nodes;

  /** Ansible's `ssh` is replaced by a way into the host, because the sites let no connection in. */
  const runPlaybook = async (hosts: readonly (readonly [string, LabHost])[]): Promise<string> => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'umpire-ansible-'));
    const save = (name: string, text: string): string => {
      writeFileSync(join(folder.path, name), text, { mode: 0o700 });
      return join(folder.path, name);
    };
    const inventory: Record<string, object> = {};
    for (const [customer, host] of hosts) {
      const enter = (await host.enter(['sh', '-c'])).map(quoted).join(' ');
      const ssh = save(host.name, `#!/bin/sh\nfor last; do :; done\nexec ${enter} "$last"\n`);
      const whose = customer.includes("'") ? { command: commands.get(customer) } : { customer };
      inventory[host.name] = { ...whose, ansible_ssh_executable: ssh, ansible_python_interpreter: 'python3' };
    }
    save('commands.csv', table);
    const settings = ['LC_ALL=C.UTF-8', 'ANSIBLE_PIPELINING=1', `ANSIBLE_HOME=${folder.path}`];
    const files = [
      save('hosts.json', JSON.stringify({ all: { hosts: inventory } })),
      save('umpire.yaml', exampleOn('many-sites', 'yaml')),
    ];
    const playbook = ['env', ...settings, 'sh', '-c', 'ansible-playbook -vv -i "$0" "$1" </dev/null 2>&1 | cat'];
    return (await command([...playbook, ...files], { timeoutMs: 600_000 })).stdout;
  };

  it('makes one command for each customer', async () => {
    const { reader, server } = manual;
    await manual.publishNames({ 'umpire.msp.example': server.address });
    await manual.linkCommand();
    await reader.types('sudo umpire install --tunnel-address umpire.msp.example');
    await manual.addArbiter();
    await reader.saves(
      'customers.csv',
      exampleOn('many-sites', 'csv') + FURTHER.map((name) => `"${name}",\n`).join(''),
    );
    expect(await reader.follows('many-sites', 'umpire import')).toContain('Invited 9 customers.');
    expect(await reader.types('umpire import customers.csv')).toContain('Left out: 9 customers');
    expect(await reader.types('stat -c %a:%n commands*')).toMatch(/^600:commands\.csv\s*$/);
    table = await server.readFile(`/home/${READER}/commands.csv`);
    const rows = parse<Record<'customer' | 'reference' | 'command' | 'one word', string>>(table, { columns: true });
    expect(rows[0]).toMatchObject({ customer: 'Bakery', reference: 'psa:4711' });
    for (const row of rows) commands.set(row.customer, row.command);
    for (const row of rows) words.set(row.customer, row['one word']);
    expect(await reader.follows('many-sites', 'umpire invite')).toMatch(/^install .* now\s*$/m);
    const printed = await reader.types('umpire invite --customer Garage --reusable --one-word');
    words.set('Garage', /^[\w-]{500,}/m.exec(printed)?.[0] ?? '');
  });

  it('runs them with Ansible, twice', { tags: 'ansible' }, async () => {
    const hosts = CUSTOMERS.slice(0, 4).flatMap((customer) =>
      nodesOf(customer).map((node) => [customer, node] as const),
    );
    const first = await runPlaybook(hosts);
    expect(first.match(/ok=1 +changed=1 +unreachable=0 +failed=0/g), first).toHaveLength(8);
    expect(first).not.toMatch(/\w{32}\.\w{32}/);
    const second = await runPlaybook(hosts);
    expect(second.match(/ok=1 +changed=0 +unreachable=0 +failed=0/g), second).toHaveLength(8);
    expect(await runPlaybook([['Dental', nodesOf('Bakery')[0]!]])).toMatch(/Exit code 77\. .*another customer/);
  });

  it('runs them with a tool that only runs a script, and approves all that are complete at once', async () => {
    const { reader, lab } = manual;
    const script = reader.takes('many-sites', 'line=');
    const run = (customer: string, node: LabHost) =>
      node.run(`UMPIRE_COMMAND=$(cat); export UMPIRE_COMMAND; sh -c ${quoted(script)} </dev/null`, {
        input: `${words.get(customer)}\r`,
      });
    const [early, late] = nodesOf('Garage') as [LabHost, LabHost];
    const others = CUSTOMERS.slice(0, -1).flatMap((customer) => nodesOf(customer).map((node) => run(customer, node)));
    await Promise.all([...others, run('Garage', early)]);
    await expect.poll(() => reader.sees('umpire status'), PATIENTLY).toContain('10 clusters, 9 ready.');
    expect(await reader.follows('many-sites', 'umpire status')).toMatch(/^Garage +office +s10-1 .* waits for s10-2/m);

    await run('Garage', late);
    await nodesOf('Shop 5')[0]!.run('echo "# edited" >>/etc/corosync/corosync.conf');
    // The journals miss no loss, however busy the machine is.
    const nodes = CUSTOMERS.flatMap(nodesOf);
    const before = await onEach(nodes, quorumLossesOf);
    const printed = await reader.follows('many-sites', 'umpire onboard --waiting', { exitCode: 1 });
    expect(await onEach(nodes, quorumLossesOf), UNSAFE).toEqual(before);
    expect(printed.match(/\[y\/N/g)).toHaveLength(1);
    expect(printed).toContain('Onboarded: 9 of 10 waiting clusters.');
    expect(printed).toMatch(new RegExp(`^Dental +office +s2-1, s2-2 +${await lab.site('s2').outsideAddress()}`, 'm'));
    expect(await reader.sees('umpire status')).toMatch(/^Shop 5 +office .* blocked/m);

    await nodesOf('Shop 5')[0]!.run('sed -i "$ d" /etc/corosync/corosync.conf');
    expect(await reader.types('umpire onboard --waiting')).toContain('Onboarded: 1 of 1 waiting cluster.');
    const sources = await Promise.all(CUSTOMERS.map((_, at) => manual.voteSourceOf(`s${at + 1}`)));
    expect(new Set(sources).size).toBe(10);
    await expect.poll(() => reader.sees('umpire status'), PATIENTLY).toContain('All 10 clusters are ok.');
    expect(await reader.sees('umpire status')).not.toContain('Waiting');
  });

  it('fails on a node from which a tool has removed the key, and says how to add it again', async () => {
    const { reader } = manual;
    const [node] = nodesOf('Bakery') as [LabHost];
    const runAgain = () => node.run('sh', { input: `${commands.get('Bakery')}\n`, allowFailure: true });
    expect(await runAgain()).toMatchObject({ exitCode: 0 });
    await node.run('sed -i --follow-symlinks "/ umpire-/d" ~/.ssh/authorized_keys');
    expect(await runAgain()).toMatchObject({ exitCode: 78, stderr: expect.stringContaining('invite --cluster') });

    await node.run('systemctl restart umpire-tunnel');
    await expect.poll(() => reader.sees('umpire status'), PATIENTLY).toContain('umpire invite --cluster Bakery/office');
    const printed = await reader.types('umpire invite --cluster Bakery/office --no-wait');
    await node.run('sh', { input: `${/^install .*\S/m.exec(printed)?.[0]}\n` });
    expect(await runAgain()).toMatchObject({ exitCode: 0 });
    await expect.poll(() => reader.sees('umpire status'), PATIENTLY).toContain('All 10 clusters are ok.');
  });
});
