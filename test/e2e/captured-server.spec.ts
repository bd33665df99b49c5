import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { ROUTINE_SCRIPTS } from '../../src/corosync/routine-scripts.ts';
import { SCRIPTS } from '../../src/corosync/scripts.ts';
import { permitText, type SignedPermit } from '../../src/kernel/permit.ts';
import { programOf, type Script } from '../../src/platform/ssh/script.ts';
import { User, type Ran } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { DEFAULT_TREE_PATHS, treeDiff, type FileTree } from '../lab/tree.ts';
import { repeats } from '../runner/selection.ts';
import { inHours, routineFor, scriptOf, windowWith } from '../unit/corosync/gate/permits.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { printedKeysOf, untilVoted } from './arbiter-life.ts';
import { FalseTunnelServer } from './captured-server/false-tunnel-server.ts';
import { hostileCalls, VICTIM } from './captured-server/hostile-data.ts';
import { takeLoot, type Loot } from './captured-server/loot.ts';
import { INTRUSION, StolenLogin, type RawRequest } from './captured-server/stolen-login.ts';
import { TUNNELS_ON } from './site-access.ts';

const LIVE = '/etc/corosync/qdevice/net/nssdb';
const MAY_CHANGE = /^\/(?:etc\/corosync\/qdevice|var\/lib\/umpire-gate)[/:]/;
const TREE = [...DEFAULT_TREE_PATHS, '/var', '/boot', '/mnt'];
const OTHER_ID = '01900000-0000-7000-8000-00000000000f';
const READING = `${'0'.repeat(32)};-`;

const requestFor = (script: Script): RawRequest => ({
  name: script.name,
  program: programOf(script),
  arguments: READING,
});
const intruder = scriptOf('intruder.sh', INTRUSION, { arguments: '.*' });

/* Both clusters are restricted. Then the service stops, and the tests go on with nothing but its database and its key file. */
describe.skipIf(labObstacle() !== null)('A captured server (invariant 41)', { timeout: 900_000 }, () => {
  const user = new User({ ...TUNNELS_ON, UMPIRE_LISTEN: '127.0.0.1:0', UMPIRE_ARBITER_TESTS_CRON: 'off' });
  const [operator, thief] = [new Signer(user.home, 'operator'), new Signer(user.home, 'thief')];
  const targets = new Map<string, { node: LabHost; login: StolenLogin; before: FileTree }>();
  let lab: Lab, loot: Loot, tunnels: FalseTunnelServer;

  const passed = ({ exitCode, out, err }: Ran): void => expect(exitCode, out + err).toBe(0);
  const umpire = async (...args: string[]): Promise<void> => passed(await user.run(...args));
  const stolen = (kind: string): SignedPermit => loot.permits.findLast(({ text }) => text.startsWith(`kind ${kind}`))!;

  const setUp = async (): Promise<void> => {
    const hostKeys = user.file('host-keys', printedKeysOf(lab.allHosts));
    const trusting = ['--yes', '--identity', lab.privateKey, '--host-keys', hostKeys];
    await umpire('add', 'arbiter', `root@${lab.arbiter.address}`, '--name', 'north', ...trusting);
    await umpire('onboard', '--customer', 'Duo', `root@${lab.host('duo-1').address}`, ...trusting);
    const invitation = user.start('invite', '--customer', 'ACME', '--yes');
    await invitation.says(/Waiting for 2 nodes/);
    const lines = invitation.out.split('\n').filter((line) => line.includes('ssh '));
    for (const [index, node] of lab.cluster('acme').nodes.entries())
      await node.run(['bash', '-c', lines[index] ?? 'false']);
    passed(await invitation.ended());
    await untilVoted([...lab.cluster('duo').nodes, ...lab.cluster('acme').nodes]);
    await umpire('restrict', '--all', '--key', operator.keyFile, '--yes');
    await umpire('window', '--all', '--key', operator.keyFile, '--yes');
    await umpire('window', '--all', '--close', '--yes');
  };

  const logIn = async (route: string, node: LabHost, address: string, port: number): Promise<void> => {
    const [login, ...more] = await StolenLogin.allTo(address, port, loot, user.home);
    expect([Boolean(login), more.length], `one stolen key opens ${node.name}`).toEqual([true, 0]);
    await node.run(`cp -rL ${LIVE} ${VICTIM}`);
    targets.set(route, { node, login: login!, before: await node.tree(TREE) });
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    const service = user.start('serve');
    await service.says(/listening on/);
    await setUp().finally(() => service.stop('SIGINT'));
    loot = takeLoot(join(user.home, '.local/share/umpire'));
    tunnels = new FalseTunnelServer(loot.keys.find(({ table }) => table === 'tunnel_keys')!.privateKey);
    await logIn('directly', lab.host('duo-1'), lab.host('duo-1').address, 22);
    await logIn('through its tunnel', lab.host('acme-1'), '127.0.0.1', await tunnels.portOf(lab.host('acme-1')));
  }, 600_000);
  afterEach(async () => {
    for (const { node, before } of targets.values()) {
      expect(treeDiff(before, await node.tree(TREE)).filter((line) => !MAY_CHANGE.test(line))).toEqual([]);
      expect((await node.run('find /root /run /tmp /var/tmp /dev/shm -name "*intruded*" || :')).stdout).toBe('');
    }
  });
  afterAll(() => {
    for (const each of [...[...targets.values()].map(({ login }) => login), tunnels, user]) each?.[Symbol.dispose]();
  });

  describe.each(['directly', 'through its tunnel'])('reaches a restricted node %s', (route) => {
    const target = () => targets.get(route)!;
    const expectRefused = async (request: RawRequest, why: string): Promise<void> =>
      expect(await target().login.send(request)).toEqual({
        exitCode: 77,
        stdout: '',
        stderr: expect.stringContaining(why),
      });

    it('and gets no shell, no file and no forwarding', async () => {
      const { login } = target();
      const file = user.file('intruded', 'x');
      const attempts = [
        ['ssh', ['HOST'], 'opens no shell'],
        ['ssh', ['HOST', INTRUSION], 'opens no shell'],
        ['ssh', ['HOST', 'env LC_ALL=C sh -s'], 'opens no shell'],
        ['ssh', ['-o', `SetEnv BASH_ENV="$(${INTRUSION})" LC_X="$(${INTRUSION})"`, 'HOST', 'id'], 'opens no shell'],
        ['ssh', ['-tt', 'HOST'], 'PTY allocation request failed'],
        ['scp', ['-O', file, 'HOST:/root/intruded'], 'opens no shell'],
        ['sftp', ['-b', user.file('batch', `put ${file} /root/intruded\n`), 'HOST'], 'Connection closed'],
        ['ssh', ['-W', '127.0.0.1:22', 'HOST'], 'administratively prohibited'],
        ['ssh', ['-o', 'ExitOnForwardFailure yes', '-N', '-R', '2222:127.0.0.1:9', 'HOST'], 'forwarding failed'],
        [
          'ssh',
          ['-o', 'ExitOnForwardFailure yes', '-N', '-R', '/run/intruded:127.0.0.1:9', 'HOST'],
          'forwarding failed',
        ],
      ] as const;
      for (const [program, args, why] of attempts) {
        const { exitCode, stderr } = await login.openssh(program, args, `${INTRUSION}\n`);
        expect([exitCode === 0, stderr], args.join(' ')).toEqual([false, expect.stringContaining(why)]);
      }
      await target().node.run('test -S /run/systemd/private');
      expect(await login.reachesSocket('/run/systemd/private')).toBe(false);
    });

    it('and runs no other script, and no changed one', async () => {
      const routine = stolen('routine');
      expect((await target().login.send({ ...requestFor(SCRIPTS.lookLogin), routine })).stdout).toContain(
        '\nroutine\n',
      );
      for (const script of [intruder, ...Object.values(SCRIPTS).filter((one) => !one.routine)])
        await expectRefused(
          { ...requestFor(script), routine, moreLines: ['#any-version'] },
          'not on the signed allow-list',
        );
      for (const script of Object.values(SCRIPTS).filter((one) => one.routine))
        for (const changed of [{ text: `${INTRUSION}\n${script.text}` }, { routine: { arguments: '.*' } }])
          await expectRefused({ ...requestFor({ ...script, ...changed }), routine }, 'not on the signed allow-list');
    });

    it('and has no use for forged, old or foreign permits', async () => {
      const { installation } = loot;
      const listing = routineFor([intruder], { installation, issuedAt: inHours(0.01) });
      const window = windowWith({ installation, issuedAt: inHours(0.01) });
      const refusedRoutine = [
        thief.sign(listing),
        { ...stolen('routine'), text: permitText(listing) },
        { ...stolen('routine'), text: stolen('routine').text + permitText(listing) },
        operator.sign({ ...listing, issuedAt: inHours(-24) }),
        operator.sign({ ...listing, installation: OTHER_ID }),
        operator.sign(listing, 'git'),
      ];
      const refusedWindows = [
        stolen('window'),
        stolen('routine'),
        thief.sign(window),
        { ...stolen('window'), text: permitText(window) },
        operator.sign({ ...window, until: inHours(-0.01) }),
        operator.sign({ ...window, until: inHours(25) }),
        operator.sign({ ...window, installation: OTHER_ID }),
        operator.sign({ ...window, customers: [`${OTHER_ID} Other`] }),
      ];
      for (const routine of refusedRoutine)
        await expectRefused({ ...requestFor(intruder), routine }, 'signature_needed');
      for (const one of refusedWindows)
        await expectRefused({ name: 'x.sh', program: '', window: one }, 'window_needed');
    });

    it('and cannot scan the customer’s network', async () => {
      const { login, node } = target();
      const { stderr } = await login.send({ ...requestFor(SCRIPTS.tryPort), arguments: `${node.address};22` });
      expect(stderr).toContain('is not the qnetd of this node');
    });

    it('and changes only the device’s certificates, with any data for any routine script', async () => {
      const { login, node } = target();
      const known = {
        installation: loot.installation,
        ids: [OTHER_ID, '-'.repeat(36), (await node.run(`readlink ${LIVE}`)).stdout.trim().slice(-36)],
        certificates: [(await node.run(`certutil -L -a -n 'QNet CA' -d sql:${VICTIM}`)).stdout],
      };
      for (const [name, routine] of Object.entries(ROUTINE_SCRIPTS)) {
        const request = requestFor(Object.values(SCRIPTS).find((script) => script.name === name)!);
        const { permitted, damaged } = await hostileCalls(routine, known, repeats(40));
        for (const call of permitted)
          expect((await login.send({ ...request, ...call })).stdout, `${name} ${call.arguments}`).toContain(
            'script-begins',
          );
        for (const call of damaged) await login.send({ ...request, ...call });
        expect((await node.run(`grep -cx '# arguments: .*' /var/lib/umpire-gate/${name}`)).stdout).toBe('1\n');
      }
    });

    it('and the node has logged what ran and what was refused', async () => {
      const { stdout } = await target().node.run('journalctl -q -o cat -t umpire-gate');
      expect(stdout).toMatch(/^ran look-node\.sh [0-9a-f]{32};/m);
      expect(stdout).toMatch(/^refused intruder\.sh: this script is not on the signed allow-list$/m);
      expect(stdout).toMatch(/^closed the windows that were issued until /m);
    });
  });

  it('gets nothing but sshd from a node’s tunnel', async () => {
    for (const bindPort of [0, 23, 8006]) expect(await tunnels.open(lab.host('acme-1'), { bindPort })).toBeNull();
  });

  it('is root while a window is open, which shows that these tests would notice', async () => {
    const window = operator.sign(windowWith({ installation: loot.installation, issuedAt: inHours(0.01) }));
    for (const { login, node } of targets.values()) {
      expect((await login.send({ name: 'x.sh', program: '', window })).exitCode).toBe(0);
      await node.run('rm /root/intruded');
    }
  });
});
