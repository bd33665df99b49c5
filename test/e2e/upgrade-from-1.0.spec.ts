import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Conformance } from '../../client/umpire.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { startMailServer, type MailServer } from '../unit/platform/mail/mail-server.ts';
import { selfSigned, startWebServer, type WebServer } from '../unit/platform/webhook/web-server.ts';
import { hasVote, printedKeysOf } from './arbiter-life.ts';
import { copyDebianPackageTo, copyReleasedTreeTo, deleteLoginAccount, INSTALL } from './unpacked-package.ts';
import { STRICTNESS } from './world.ts';

const SLOW = { timeoutMs: 400_000 };
const SOON = { timeout: 180_000, interval: 3_000 };
const CLUSTERS = ['pve', 'dental'];
const CONFORMANT = { exitCode: 0, state: 'conformant', others: [] };
const WITHOUT_FILES = { ...CONFORMANT, due: ['device_restarts', 'can_run_alone', 'support_files_current'] };
const NAMES = ['acme-pve', 'dental-pve'];
/** Longer than a message about a line, a daemon or the arbiter waits. */
const QUIET_MS = 200_000;

describe.skipIf(labObstacle() !== null)('A server on which version 1.0.0 has installed itself', () => {
  let lab: Lab;
  let server: LabHost;
  let nodes: readonly LabHost[];
  let mail: MailServer;
  let webhook: WebServer;
  const run = async (line: string): Promise<string> => (await server.run(`{ ${line}\n} 2>&1`, SLOW)).stdout;
  /** By the path that the scripts of that time know. */
  const umpire = (args: string): Promise<string> => run(`/usr/local/bin/umpire ${args}`);
  const release = () => run('readlink /opt/umpire/current');
  const messages = () => [...mail.seen, ...webhook.seen];
  const untilWatched = async (): Promise<void> => {
    await expect.poll(async () => (await umpire('tunnels')).match(/connected/g)?.length, SOON).toBe(2);
    for (const name of NAMES) await umpire(`wait ${name} --for ok`);
  };
  const daemons = () =>
    Promise.all([
      run("systemctl show -p InvocationID 'umpire-qnetd@*'"),
      ...nodes.map(async (node) => (await node.run('systemctl show -p InvocationID corosync-qdevice')).stdout),
    ]);
  const keepingEveryVote = async (work: () => Promise<void>): Promise<void> => {
    const [before, sampler] = [await daemons(), lab.sampler(CLUSTERS)];
    await sampler.start();
    await work();
    const record = await sampler.stop();
    record.assertNeverInquorate(STRICTNESS);
    expect([record.withoutDeviceVote(), await daemons()]).toEqual([[], before]);
  };

  /** Checks now. The arbiter comes first, because a cluster's result includes the last check of its qnetd. */
  const conformance = async () => {
    const results = [];
    for (const name of [server.address, ...NAMES]) {
      const line = `/usr/local/bin/umpire conformance ${name} --now --json`;
      const { exitCode, stdout } = await server.run(line, { ...SLOW, allowFailure: true });
      const { state, checks } = JSON.parse(stdout) as Conformance;
      const codes = (isDue: boolean) =>
        checks.filter(({ result, due }) => result !== 'met' && due === isDue).map(({ code }) => code);
      results.push({ exitCode, state, due: [...new Set(codes(true))], others: [...new Set(codes(false))] });
    }
    return results;
  };
  const metrics = (): Promise<string> =>
    run(`python3 -c 'import urllib.request as r; print(r.urlopen("http://127.0.0.1:8750/metrics").read().decode())'`);
  const expectNothingToCountAsFailed = async (): Promise<void> => {
    const text = await metrics();
    expect(text).not.toMatch(/state="not-conformant"|result="failed"\} [1-9]/);
    expect(text).toMatch(/_checks_due\{.*dental-pve.*\} 6/);
    const report = await umpire('report conformance --month $(date -u +%Y-%m) --format json -o - 2>/dev/null');
    expect(JSON.parse(report).summary).toMatchObject({ notConformant: 0, failed: 0, deviations: 0 });
    expect(JSON.parse(report).summary.due).toBeGreaterThanOrEqual(6);
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    server = lab.arbiter;
    nodes = CLUSTERS.flatMap((name) => lab.cluster(name).nodes);
    const tls = selfSigned(CONTROLLER_ADDRESS);
    mail = await startMailServer({}, CONTROLLER_ADDRESS);
    webhook = await startWebServer(tls, { host: CONTROLLER_ADDRESS, port: 443 });
    await copyReleasedTreeTo(server, '1.0.0');
    await deleteLoginAccount(server);
    await server.writeFile('/etc/webhook.pem', tls.cert);
    await server.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
    await server.writeFile('/root/keys', printedKeysOf(lab.cluster('pve').nodes));
  });
  afterAll(() => Promise.all([mail.close(), webhook.close()]));

  it('has two clusters, one of them behind a tunnel, and two receivers', async () => {
    expect(await run(`${INSTALL} --arbiter ${server.address} --tunnel-address ${server.address}`)).toContain(
      'Umpire 1.0.0 is running',
    );
    const settings = [
      `UMPIRE_SMTP_URL=smtp://${CONTROLLER_ADDRESS}:${mail.port}`,
      'UMPIRE_MAIL_FROM=umpire@msp.example',
      `UMPIRE_WEBHOOK_ALLOW=${CONTROLLER_ADDRESS}/32`,
      'NODE_EXTRA_CA_CERTS=/etc/webhook.pem',
    ];
    await server.run('cat >>/etc/umpire.env; systemctl restart umpire', { ...SLOW, input: `${settings.join('\n')}\n` });
    await umpire(`onboard --customer ACME root@${lab.host('pve-1').address} --host-keys /root/keys --yes`);
    const lines = (await umpire('invite --customer Dental --no-wait')).match(/^.*User \w+.*$/gm) ?? [];
    for (const [index, node] of lab.cluster('dental').nodes.entries())
      await node.run(['bash', '-c', lines[index] ?? 'false']);
    await umpire('invite --customer Dental --yes');
    await untilWatched();
    await umpire('notify noc@msp.example');
    await umpire(`notify https://${CONTROLLER_ADDRESS}/hook --format umpire`);
    await expect.poll(messages, SOON).toHaveLength(2);
  });

  it('is taken over by apt without a lost vote, a restarted daemon or a message', async () => {
    const [file, before] = [await copyDebianPackageTo(server), await umpire('clusters -q')];
    await keepingEveryVote(async () => {
      expect(await run(`apt-get install --yes ${file}`)).toContain('Upgraded from 1.0.0');
      await untilWatched();
      await pause(QUIET_MS);
    });
    expect(messages().slice(2)).toEqual([]);
    expect(await umpire('clusters -q')).toBe(before);
    expect(await run('readlink /usr/local/bin/umpire; ls /var/backups/umpire/upgrades | wc -l')).toBe(
      '/usr/bin/umpire\n1\n',
    );
    await umpire('status');
  });

  it('counts nodes without support files as conformant, and shows those as due', async () => {
    expect(await conformance()).toMatchObject([CONFORMANT, WITHOUT_FILES, WITHOUT_FILES]);
    await expectNothingToCountAsFailed();
  });

  it('can go back to 1.0.0, and forward again', async () => {
    const older = await run('readlink /opt/umpire/previous');
    await keepingEveryVote(async () => {
      expect(await umpire('install --rollback')).toContain('Umpire 1.0.0 is running again');
      expect(await release()).toBe(older);
      await untilWatched();
      await umpire('unfreeze --yes');
      expect(await umpire('install')).toContain('Upgraded from 1.0.0');
      await untilWatched();
    });
  });

  it('does so too if it comes by way of 1.1.0, which has installed its own files on one cluster', async () => {
    await umpire('install --rollback');
    await copyReleasedTreeTo(server, '1.1.0');
    // That installer refuses a server on which apt manages Umpire. The data stays.
    expect(await run(`apt-get remove --yes umpire && ${INSTALL}`)).toContain('Umpire 1.1.0 is running');
    await untilWatched();
    await umpire('unfreeze --yes');
    await umpire('reconcile acme-pve --yes');
    expect(await conformance()).toMatchObject([CONFORMANT, { ...CONFORMANT, due: [] }, { state: 'not-conformant' }]);
    expect(await metrics()).toMatch(/dental-pve.*state="not-conformant"/);

    await keepingEveryVote(async () => {
      expect(await run(`apt-get install --yes ${await copyDebianPackageTo(server)}`)).toContain('Upgraded from 1.1.0');
      // From the stored results, before any new check.
      await expectNothingToCountAsFailed();
      await untilWatched();
    });
    const withEarlierFiles = { ...CONFORMANT, due: ['support_files_current'] };
    expect(await conformance()).toMatchObject([CONFORMANT, withEarlierFiles, WITHOUT_FILES]);
    await expectNothingToCountAsFailed();
  });

  it.each([
    ['edited', 'echo "# edited" >>/usr/local/sbin/umpire-alone'],
    ['removed', 'rm /usr/local/sbin/umpire-alone'],
  ])('fails the check if somebody has %s one of those files', async (_, change) => {
    const node = lab.host('pve-1');
    await node.run(`cp -p /usr/local/sbin/umpire-alone /root; ${change}`);
    const others = expect.arrayContaining(['support_files_current']);
    expect((await conformance())[1]).toMatchObject({ exitCode: 1, state: 'not-conformant', others });
    expect(await metrics()).toMatch(/acme-pve.*state="not-conformant"/);
    await node.run('cp -p /root/umpire-alone /usr/local/sbin');
    expect((await conformance())[1]).toMatchObject(CONFORMANT);
  });

  it('gets the new files from the command that status prints, and renews the certificates, also through the tunnels', async () => {
    const [command] = /(?<=umpire )campaign reconcile .*/.exec(await umpire('status || :')) ?? [];
    await keepingEveryVote(async () => {
      await umpire(`${command} --yes`);
    });
    for (const name of NAMES) await umpire(`rotate ${name} --yes`);
    for (const node of nodes) expect(await hasVote(node), node.name).toBe(true);
    expect(await conformance()).toMatchObject([CONFORMANT, ...NAMES.map(() => ({ ...CONFORMANT, due: [] }))]);
  });

  it('moves the tunnels of 1.0.0 to another name and port', async () => {
    const calling = lab.cluster('dental').nodes;
    const address = 'votes.new.example:8443';
    for (const node of calling) await node.run(`echo '${server.address} votes.new.example' >>/etc/hosts`);
    expect(await umpire(`install --tunnel-address ${address}`)).toContain(`still use ${server.address}`);
    expect(await umpire('status || :')).toMatch(/dental-pve.*tunnels_use_old_address/);
    await expect.poll(() => umpire('tunnels move --yes || :'), SOON).toContain(`Every node connects to ${address}`);
    await run('systemctl restart umpire');
    await expect.poll(async () => (await umpire('tunnels')).match(/connected/g)?.length, SOON).toBe(2);
    expect(await run('ss -Hltn sport = :443')).toBe('');
  });

  it('still reaches both receivers when something breaks', async () => {
    const [mails, posts] = [mail.seen.length, webhook.seen.length];
    await lab.host('dental-2').run('systemctl stop corosync-qdevice');
    const patiently = { ...SOON, timeout: 400_000 };
    await expect.poll(() => JSON.stringify(mail.seen.slice(mails)), patiently).toContain('dental-pve');
    expect(webhook.seen[posts]?.body).toMatch(/"alert\.opened".*dental-pve/);
  });

  it('leaves no command behind when the package is removed', async () => {
    await run('apt-get remove --yes umpire');
    expect(await run('find /usr/local/bin /usr/bin /opt -name umpire')).toBe('');
  });

  it('deletes the accounts that the earlier versions have created when it is purged', async () => {
    await run('echo umpire umpire/delete-data boolean true | debconf-set-selections; dpkg --purge umpire');
    expect(await run('grep ^umpire /etc/passwd /etc/group || :')).toBe('');
  });
});
