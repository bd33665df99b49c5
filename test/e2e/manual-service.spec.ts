import { afterAll, expect, it } from 'vitest';
import { selfSigned } from '../unit/platform/webhook/web-server.ts';
import { buildLaterPackage } from './apt/later-package.ts';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';
import { allowsPrivateReceiver, refusesWrongSettings, sendsHeartbeat, setsUpMail } from './manual/first-day.ts';
import { exampleOn } from './manual/pages.ts';
import { READER } from './manual/reader.ts';
import { startReceivers, type Receivers } from './manual/receivers.ts';

const NAME = 'umpire.msp.example';

describeManual('manual-service', 'server', (manual) => {
  let receivers: Receivers | undefined;
  afterAll(() => receivers?.close());

  it('installs, and onboards a cluster', async () => {
    const { lab, reader, server } = manual;
    await manual.publishNames({ [NAME]: server.address });
    await manual.copyDebianPackage();
    expect(await reader.follows('install', 'sudo apt install')).toContain('is running at');
    await manual.addArbiter();
    await reader.types(`umpire onboard --customer ACME root@${lab.host('pve-1').address}`);
  });

  it('switches TLS on', async () => {
    const { lab, reader } = manual;
    const { cert, key } = selfSigned(NAME);
    await reader.saves('fullchain.pem', cert);
    await reader.saves('privkey.pem', key);
    expect(await reader.follows('install', 'sudo umpire tls')).toContain(`https://${NAME}:8443`);
    for (const host of [manual.server, ...lab.cluster('pve').nodes])
      await host.run('cat >>/etc/ssl/certs/ca-certificates.crt', { input: cert });
  });

  it('changes a setting', async () => {
    await manual.server.run('cat >>/etc/umpire.env', { input: exampleOn('people', 'ini') });
    await manual.server.writeFile('/etc/umpire/groups.json', '[{ "group": "noc", "scopes": ["operate"] }]');
    await manual.reader.follows('operate', 'sudo umpire set');
    await refusesWrongSettings(manual);
  });

  it('lets people in, and locks them out', async () => {
    const { reader } = manual;
    expect(await reader.follows('people', 'umpire open')).toContain(`https://${NAME}:8443/#link=`);
    const token = /ump_\S+/.exec(await reader.follows('people', 'umpire colleagues add'))?.[0];
    await reader.saves('bob.token', token ?? '');
    const asBob = 'UMPIRE_URL=http://127.0.0.1:8750 UMPIRE_TOKEN=$(cat bob.token) umpire whoami';
    expect(await reader.types(asBob)).toContain('bob');
    await reader.follows('people', 'umpire colleagues remove');
    await reader.types(asBob, { exitCode: 3 });
    expect(await reader.follows('people', 'umpire api POST refused-subjects')).toContain('has left');
  });

  it('adds receivers, and changes rules', async () => {
    const { reader } = manual;
    receivers = await startReceivers(manual);
    await allowsPrivateReceiver(manual, receivers);
    await reader.follows('alerts', 'umpire notify https');
    expect(await reader.follows('alerts', 'umpire notify list')).toContain('ntfy');
    await setsUpMail(manual, receivers);
    await reader.follows('alerts', 'umpire notify it');
    expect(receivers.ntfy.seen).toHaveLength(1);
    expect(receivers.mail.seen.map(({ to }) => to)).toEqual([['noc@msp.example'], ['it@acme.example']]);
    expect(await reader.follows('alerts', 'umpire notify monthly-test')).toContain('is on');
    expect(await reader.follows('alerts', 'umpire rule')).toContain('off');
    expect(await reader.follows('alerts', 'umpire api PUT')).toContain('"afterSeconds": 10');
    await sendsHeartbeat(manual, receivers);
  });

  it('checks a cluster, and how its hosts are set up', async () => {
    const { reader } = manual;
    await reader.types('umpire wait acme-pve');
    expect(await reader.follows('monitoring', 'umpire check acme-pve')).toContain('UMPIRE OK');
    expect(await reader.follows('monitoring', 'umpire check --customer')).toContain('UMPIRE OK');
    expect(await reader.follows('monitoring', 'umpire check --checkmk')).toMatch(/^0 "Umpire .+\/acme-pve" /m);
    await expect.poll(() => reader.sees('umpire conformance acme-pve'), PATIENTLY).toContain('meets');
    expect(await reader.follows('monitoring', 'umpire conformance acme-pve')).toContain('meets');
    expect(await reader.follows('monitoring', 'umpire conformance arbiter-1')).toContain('meets');
  });

  it('works on an incident that an agent has reported', async () => {
    const { lab, reader } = manual;
    const node = lab.host('pve-2');
    await reader.follows('monitoring', 'umpire agent install');
    await node.run('systemctl stop corosync-qdevice');
    await expect.poll(() => receivers?.ntfy.seen.length, PATIENTLY).toBeGreaterThan(1);
    const cause = 'The quorum device is not running on pve-2.';
    expect(await reader.follows('incidents', 'umpire status', { exitCode: 1 })).toContain(cause);
    expect(await reader.follows('incidents', 'umpire vote', { exitCode: 1 })).toContain(cause);
    await reader.follows('incidents', 'umpire take');
    await reader.follows('incidents', 'umpire ticket');
    await reader.follows('incidents', 'umpire mute');
    expect(await reader.follows('incidents', 'umpire history')).toContain(cause);
    expect(await reader.follows('incidents', 'umpire history')).toMatch(/Message to .*took the incident/s);
    expect(await reader.types('umpire status', { exitCode: 1 })).toMatch(/on my way/);
    await node.run('systemctl enable --now corosync-qdevice');
    await reader.types('umpire wait acme-pve');
    await reader.follows('incidents', 'umpire report');
    expect(await reader.types('head -c 4 exposure.pdf')).toBe('%PDF');
    expect(await reader.follows('incidents', 'umpire what-if')).toContain('keeps quorum on pve-1');
    await reader.follows('monitoring', 'umpire agent remove');
    expect((await node.run('systemctl is-active umpire-agent', { allowFailure: true })).stdout).toBe('inactive\n');
  });

  it('makes reports, and verifies the audit log', async () => {
    const { reader } = manual;
    await reader.follows('reports', 'umpire report');
    expect(await reader.types('pdftotext availability.pdf -')).toMatch(
      /Example IT[^]*Verfügbarkeit|Verfügbarkeit[^]*Example IT/,
    );
    expect(await reader.follows('reports', 'umpire report audit')).toMatch(/umpire-audit-.*-2026-Q4\.zip/);
    expect(await reader.follows('reports', 'umpire schedules')).toContain('summary');
    await reader.follows('reports', 'umpire notify');
    const link = /https:\S+\/status\S*/.exec(await reader.follows('reports', 'umpire status-page'))?.[0];
    expect(await reader.types(`curl -fsS '${link}'`)).toContain('acme-pve');
    expect(await reader.follows('reports', 'umpire audit --since')).toContain('anna');
    await reader.follows('reports', 'umpire audit verify');
  });

  it('uses the command from another machine, and in scripts', async () => {
    const { reader } = manual;
    const token = /ump_\S+/.exec(await reader.types('umpire colleagues add carol'))?.[0] ?? '';
    await reader.types('mkdir laptop && sudo ln -s /usr/lib/umpire/node /usr/local/bin/node');
    const directory = '/home/anna/laptop';
    await reader.follows('scripts', 'curl', { directory });
    const signedIn = await reader.follows('scripts', './umpire login', {
      directory,
      environment: { XDG_CONFIG_HOME: `${directory}/config`, NODE_EXTRA_CA_CERTS: '/home/anna/fullchain.pem' },
      meanwhile: (running) => running.answer(/Token:/, token),
    });
    expect(signedIn).toContain('carol');
    await reader.follows('scripts', 'umpire rotate acme-pve --plan');
    await reader.follows('scripts', 'umpire rotate acme-pve --yes');
    await reader.follows('scripts', 'umpire wait');
    expect(JSON.parse(await reader.follows('scripts', 'umpire clusters'))).toMatchObject({ items: [] });
    expect(await reader.follows('scripts', 'umpire api GET')).toContain('"kind": "rotate"');
  });

  it('backs up and restores', async () => {
    const { reader } = manual;
    await reader.follows('backups', 'sudo umpire backup');
    expect(await reader.follows('backups', "sudo sh -c 'umpire restore --drill")).toContain('can be restored');
    await reader.follows('backups', 'sudo cp');
    await reader.types('umpire add customer Later');
    await reader.follows('backups', 'sudo systemctl stop');
    await reader.follows('backups', "sudo sh -c 'umpire restore");
    await reader.follows('backups', 'sudo systemctl start');
    await reader.follows('backups', 'umpire unfreeze');
    expect(await reader.types('umpire customers -q')).toBe('ACME\n');
  });

  it('gets by without the key file', async () => {
    const { reader, server } = manual;
    await server.run('rm /etc/umpire-kek');
    await reader.follows('backups', 'sudo systemctl stop');
    await reader.follows('backups', 'sudo umpire lost-key reset');
    await reader.follows('backups', 'sudo systemctl start');
    await reader.follows('backups', 'umpire lost-key authorize');
    await reader.follows('backups', 'umpire lost-key rollover');
    await reader.types('umpire wait acme-pve');
  });

  it('upgrades and uninstalls, and the vote stays', async () => {
    const { lab, reader, server } = manual;
    await buildLaterPackage(server, '/run/umpire-lab/umpire.deb', `/home/${READER}/umpire_2.0.0_amd64.deb`, '99.0.0');
    expect(await reader.follows('install', 'sudo apt install')).toContain('Upgraded from');
    expect(await reader.follows('install', 'sudo umpire install --rollback')).toContain('is running again');
    await reader.follows('install', 'sudo apt install --allow-downgrades');
    await reader.follows('install', 'sudo apt remove');
    expect(await reader.follows('install', 'sudo apt purge')).toContain('key file for good?');
    // The reader has made this folder for the groups.
    expect(await reader.types('find /etc /opt /var/lib -maxdepth 1 -name "umpire*"')).toBe('/etc/umpire\n');
    expect(await reader.types('ls /etc/umpire')).toBe('groups.json\n');
    expect(await manual.voteSourceOf('pve')).toBe(`${lab.arbiter.address}:5410`);
  });
});
