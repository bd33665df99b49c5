import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { PROJECT } from '../machine/build.ts';
import { hasVote, neverAtBoth, runningQnetds, untilVoted } from './arbiter-life.ts';
import { quorumLossesDuring } from './last-node.ts';
import { mailsTo, openMailbox } from './mailbox.ts';
import { describeManual } from './manual/describe-manual.ts';
import type { Reader } from './manual/reader.ts';
import { COPY, LONG, NAME, pastingOn, stateOfUmpire, TwoServers } from './two-servers.ts';
import { refusedBy } from './wrong-host.ts';

const README = readFileSync(join(PROJECT, 'README.md'), 'utf8');
const inReadme = (beginning: string): string =>
  new RegExp(`^\\$ (${beginning}.*?)( +#.*)?$`, 'm').exec(README)?.[1] ?? 'false';

const TAKE_OVER = 'sudo umpire take-over --old-host-is-off';
const MAIL_PASSWORD = 'only-the-first-server-knows-this';
const [PROVIDER, ACME, DENTAL] = ['noc@msp.example', 'it@acme.example', 'it@dental.example'];
const BACKUP = { timeout: 480_000, interval: 5_000 };
const THOROUGH = { tags: ['thorough'], timeout: 900_000 };
const KEEP_OTHER_ADDRESSES = 'echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries';

const journalOf = async (host: LabHost): Promise<string> => (await host.run('journalctl -b -o cat')).stdout;

describeManual('second-server', 'arbiter', (manual) => {
  const servers = new TwoServers(manual);
  let onSecond: Reader;
  let key = '';
  const nodesOf = (...clusters: string[]) => clusters.flatMap((name) => manual.lab.cluster(name).nodes);
  /** Longer than the ten seconds from which an outage is reported. */
  const stopForAWhile = async (cluster: string): Promise<void> => {
    const stop = 'systemctl stop corosync; sleep 20; systemctl start corosync corosync-qdevice';
    await Promise.all(nodesOf(cluster).map((node) => node.run(stop, { timeoutMs: LONG.timeout })));
    await untilVoted(nodesOf(cluster));
  };

  it('is set up as in the README', async () => {
    const { reader } = manual;
    await servers.startDns();
    await manual.copyDebianPackage();
    await reader.types(inReadme('sudo apt install'));
    await reader.types(inReadme('sudo umpire install'));
    await reader.types(inReadme('umpire onboard'));
  });

  it('has a restricted site behind a router, a redirect, a firewall and a secret setting', async () => {
    const { lab, reader } = manual;
    await reader.types('umpire invite --customer Dental', { meanwhile: pastingOn(nodesOf('dental')) });
    const outside = await lab.site('dental').outsideAddress();
    await reader.types(`umpire redirect ${NAME} --customer Dental --from ${outside} --port 80`);
    await reader.types('umpire reconcile dental-pve');
    await reader.types(`umpire firewall ${NAME} --customer ACME`);
    await reader.types("ssh-keygen -q -t ed25519 -N '' -C anna -f .ssh/anna");
    await reader.types('umpire restrict dental-pve');
    await reader.types('umpire window --all --close');
    await servers.first.run(`umask 077; echo ${MAIL_PASSWORD} >/etc/umpire-mail && chown umpire /etc/umpire-mail`);
    const mail = 'UMPIRE_SMTP_URL=smtp://anna@127.0.0.1:2525 UMPIRE_MAIL_FROM=umpire@msp.example';
    await reader.types(`sudo umpire set ${mail} UMPIRE_SMTP_PASSWORD_FILE=/etc/umpire-mail`);
    key = await servers.first.readFile('/etc/umpire-kek');
    expect(await reader.sees('umpire status')).toContain('No standby has a copy of Umpire');
  });

  it('refuses a server without the package, and one whose Umpire has data', async () => {
    const { reader } = manual;
    const add = inReadme('umpire add standby');
    onSecond = await manual.readerOn(servers.second);
    expect(await reader.types(add, { exitCode: 1 })).toContain('standby_not_installed');
    await manual.copyDebianPackage(servers.second);
    await onSecond.types(reader.takes('second-server', 'sudo apt install'));
    await onSecond.types('umpire add customer Other');
    expect(await reader.types(add, { exitCode: 1 })).toMatch(/has data \(customers: 1,[^]*\[standby_has_data\]/);
    expect(await stateOfUmpire(servers.second)).toBe('active');
    expect(await servers.second.readFile('/root/.ssh/authorized_keys')).not.toContain('umpire-');
    expect(await reader.types('umpire arbiters')).not.toContain('second');
    await onSecond.types('umpire erase Other --yes');
  });

  it('gets a standby that has no secret of the settings, and no key file', async () => {
    const { reader } = manual;
    await servers.pointNameAt(servers.first, 3600);
    const added = await reader.follows('second-server', 'umpire add standby');
    expect(added).toMatch(/cached for 60 minutes[^]*second.msp.example is ready[^]*does not have the key file/);
    expect(added).not.toMatch(/cannot ask|does not reach/);
    await servers.pointNameAt(servers.first);
    expect(await reader.follows('second-server', 'umpire status')).toMatch(/is ready. Its copy of Umpire is .* old/);
    expect(await stateOfUmpire(servers.second)).toBe('inactive');
    expect(await onSecond.sees('umpire status')).toContain('This server is a standby');
    expect(await runningQnetds(servers.second)).toBe(0);
    const token = /UMPIRE_ADMIN_TOKEN=(.*)/.exec(await servers.first.readFile('/etc/umpire.env'))?.[1] ?? '';
    const input = [key.trim(), token, MAIL_PASSWORD, btoa(MAIL_PASSWORD).slice(0, 30)].join('\n');
    const found = await servers.second.run('grep -rlFf - /etc /var/lib/umpire* /var/backups', {
      input,
      allowFailure: true,
    });
    expect(found).toMatchObject({ exitCode: 1, stdout: '' });
  });

  it('does not take over while the first server answers, or without the confirmation (invariant 32)', async () => {
    expect(await onSecond.types('sudo umpire take-over', { exitCode: 2 })).toContain('--old-host-is-off');
    expect(await onSecond.types(TAKE_OVER, { exitCode: 1 })).toContain('The first server still answers');
    expect(await runningQnetds(servers.second)).toBe(0);
  });

  it('sends a revocation and announced maintenance to the standby within minutes', THOROUGH, async () => {
    const { reader } = manual;
    const api = async (request: string) => JSON.parse(await reader.types(`umpire api ${request} | cat`));
    for (const server of [servers.first, servers.second]) await openMailbox(server);
    await api(`POST mail-recipients address=${PROVIDER}`);
    for (const { id, name } of (await api('GET customers')).items)
      await api(`POST mail-recipients address=${name === 'ACME' ? ACME : DENTAL} customerId=${id}`);
    const { id } = await api(`POST tokens name=former-colleague 'scopes:=["read"]'`);
    // No backup that an earlier change has asked for may carry what follows.
    await reader.types('sleep 11; sudo umpire backup');
    await reader.types(`umpire api DELETE tokens/${id}`);
    const [from, to] = [7, 8].map((days) => new Date(Date.now() + days * 86_400_000).toISOString());
    const [cluster] = (await api('GET clusters')).items;
    await api(`POST maintenance-windows clusterId=${cluster.id} from=${from} to=${to} 'reason=new disks'`);
    const counts = `SELECT (SELECT COUNT(*) FROM maintenance_windows) AS windows, COUNT(*) AS revoked FROM audit_events WHERE kind = 'token.revoked'`;
    const query = `console.log(JSON.stringify(new (require('node:sqlite').DatabaseSync)(process.argv[1], { readOnly: true }).prepare(process.argv[2]).get()))`;
    const inNewest = `cp ${COPY}/backups/$(cat ${COPY}/newest) /root/newest && /opt/umpire/current/node -e "$0" /root/newest "$1"`;
    await expect
      .poll(async () => (await servers.second.run(['sh', '-c', inNewest, query, counts])).stdout, BACKUP)
      .toContain('{"windows":1,"revoked":1}');
  });

  it('reports two outages that no backup has', THOROUGH, async () => {
    await Promise.all(['pve', 'dental'].map(stopForAWhile));
    for (const address of [ACME, DENTAL])
      await expect.poll(async () => (await mailsTo(servers.first, address)).join(), LONG).toMatch(/quorum/i);
    await expect.poll(() => manual.reader.sees('umpire status'), LONG).toContain('All 2 clusters are ok');
  });

  it('starts nothing by itself when the first server has no power (invariant 46)', async () => {
    await servers.first.powerOff();
    for (const node of nodesOf('pve', 'dental')) await expect.poll(() => hasVote(node), LONG).toBe(false);
    expect(await runningQnetds(servers.second)).toBe(0);
    expect(await stateOfUmpire(servers.second)).toBe('inactive');
  });

  it('brings the votes back without the first server, its database or the key file (invariant 46)', async () => {
    await servers.second.run(`mv ${COPY}/backups /root/backups`);
    const said = await onSecond.types(manual.reader.takes('lost-server', 'sudo umpire take-over'), {
      exitCode: 1,
      meanwhile: async (running) => {
        await running.says(/2 of 2 qnetds are running[^]*does not point here yet[^]*0 of 4 nodes/);
        // Nodes still dial it, and its boot guard sees nothing wrong with the name.
        await neverAtBoth(servers.first, servers.second, () => servers.bootFirst());
        await servers.expectFirstStopped();
        await servers.pointNameAt(servers.second);
        await running.answer(/Enter stops:/, '');
      },
    });
    expect(said).toMatch(/4 of 4 nodes connected[^]*--key-file FILE/);
    await untilVoted(nodesOf('pve', 'dental'));
    expect((await servers.second.run('nft list tables')).stdout).toMatch(/umpire_qnetd_5410/);
    expect(await manual.voteSourceOf('dental')).toBe(`${NAME}:80`);
    expect(await stateOfUmpire(servers.second)).toBe('inactive');
    await servers.second.run(`mv /root/backups ${COPY}/backups`);
  });

  it('restores the records and the settings with the key file, and costs no vote meanwhile', async () => {
    const pids = async () => (await servers.second.run('pgrep -x corosync-qnetd')).stdout;
    const before = await pids();
    await onSecond.saves('other-key', await servers.second.readFile('/etc/umpire-kek'));
    const said = await onSecond.types(TAKE_OVER, {
      meanwhile: async (running) => {
        await running.answer(/Enter stops:/, 'other-key');
        await running.answer(/not the key file of the first server[^]*Enter stops:/, '~/other-key');
        await running.answer(/(not the key file of the first server[^]*){2}Enter stops:/, key.trim());
      },
    });
    expect(said).toMatch(/clusters: 2[^]*This server has taken over/);
    expect(said).toMatch(/(Nothing differs|Umpire has recorded it:)[^]*Recommended answer: yes\.\s+Allow jobs again\?/);
    expect(said).not.toMatch(
      /did not answer|could not be compared|umpire rebuild|umpire promote|fencing|Certificates were|[\da-f]{32}/,
    );
    expect(said).not.toContain(key.trim());
    expect(await pids()).toBe(before);
    expect(await servers.second.readFile('/etc/umpire-mail')).toBe(`${MAIL_PASSWORD}\n`);
    const status = manual.reader.takes('lost-server', 'umpire status');
    await expect.poll(() => onSecond.sees(status), LONG).toMatch(/All 2 clusters are ok[^]*No standby has a copy/);
    for (const node of nodesOf('pve')) await expect.poll(() => refusedBy(node), LONG).toBe(1);
    expect(await onSecond.types('umpire arbiters')).not.toContain('second.msp.example');
    const { items } = JSON.parse(await onSecond.types('umpire api GET incidents | cat'));
    expect(JSON.stringify(items)).not.toMatch(/arbiter_replaced|host_key/);
    expect(await onSecond.types(TAKE_OVER)).toContain('This server has taken over');
  });

  it('sends the provider one digest of the old outages, and customers only what is new', THOROUGH, async () => {
    const aboutOutages = async (address: string) =>
      (await mailsTo(servers.second, address)).filter((mail) => mail.includes('quorum'));
    await expect.poll(() => aboutOutages(PROVIDER), LONG).not.toEqual([]);
    expect([await aboutOutages(ACME), await aboutOutages(DENTAL)]).toEqual([[], []]);
    const [digest, ...others] = await aboutOutages(PROVIDER);
    expect(others).toEqual([]);
    for (const name of ['ACME/acme-pve', 'Dental/dental-pve']) expect(digest).toMatch(RegExp(`${name}.*had no quorum`));
    expect(await onSecond.types('umpire maintenance list')).toContain('new disks');

    await stopForAWhile('dental');
    await expect.poll(() => aboutOutages(DENTAL), LONG).not.toEqual([]);
    await expect.poll(() => onSecond.sees('umpire status'), LONG).toContain('All 2 clusters are ok');
  });

  it('lets a cluster survive the death of a node', async () => {
    const { lab } = manual;
    const quorum = async () =>
      (await lab.host('dental-1').run('corosync-quorumtool -s', { allowFailure: true })).stdout;
    // A sampler would be blind for up to six seconds: corosync does not answer until qnetd has given up the dead node.
    const losses = await quorumLossesDuring(lab.host('dental-1'), async () => {
      await lab.host('dental-2').powerOff();
      await expect.poll(quorum, LONG).toMatch(/Nodes: +1\n[^]*Quorate: +Yes/);
    });
    expect(losses, UNSAFE).toBe(0);
    await lab.host('dental-2').powerOn();
    await untilVoted(nodesOf('dental'));
  });

  it('renews certificates, also of the restricted site', async () => {
    const serials = () =>
      Promise.all(
        nodesOf('pve', 'dental').map(async (node) => {
          const list = `certutil -L -d /etc/corosync/qdevice/net/nssdb -n 'Cluster Cert' -a`;
          return (await node.run(list)).stdout;
        }),
      );
    const before = await serials();
    await onSecond.types('umpire wait dental-pve --for ok');
    for (const cluster of ['acme-pve', 'dental-pve']) await onSecond.types(`umpire rotate ${cluster}`);
    expect((await serials()).filter((certificate) => before.includes(certificate))).toEqual([]);
    await untilVoted(nodesOf('pve', 'dental'));
  });

  it('makes the first server the new standby, with one command', async () => {
    expect(await manual.reader.sees('umpire status')).toContain('The standby has taken over from this server');
    await neverAtBoth(servers.first, servers.second, async () => {
      const added = await onSecond.types('umpire add standby root@first.msp.example');
      expect(added).toMatch(/first.msp.example is ready[^]*has the key file/);
    });
    await servers.first.powerOff();
    await servers.bootFirst();
    await servers.expectFirstStopped();
  });

  it('goes back to the first server in the same way', THOROUGH, async () => {
    await servers.second.powerOff();
    await servers.pointNameAt(servers.first);
    expect(await manual.reader.types(TAKE_OVER)).toMatch(/4 of 4 nodes connected[^]*This server has taken over/);
    await untilVoted(nodesOf('pve', 'dental'));
    await servers.second.powerOn();
    await servers.second.run('systemctl is-system-running --wait', { allowFailure: true, timeoutMs: LONG.timeout });
    expect(await runningQnetds(servers.second)).toBe(0);
    expect(await manual.reader.types('umpire add standby root@second.msp.example')).toContain('is ready');
    await expect.poll(() => manual.reader.sees('umpire status'), LONG).toContain('All 2 clusters are ok');
    await untilVoted(nodesOf('pve', 'dental'));
  });

  it('keeps nothing of a qnetd on the standby when its customer is removed', THOROUGH, async () => {
    const left = async () =>
      (await servers.second.run("find /etc /var/lib -name '*5410*'; nft list tables | grep 5410; true")).stdout;
    expect(await left()).toMatch(/5410.nft[^]*umpire-qnetd\/5410/);
    await manual.reader.types('umpire remove --customer ACME --erase');
    const [backup = ''] = (await manual.reader.types('sudo umpire backup')).split('\n');
    await expect.poll(left, LONG).toBe('');
    await expect
      .poll(() => servers.second.readFile(`${COPY}/newest`), LONG)
      .toSatisfy((name: string) => name >= basename(backup));
    await servers.second.run('[ -e /var/lib/umpire-qnetd/5411/nssdb/key4.db ]');
  });

  /** As the router of the site would after an announcement. */
  const forgetNeighbours = () => command(manual.lab.network.inside('dental-gw', ['ip', 'neigh', 'flush', 'all']));

  it('stays stopped on the first server while the standby has its address (invariants 32, 46)', THOROUGH, async () => {
    const { first, second } = servers;
    await first.powerOff();
    await second.run(`ip addr add ${first.address}/16 dev eth0`);
    await forgetNeighbours();
    await second.writeFile('/root/kek', key, 0o600);
    expect(await onSecond.types(`${TAKE_OVER} --key-file /root/kek`)).toContain('This server has taken over');
    await untilVoted(nodesOf('dental'));
    expect(await runningQnetds(second)).toBe(1);
    expect(await onSecond.types('umpire api GET customers | cat')).not.toContain('ACME');
    await first.powerOn();
    await expect.poll(() => journalOf(first), LONG).toMatch(/another host has had|Started umpire.service/);
    expect(await stateOfUmpire(first), UNSAFE).not.toBe('active');
    expect(await runningQnetds(first), UNSAFE).toBe(0);
    expect(await manual.reader.sees('umpire status')).toContain('Another host has had the address of this server');
  });

  it('lets no job start a qnetd there, even if a person has started Umpire (invariant 32)', THOROUGH, async () => {
    const { first } = servers;
    await first.run(`systemctl stop 'umpire-qnetd@*' umpire
      touch /run/umpire/unrivalled && systemctl start umpire && rm /run/umpire/unrivalled`);
    const said = await manual.reader.sees(`umpire prepare ${NAME} --customer Dental`);
    expect(await runningQnetds(first), UNSAFE).toBe(0);
    expect(said).toContain('[duplicate_address]');
    await first.run('[ ! -e /run/umpire/unrivalled ]');
  });

  it('stays stopped there without the question to the standby too', THOROUGH, async () => {
    const { first } = servers;
    await first.run('mv /etc/umpire-guard/standby /root/standby && systemctl restart umpire');
    await first.run('mv /root/standby /etc/umpire-guard/standby');
    await servers.expectFirstStopped();
  });

  it('makes that server the standby once the two have swapped their addresses', THOROUGH, async () => {
    const { first, second } = servers;
    await first.powerOff();
    await second.run(`${KEEP_OTHER_ADDRESSES}; ip addr del ${second.address}/16 dev eth0`);
    await first.powerOn();
    await expect.poll(() => journalOf(first), LONG).toContain('another host has had');
    await first.run(`${KEEP_OTHER_ADDRESSES}; ip addr add ${second.address}/16 dev eth0
      ip addr del ${first.address}/16 dev eth0`);
    await forgetNeighbours();
    await expect.poll(() => manual.reader.sees('umpire status'), LONG).toContain('The standby has taken over');
    await expect.poll(() => stateOfUmpire(first), LONG).toBe('inactive');
    const add = `umpire add standby root@${second.address}`;
    // Its Umpire has run since the take-over, which the new one notices sooner or later.
    expect(await onSecond.sees(add)).toMatch(/is ready|continues after: umpire unfreeze/);
    await expect.poll(() => onSecond.sees('umpire status'), LONG).toContain('Change freeze');
    await onSecond.types('umpire unfreeze');
    expect(await onSecond.types(add)).toContain('is ready');
    await servers.expectFirstStopped();
    await untilVoted(nodesOf('dental'));
  });
});
