import { readFileSync } from 'node:fs';
import supertest from 'supertest';
import { beforeAll, describe, expect, it } from 'vitest';
import type { LabHost } from '../../lab/host.ts';
import { Lab, labObstacle } from '../../lab/lab.ts';
import { selfSigned } from '../../unit/platform/webhook/web-server.ts';
import { hasVote, printedKeysOf } from '../arbiter-life.ts';
import { INSTALL, unpackPackage } from '../unpacked-package.ts';
import { bootWithout } from './container.ts';
import { installSoftToken, LIST_OBJECTS, TOKEN_SETTINGS } from './soft-token.ts';

const NAME = 'votes.example';
const UNITS = '/etc/systemd/system';
const RULES = ['umpire-firewall@5410.service', 'umpire-redirect@5410.service'];
const LIMIT = 3;
const SLOW = { timeoutMs: 300_000 };

/** Gives the units the restrictions that they had in 1.0.0, which had no `hardening.sh`. */
const AS_RELEASED = `set -e
  cd ${UNITS}
  sed -i '/^CapabilityBoundingSet=/,/^$/d' umpire.service umpire-firewall@.service umpire-redirect@.service
  sed -i '/^User=/a NoNewPrivileges=yes\\nProtectSystem=strict\\nProtectHome=yes\\nPrivateTmp=yes' umpire.service
  rm /opt/umpire/current/scripts/hardening.sh
  systemctl daemon-reload`;

const ratingIn = (output: string): number => Number(/exposure level for \S+ ([\d.]+)/.exec(output)?.[1]);

const ratingOf = async (host: LabHost, unit: string): Promise<number> =>
  ratingIn((await host.run(`systemd-analyze security ${unit}`)).stdout);

/** Rates every service of ours that systemd has loaded, so that a new one cannot be forgotten. */
const expectHardened = async (host: LabHost, expected: readonly string[]): Promise<void> => {
  const { stdout } = await host.run("systemctl list-units --all --plain --no-legend 'umpire*.service'");
  const units = stdout.match(/^umpire(?!-lab)\S*/gm) ?? [];
  expect(units).toEqual(expect.arrayContaining([...expected]));
  for (const unit of units) expect(await ratingOf(host, unit), unit).toBeLessThan(LIMIT);
};

const dropIn = (host: LabHost, unit: string, name: string, line: string) =>
  host.run(`mkdir -p ${UNITS}/${unit}.d; cat >${UNITS}/${unit}.d/${name}.conf; systemctl daemon-reload`, {
    input: `[Service]\n${line}\n`,
  });

export const describeUnits = (release: 'Debian 12' | 'Debian 13'): void => {
  describe.skipIf(labObstacle() !== null)(`The units on Umpire's server, on ${release}`, { tags: ['softhsm'] }, () => {
    let lab: Lab;
    let server: LabHost;
    const run = async (line: string): Promise<string> => (await server.run(line, SLOW)).stdout;
    const umpire = (args: string): Promise<string> => run(`/usr/local/bin/umpire ${args}`);
    const restartWith = (settings: string) =>
      server.run('cat >>/etc/umpire.env; systemctl restart umpire', { ...SLOW, input: `${settings}\n` });
    const expectVote = async (): Promise<void> => {
      for (const node of lab.cluster('duo').nodes) expect(await hasVote(node), node.name).toBe(true);
    };

    beforeAll(async () => {
      lab = await Lab.attach();
      server = lab.arbiter;
      const { nodes } = lab.cluster('duo');
      const others = ['standby', 'shared', 'container'].map((name) => lab.host(name));
      await unpackPackage(server);
      for (const host of [server, ...nodes]) await host.run(`echo '${server.address} ${NAME}' >>/etc/hosts`);
      await server.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
      await server.writeFile('/root/keys', printedKeysOf([...nodes, ...others]));
      // systemd does this itself, except in a container.
      await run('mount --make-rshared /');
    });

    it('are installed without a warning, and port 443 is open', async () => {
      const { stderr } = await server.run(`${INSTALL} --arbiter ${NAME} --tunnel-address ${NAME}`, SLOW);
      expect(stderr).not.toContain('does not allow');
      await expect.poll(() => run('ss -Hltn sport = :443')).toContain(':443');
      await expectHardened(server, ['umpire.service', 'umpire-listener.service']);
    });

    it('let the service write only to its own directories, and hide the home directories', async () => {
      await run('install -d -o umpire /srv/other /home/other');
      const asService = 'nsenter -m -t "$(systemctl show -p MainPID --value umpire)" runuser -u umpire --';
      const errors = await run(
        `${asService} touch /var/lib/umpire/x /srv/other/x /home/other/x 2>&1; rm /var/lib/umpire/x`,
      );
      expect(errors.trim().split('\n')).toEqual([
        expect.stringMatching(/srv\/other.*Read-only file system/),
        expect.stringMatching(/home\/other.*Permission denied/),
      ]);
    });

    it('let the data, the key file and the TLS files move', async () => {
      const { cert, key } = selfSigned(server.address);
      await run(`set -e; systemctl stop umpire
        install -d /srv/anna; install -d -o umpire /usr/local/audit
        mv /etc/umpire-kek /srv/anna/kek; mv /var/lib/umpire /srv/umpire`);
      await server.writeFile('/srv/anna/tls.pem', cert + key);
      await dropIn(server, 'umpire.service', 'paths', 'ReadWritePaths=/srv/umpire /srv/anna /var/lib/softhsm/tokens');
      await installSoftToken(server);
      await restartWith(`UMPIRE_DATA=/srv/umpire\nUMPIRE_KEK_FILE=/srv/anna/kek\nUMPIRE_TLS_CERT_FILE=/srv/anna/tls.pem
${TOKEN_SETTINGS}\nUMPIRE_BACKUP_DIR=/srv/anna/nas/umpire\nUMPIRE_AUDIT_CHECKPOINT_DIR=/usr/local/audit`);
      await supertest(`https://${server.address}:8443`).get('/readyz').ca(cert).expect(200);
    });

    it('name the cure for a directory that the service cannot use', async () => {
      await restartWith('UMPIRE_AUDIT_CHECKPOINT_DIR=/var/tmp/audit');
      const log = await run('journalctl -u umpire -o cat');
      expect(log).toMatch(/line \d+: UMPIRE_AUDIT_CHECKPOINT_DIR is read-only.* ReadWritePaths=\/usr\/local\/audit /);
      expect(log).toMatch(/line \d+: UMPIRE_AUDIT_CHECKPOINT_DIR is in \/tmp or \/var\/tmp/);
      expect(log).toMatch(/line \d+: the user umpire cannot write to UMPIRE_BACKUP_DIR\. Mount its disk/);
    });

    it('give a cluster its vote, with a CA whose key is in a token', async () => {
      const [node] = lab.cluster('duo').nodes;
      await umpire(`onboard --customer ACME root@${node?.address} --host-keys /root/keys --yes`);
      await expectVote();
      expect(await run(LIST_OBJECTS)).toContain('umpire-ca-');
    });

    it('are all rated below 3, with a firewall and a redirect that are loaded', async () => {
      const from = lab.cluster('duo').nodes.map(({ address }) => address);
      await umpire(`firewall ${NAME} --customer ACME --admit 198.51.100.0/24,2001:db8::/32 --yes`);
      await umpire(`redirect ${NAME} --customer ACME --from ${from.join(',')} --port 80 --yes`);
      await expectHardened(server, ['umpire.service', 'umpire-qnetd@5410.service', ...RULES]);
      await run(`systemctl stop ${RULES.join(' ')}`);
      expect(await run('nft list tables')).not.toContain('umpire');
      await run(`systemctl start ${RULES.join(' ')}`);
      expect((await run('nft list tables | sort')).match(/umpire\w+/g)).toEqual([
        'umpire_qnetd_5410',
        'umpire_redirect_5410',
      ]);
    });

    it('let the service back up to a disk that is mounted while it runs, and restore from there', async () => {
      await run('mkdir /srv/anna/nas; mount -t tmpfs -o uid=umpire,mode=700 nas /srv/anna/nas');
      await umpire('api POST backups');
      await umpire('add customer Later');
      await run('systemctl stop umpire');
      await umpire('restore "$(ls -tr /srv/anna/nas/umpire/*.sqlite | head -1)"');
      await run('systemctl start umpire');
      await umpire('unfreeze --yes');
      expect(await umpire('customers -q')).toBe('ACME\n');
      await expectVote();
    });

    it.each([
      { kind: "a customer's qnetd", standby: 'standby', arbiter: NAME, customer: '--customer ACME' },
      { kind: 'a shared qnetd', standby: 'container', arbiter: 'shared', customer: '' },
    ])('are rated below 3 in the test of a standby for $kind', async ({ standby, arbiter, customer }) => {
      const host = lab.host(standby);
      const add = (name: string, flags: string) =>
        umpire(`add arbiter root@${lab.host(name).address} --name ${name} ${flags} --host-keys /root/keys --yes`);
      if (arbiter === 'shared') {
        await add(arbiter, '--shared');
        await umpire('prepare shared --yes');
      }
      await add(standby, `--standby-for ${arbiter}`);
      const rate = "ExecStartPost=+/bin/sh -c 'systemd-analyze security %n >/root/rating'";
      await dropIn(host, 'umpire-test@.service', 'rate', rate);
      await umpire(`test-standby ${arbiter} ${customer} --yes`);
      expect(ratingIn(await host.readFile('/root/rating'))).toBeLessThan(LIMIT);
    });

    describe('as 1.0.0 has installed them', () => {
      const starts = () => run(`systemctl show -p InvocationID umpire-qnetd@5410 ${RULES.join(' ')}`);
      let before: string;

      beforeAll(async () => {
        await run(AS_RELEASED);
        before = await starts();
      });

      it('are rated above 8, and pass the conformance checks', async () => {
        for (const unit of ['umpire.service', ...RULES]) expect(await ratingOf(server, unit), unit).toBeGreaterThan(8);
        await umpire(`conformance ${NAME} --now`);
      });

      it('are rewritten by an upgrade, which keeps a drop-in with its capability and its device', async () => {
        const check = "ExecStartPre=/bin/sh -c 'cat /etc/shadow >/dev/null && : </dev/fuse'";
        await dropIn(server, 'umpire.service', 'own', `AmbientCapabilities=CAP_DAC_READ_SEARCH\n${check}`);
        expect(await run(INSTALL)).toContain('Upgraded from');
        expect(await run('systemctl show -p ExecStartPre umpire')).toMatch(/\/etc\/shadow.*code=exited ; status=0/);
        expect(await ratingOf(server, 'umpire.service')).toBeLessThan(LIMIT);
      });

      it('are rewritten on the arbiter by its next test, without a restart', async () => {
        await umpire(`test-arbiter ${NAME} --customer ACME --yes`);
        await expectHardened(server, RULES);
        await run(`systemctl reload ${RULES.join(' ')}`);
        expect(await starts()).toBe(before);
        await expectVote();
      });
    });

    describe('in a container', () => {
      const install = () => lab.host('container').run(`${INSTALL} --tunnel-address ${NAME}`, SLOW);
      const listening = async () => (await lab.host('container').run('ss -Hltn sport = :443')).stdout;

      it('start without namespaces', async () => {
        const host = lab.host('container');
        await run('systemctl stop umpire');
        await unpackPackage(host);
        await bootWithout(host, 'namespaces');
        await install();
        await expect.poll(listening).toContain(':443');
        await host.run('cmp /proc/1/mountinfo /proc/$(systemctl show -p MainPID --value umpire)/mountinfo');
      });

      describe('that may not mount a new /proc', () => {
        const log = async () => (await lab.host('container').run('journalctl -u umpire -o cat')).stdout;
        beforeAll(() => bootWithout(lab.host('container'), 'a new /proc'));

        if (release === 'Debian 13') {
          it('start all the same, because systemd uses the one that is there', async () => {
            await expect.poll(listening, { timeout: 180_000 }).toContain(':443');
          });
        } else {
          it('are installed without the settings that need it, and the installer names the cure', async () => {
            await expect.poll(log, { timeout: 60_000 }).toMatch(/mount namespacing: .*Permission denied/);
            expect((await install()).stderr).toMatch(
              /does not allow ProtectControlGroups=yes ProtectKernelTunables=yes ProtectProc=invisible,[^]*"nesting"/,
            );
            await expect.poll(listening).toContain(':443');
            await expectHardened(lab.host('container'), ['umpire.service']);
          });
        }
      });
    });
  });
};
