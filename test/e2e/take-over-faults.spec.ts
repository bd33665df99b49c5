import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, onTestFailed } from 'vitest';
import { UNSAFE } from '../lab/unsafe.ts';
import { inSlice } from '../runner/slice.ts';
import { hasVote, neverAtBoth, runningQnetds, untilVoted } from './arbiter-life.ts';
import { describeManual } from './manual/describe-manual.ts';
import type { Reader } from './manual/reader.ts';
import { COPY, LONG, NAME, REPLACED, stateOfUmpire, TwoServers } from './two-servers.ts';

const TAKE_OVER = 'umpire take-over --old-host-is-off';
const ANSWERS = '/var/lib/umpire-standby/answers';
const RELEASE = '/opt/umpire/current';

/** For each step of a take-over, what is true on the standby once it has begun. */
const STEPS = {
  'looks for the first server': '! flock -n /var/lib/umpire-standby/lock true',
  'has decided': `grep -qx took-over ${ANSWERS}/*`,
  'has enabled a qnetd': '[ -L /etc/systemd/system/multi-user.target.wants/umpire-qnetd@5410.service ]',
  'has started a qnetd': '[ -e /run/umpire-qnetd/5410/qnetd.sock ]',
  'has installed the key file': 'cmp -s /root/kek /etc/umpire-kek',
  'checks the backup': 'ls -d /var/lib/umpire/.umpire-draft-*',
  'has restored it': `[ ! -e ${COPY} ]`,
  'has started Umpire': 'systemctl -q is-active umpire',
};

/** Each kill goes on from the one before, so every slice ends with the last, after which a run needs no key file. */
const KILLS = [...inSlice(Object.entries(STEPS).slice(0, -1)), ...Object.entries(STEPS).slice(-1)];
const AFTER_THE_QNETDS = Object.keys(STEPS).slice(Object.keys(STEPS).indexOf('has installed the key file'));

describeManual('take-over-faults', 'arbiter', (manual) => {
  const servers = new TwoServers(manual);
  let onSecond: Reader;
  const nodes = () => manual.lab.cluster('pve').nodes;
  const status = () => manual.reader.sees('umpire status');
  const addStandby = (flags = '', exitCode = 0) =>
    manual.reader.types(`umpire add standby root@second.msp.example ${flags}`, { exitCode });

  /** The next boot of the first server is its first after the take-over again. */
  const forgetAndSwitchOff = async (): Promise<void> => {
    await servers.first.run(`rm -f ${REPLACED}`);
    await servers.first.powerOff();
  };

  const undoTakeOver = async (): Promise<void> => {
    await servers.second.run(`rm -f /etc/systemd/system/multi-user.target.wants/umpire-qnetd@* ${ANSWERS}/../took-over
      systemctl stop 'umpire-qnetd@*'; sed -i s/took-over/standby/ ${ANSWERS}/*`);
    await servers.pointNameAt(servers.first);
  };

  /** Never mind where the nodes are sent: the two must not even run a qnetd at the same time. */
  const expectOneArbiter = async (): Promise<void> => {
    const running = [await runningQnetds(servers.first), await runningQnetds(servers.second)];
    expect(running, UNSAFE).toContain(0);
    if (running[1] !== 0) await servers.expectFirstStopped();
  };

  it('has a standby', async () => {
    const { reader } = manual;
    await servers.startDns();
    onSecond = await manual.readerOn(servers.second);
    for (const [server, typist] of [
      [servers.first, reader],
      [servers.second, onSecond],
    ] as const) {
      await manual.copyDebianPackage(server);
      await typist.types('sudo apt install ./umpire_*.deb');
    }
    await reader.types(`sudo umpire install --arbiter ${NAME}`);
    await reader.types('umpire onboard --customer ACME root@pve-1.acme.example');
    await reader.types(`umpire add arbiter root@second.msp.example --standby-for ${NAME}`);
    expect(await addStandby('--copy-key')).toMatch(/is ready[^]*has the key file/);
    expect(await servers.second.readFile(`${COPY}/key`)).toBe(await servers.first.readFile('/etc/umpire-kek'));
    expect(await addStandby()).toContain('does not have the key file');
    await servers.second.run(`[ ! -e ${COPY}/key ]`);

    // The operator's own copies, for the take-overs.
    const key = await servers.first.readFile('/etc/umpire-kek');
    await servers.second.writeFile('/root/kek', key, 0o600);
    await servers.second.writeFile('/root/from-notepad', `\uFEFF\r\n ${key.trim()} \r\n\r\n`, 0o600);
  });

  it('sends a backup that was made by hand, and a changed setting', async () => {
    const settings = await servers.second.readFile(`${COPY}/settings`);
    await manual.reader.types('sudo umpire set UMPIRE_REPORTS_ISSUER=Example');
    const [path = ''] = (await manual.reader.types('sudo umpire backup')).split('\n');
    const digest = async (host: typeof servers.first, directory: string) =>
      (await host.run(`sha256sum <${directory}/${path.split('/').at(-1)}`, { allowFailure: true })).stdout;
    await expect
      .poll(() => digest(servers.second, `${COPY}/backups`), LONG)
      .toBe(await digest(servers.first, '/var/backups/umpire'));
    expect(await servers.second.readFile(`${COPY}/settings`)).not.toBe(settings);
  });

  it('stays stopped when it is installed again or boots', async () => {
    expect(await onSecond.types('sudo umpire install')).toContain('Umpire stays stopped');
    await servers.second.powerOff();
    await servers.second.powerOn();
    await servers.second.run('systemctl is-system-running --wait', { allowFailure: true });
    expect(await stateOfUmpire(servers.second)).toBe('inactive');
    expect(await runningQnetds(servers.second)).toBe(0);
  });

  it('notices a standby whose Umpire is too old for the backup', async () => {
    const atOnce = 'enabled:=true severity=warning afterSeconds:=0 resolveAfterSeconds:=0';
    await manual.reader.types(`umpire api PUT alert-rules/standby_not_ready ${atOnce}`);
    const newest = `${COPY}/backups/$(cat ${COPY}/newest)`;
    const addMigration = `new (require('node:sqlite').DatabaseSync)(process.argv[1]).exec("INSERT INTO migrations (timestamp, name) VALUES (1, 'Later')")`;
    await servers.second.run(['sh', '-c', `${RELEASE}/node -e "$0" ${newest}`, addMigration]);
    // As after a change of its version.
    await servers.second.run(`ln -sfn "$(readlink ${RELEASE})/" ${RELEASE}`);
    await expect
      .poll(status, LONG)
      .toMatch(/is not ready[^]*is\s+too\s+old\s+for\s+the\s+backup[^]*\[standby_too_old\]/);
    await expect.poll(status, LONG).toContain('has a standby that could not take over');
    expect(await manual.reader.sees(`umpire conformance ${NAME}`)).toContain('standby_copy_ready');

    const version = `${RELEASE}/package.json`;
    await servers.second.run(
      `cp ${version} /root/version && sed -i 's/"version": "[^"]*"/"version": "1.0.9"/' ${version}`,
    );
    expect(await addStandby('', 1)).toContain('its Umpire (1.0.9) is older');
    await servers.second.run(`cp /root/version ${version}`);
    expect(await addStandby()).toContain('is ready');
    await expect.poll(status, LONG).not.toContain('could not take over');
  });

  it('lets the first server boot while the standby is off, unless nodes may be sent there (invariant 34)', async () => {
    await servers.second.powerOff();
    await servers.first.powerOff();
    await servers.bootFirst();
    await untilVoted(nodes());

    await servers.first.powerOff();
    await servers.pointNameAt(servers.second);
    await servers.first.powerOn();
    const journal = async () => (await servers.first.run('journalctl -b -o cat')).stdout;
    await expect.poll(journal, LONG).toContain('waiting, because the standby does not answer');
    expect(await runningQnetds(servers.first)).toBe(0);
    await servers.pointNameAt(servers.first);
    await servers.second.powerOn();
    await untilVoted(nodes());
  });

  it('stops a first server that was only disconnected, also in a change freeze', async () => {
    await expect.poll(() => stateOfUmpire(servers.first), LONG).toBe('active');
    await manual.reader.types('umpire freeze a test');
    await servers.first.cut();
    await servers.pointNameAt(servers.second);
    const { stderr } = await servers.second.run(TAKE_OVER, { allowFailure: true, timeoutMs: LONG.timeout });
    expect(stderr).toContain('1 of 1 qnetds are running.');
    onTestFailed(async () => {
      for (const host of [servers.first, servers.second]) console.error((await host.run('journalctl -b')).stdout);
    });
    const pids = (await servers.second.run('pgrep -x corosync-qnetd')).stdout;
    await servers.first.plug();
    await expect.poll(() => stateOfUmpire(servers.first), LONG).toBe('inactive');
    await servers.expectFirstStopped();
    expect((await servers.second.run('pgrep -x corosync-qnetd')).stdout).toBe(pids);
    await forgetAndSwitchOff();
    await undoTakeOver();
  });

  it.each(inSlice([-3000, -1500, -500, 0, 500, 1500, 3000, 4000, 5000]))(
    'has exactly one arbiter if the first server gets its power %i ms after the take-over has begun (invariant 32)',
    async (delayMs) => {
      await Promise.all([
        pause(Math.max(delayMs, 0)).then(() => servers.bootFirst()),
        pause(Math.max(-delayMs, 0)).then(() => servers.second.run(`sh ${COPY}/votes start`, { allowFailure: true })),
      ]);
      await expectOneArbiter();
      expect((await runningQnetds(servers.first)) + (await runningQnetds(servers.second))).toBeGreaterThan(0);
      await forgetAndSwitchOff();
      await undoTakeOver();
    },
  );

  it.each(KILLS)(
    'never has two arbiters if it is killed when it %s, and the first server returns (invariant 32)',
    async (step, hasBegun) => {
      // Until the qnetds run, DNS would hide a second arbiter from the nodes, and from the boot guard.
      if (AFTER_THE_QNETDS.includes(step)) await servers.pointNameAt(servers.second);
      const killed = `systemd-run -q --collect -u take-over ${TAKE_OVER} --key-file /root/from-notepad --yes
        until ${hasBegun}; do systemctl -q is-active take-over || exit 1; done
        systemctl kill -s KILL take-over`;
      await servers.second.run(killed, { timeoutMs: LONG.timeout });
      await neverAtBoth(servers.first, servers.second, () => servers.bootFirst());
      await expectOneArbiter();
      if (step === 'looks for the first server') await untilVoted(nodes());
      else await servers.expectFirstStopped();
      await forgetAndSwitchOff();
    },
  );

  it('is finished by one more run', async () => {
    await servers.bootFirst();
    expect(await onSecond.types(`sudo ${TAKE_OVER}`)).toContain('This server has taken over');
    await expect.poll(() => onSecond.sees('umpire status'), LONG).toContain('The cluster is ok');
    for (const node of nodes()) expect(await hasVote(node)).toBe(true);
    expect(await servers.second.readFile('/etc/umpire.env')).toContain('UMPIRE_REPORTS_ISSUER=Example');
    await servers.expectFirstStopped();
  });

  it('keeps the votes through a reboot of the new arbiter', async () => {
    await servers.second.powerOff();
    await servers.second.powerOn();
    await expect.poll(() => runningQnetds(servers.second), LONG).toBe(1);
    await untilVoted(nodes());
    await expect.poll(() => onSecond.sees('umpire status'), LONG).toContain('The cluster is ok');
  });
});
