import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { labObstacle } from '../lab/lab.ts';
import { hasVote } from './arbiter-life.ts';
import { copyDebianPackageTo, copyReleasedTreeTo, INSTALL } from './unpacked-package.ts';
import { CONFORMANT, NAMES, QUIET_MS, SOON, UpgradedServer } from './upgraded-server.ts';

const WITHOUT_FILES = { ...CONFORMANT, due: ['device_restarts', 'can_run_alone', 'support_files_current'] };

describe.skipIf(labObstacle() !== null)('A server on which version 1.0.0 has installed itself', () => {
  const server = new UpgradedServer('/usr/local/bin/umpire');
  const { run, umpire, messages, untilWatched, keepingEveryVote, conformance } = server;
  const release = () => run('readlink /opt/umpire/current');
  const metrics = (): Promise<string> => run('umpire api GET /metrics');
  const expectNothingToCountAsFailed = async (): Promise<void> => {
    const text = await metrics();
    expect(text).not.toMatch(/state="not-conformant"|result="failed"\} [1-9]/);
    expect(text).toMatch(/_checks_due\{.*dental-pve.*\} 6/);
    const report = await umpire('report conformance --month $(date -u +%Y-%m) --format json -o - 2>/dev/null');
    const { summary, tables } = JSON.parse(report);
    expect(summary, JSON.stringify(tables.deviations)).toMatchObject({ notConformant: 0, failed: 0, deviations: 0 });
    expect(summary.due).toBeGreaterThanOrEqual(6);
  };

  it('has two clusters, one of them behind a tunnel, and two receivers', async () => {
    const { address } = server.host;
    await copyReleasedTreeTo(server.host, '1.0.0');
    expect(await run(`${INSTALL} --arbiter ${address} --tunnel-address ${address}`)).toContain(
      'Umpire 1.0.0 is running',
    );
    await server.addClustersAndReceivers();
  });

  it('is taken over by apt without a lost vote, a restarted daemon or a message', async () => {
    const [file, before] = [await copyDebianPackageTo(server.host), await umpire('clusters -q')];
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
    await copyReleasedTreeTo(server.host, '1.1.0');
    // That installer refuses a server on which apt manages Umpire. The data stays.
    expect(await run(`apt-get remove --yes umpire && ${INSTALL}`)).toContain('Umpire 1.1.0 is running');
    await untilWatched();
    await umpire('unfreeze --yes');
    await umpire('reconcile acme-pve --yes');
    expect(await conformance()).toMatchObject([CONFORMANT, { ...CONFORMANT, due: [] }, { state: 'not-conformant' }]);
    expect(await metrics()).toMatch(/dental-pve.*state="not-conformant"/);

    await keepingEveryVote(async () => {
      expect(await run(`apt-get install --yes ${await copyDebianPackageTo(server.host)}`)).toContain(
        'Upgraded from 1.1.0',
      );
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
    const node = server.lab.host('pve-1');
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
    for (const node of server.nodes) expect(await hasVote(node), node.name).toBe(true);
    expect(await conformance()).toMatchObject([CONFORMANT, ...NAMES.map(() => ({ ...CONFORMANT, due: [] }))]);
  });

  it('moves the tunnels of 1.0.0 to another name and port', async () => {
    const calling = server.lab.cluster('dental').nodes;
    const address = 'votes.new.example:8443';
    for (const node of calling) await node.run(`echo '${server.host.address} votes.new.example' >>/etc/hosts`);
    expect(await umpire(`install --tunnel-address ${address}`)).toContain(`still use ${server.host.address}`);
    expect(await umpire('status || :')).toMatch(/dental-pve.*tunnels_use_old_address/);
    await expect.poll(() => umpire('tunnels move --yes || :'), SOON).toContain(`Every node connects to ${address}`);
    await run('systemctl restart umpire');
    await expect.poll(async () => (await umpire('tunnels')).match(/connected/g)?.length, SOON).toBe(2);
    expect(await run('ss -Hltn sport = :443')).toBe('');
  });

  it('still reaches both receivers when something breaks', async () => {
    const [mails, posts] = [server.mail.seen.length, server.webhook.seen.length];
    await server.lab.host('dental-2').run('systemctl stop corosync-qdevice');
    const patiently = { ...SOON, timeout: 400_000 };
    await expect.poll(() => JSON.stringify(server.mail.seen.slice(mails)), patiently).toContain('dental-pve');
    expect(server.webhook.seen[posts]?.body).toMatch(/"alert\.opened".*dental-pve/);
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
