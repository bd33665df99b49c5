import { randomUUID } from 'node:crypto';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Running } from '../cli/user.ts';
import { command } from '../lab/command.ts';
import { NameServer } from '../lab/name-server.ts';
import { copySources } from '../package/package.ts';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';
import { commandsIn, pathOfPage } from './manual/pages.ts';
import { READER } from './manual/reader.ts';
import { pastingOn } from './two-servers.ts';

const CLONE = `/home/${READER}/umpire`;
const BUILD_MS = 40 * 60_000;
const SSH_SESSION = { SSH_CONNECTION: '192.0.2.9 50000 192.0.2.1 22' };

describeManual('manual-containers', 'arbiter', (manual) => {
  const types = (line: string, exitCode = 0) => manual.reader.types(line, { exitCode });
  const follows = (beginning: string, directory?: string) =>
    manual.reader.follows('containers', beginning, { directory });
  const untilHealthy = (container: string) =>
    expect
      .poll(() => manual.reader.sees(`docker inspect --format '{{.State.Health.Status}}' ${container}`), PATIENTLY)
      .toBe('healthy\n');
  const untilVoteIsOk = (cluster: string) => types(`umpire wait ${cluster} --for ok --timeout 3m`);
  const expectFrozen = async () => expect(await manual.reader.sees('umpire status')).toMatch(/^Change freeze: /m);
  const copyNewestBackup = () => types('cp "$(ls -t backups/*.sqlite | head -1)" backup.sqlite');

  it('builds the image from a clone that only its owner may read', { timeout: BUILD_MS }, async () => {
    const { reader, server } = manual;
    copySources(join(server.shared, 'sources'));
    await types(`umask 077 && cp -r /run/umpire-lab/sources ${CLONE}`);
    const words = reader.takes('containers', 'docker build').split(' ').slice(2);
    const build = [process.execPath, join(import.meta.dirname, 'containers/build-image.ts'), server.name, READER];
    await command(['nsenter', `--net=${process.env['UMPIRE_MACHINE_NETWORK']}`, ...build, ...words], {
      timeoutMs: BUILD_MS,
    });
    expect(await types('docker run --rm umpire find /umpire ! -readable -o -writable')).toBe('');
  });

  describe('in one container', () => {
    it('starts without root, and signs the command in', async () => {
      const { lab, server } = manual;
      // A container does not see the /etc/hosts of its server.
      const names = new NameServer(lab.host('dns'));
      await names.serve(lab.allHosts);
      await names.publishAll({
        'votes.msp.example': server.address,
        'umpire.msp.example': server.address,
        'pve-1.acme.example': lab.host('pve-1').address,
      });
      await follows('(umask 077 && echo');
      await follows('docker run --detach');
      await follows('sudo install docker/umpire.sh', CLONE);
      await untilHealthy('umpire');
      expect(await types('docker exec umpire id -u')).toBe('1000\n');
      expect(await types('umpire whoami')).toContain('with the scope admin');
      expect(await types('docker logs umpire')).not.toMatch(/is not a setting|admin token/);
      expect(await types('curl -fsS http://127.0.0.1:8750/manual/how-to/containers')).toContain('With Compose');
      expect(await types('curl -fsS -H Accept:text/html http://127.0.0.1:8750/')).toContain('<script');
    });

    it('adds its own server, which takes no password, as the arbiter', async () => {
      const { server } = manual;
      await server.run('echo PasswordAuthentication no >/etc/ssh/sshd_config.d/keys.conf && systemctl restart ssh');
      const said = await follows('umpire add arbiter');
      expect(said).toContain("The container's ssh has none of your keys.");
      expect(said).toContain('Umpire can use it once that line is there.');
      await server.run('cat >>/root/.ssh/authorized_keys', { input: /^ssh-ed25519 .*\n/m.exec(said)?.[0] });
    });

    it("gives a cluster its vote, with root's password", async () => {
      const password = randomUUID();
      for (const node of manual.lab.cluster('pve').nodes)
        await node.run(
          'chpasswd && echo PermitRootLogin yes >/etc/ssh/sshd_config.d/root.conf && systemctl restart ssh',
          {
            input: `root:${password}\n`,
          },
        );
      const meanwhile = (running: Running) => running.answer(/password:/, password);
      expect(await manual.reader.follows('containers', 'umpire onboard', { meanwhile })).toContain(
        'acme-pve (ACME) has its vote',
      );
      expect(await manual.voteSourceOf('pve')).toBe('votes.msp.example:5410');
    });

    it('gives hints that are true in a container', async () => {
      expect(await manual.reader.follows('containers', 'umpire open', { environment: SSH_SESSION })).toContain(
        `ssh -N -L 8750:127.0.0.1:8750 ${READER}@192.0.2.1\n`,
      );
      expect(await types('docker exec umpire umpire open')).toContain('8750:127.0.0.1:8750 YOUR_SERVER\n');
      expect(await types('umpire add local-arbiter votes.msp.example', 2)).toContain('A container cannot be');
      expect(await types('umpire install', 1)).toContain('does not work in a container');
    });

    it('keeps a login when the container is replaced, and lets nodes call in on port 443', async () => {
      await types('cut -d= -f2 umpire.env | umpire login');
      await follows('printf');
      await follows('docker stop umpire && docker rm');
      await follows('docker run --detach');
      await untilHealthy('umpire');
      expect(await types('docker exec --env UMPIRE_ADMIN_TOKEN= umpire umpire whoami')).toContain('the scope admin');
      await types('umpire logout');
      expect(
        await manual.reader.types('umpire invite --customer Dental', {
          meanwhile: pastingOn(manual.lab.cluster('dental').nodes),
        }),
      ).toContain('dental-pve (Dental) has its vote');
    });

    it('comes back after a power cut', async () => {
      await manual.server.powerOff();
      await manual.server.powerOn();
      await untilHealthy('umpire');
      await untilVoteIsOk('dental-pve');
    });

    it('backs up, also by itself', async () => {
      await expect
        .poll(() => manual.reader.sees('docker exec umpire ls /data/backups'), PATIENTLY)
        .toContain('.sqlite');
      expect(await follows('umpire backup')).toContain('It cannot be restored without /data/kek.');
      await follows('docker cp umpire:/data/backups');
      await follows('docker cp umpire:/data/kek');
      expect(await types('stat -c %a umpire-kek umpire.env')).toBe('600\n600\n');
    });

    it('restores, but not while the service runs', async () => {
      const restore = manual.reader.takes('containers', 'docker run --rm --env-file');
      expect(await types(restore, 1)).toMatch(/FAILED.*stop/i);
      await follows('docker stop umpire');
      expect(await types("docker inspect --format '{{.State.ExitCode}}' umpire")).toBe('0\n');
      expect(await types('umpire status', 3)).toContain('is not running');
      expect(await types(restore)).toContain('Restored.');
      await follows('docker start');
      await untilHealthy('umpire');
      await expectFrozen();
      await follows('umpire unfreeze');
      await untilVoteIsOk('acme-pve');
    });

    it('restores into a new volume', async () => {
      await types('docker stop umpire && docker rm umpire && docker volume rm umpire');
      await copyNewestBackup();
      await follows('docker run --rm -i -v');
      expect(await follows('docker run --rm -i --env-file')).toContain('Restored.');
      await types(commandsIn(pathOfPage('containers')).findLast((line) => line.includes('--name umpire')) ?? 'false');
      await untilHealthy('umpire');
      await types('umpire unfreeze');
      await untilVoteIsOk('acme-pve');
      await untilVoteIsOk('dental-pve');
      await types('docker stop umpire && docker rm umpire');
    });
  });

  describe('with Compose', () => {
    const FOLDER = `${CLONE}/docker`;
    const inFolder = (line: string) => manual.reader.types(line, { directory: FOLDER });

    it('starts an API process, a worker and PostgreSQL', async () => {
      for (const beginning of ['(umask 077 && printf', 'mkdir -p secrets', 'mkdir -p files', 'docker compose up'])
        await follows(beginning, FOLDER);
      for (const role of ['api', 'worker']) {
        await untilHealthy(`umpire-${role}-1`);
        expect(await types(`docker exec umpire-${role}-1 printenv UMPIRE_ROLE`)).toBe(`${role}\n`);
        expect(await types(`docker logs umpire-${role}-1`)).not.toContain('is not a setting');
      }
      expect(await types('umpire status')).toContain('No cluster has its vote yet.');
    });

    it('takes over the backup of the single container', async () => {
      await inFolder('cp ~/backup.sqlite .');
      await follows('docker compose stop', FOLDER);
      await follows('sudo install -o 1000', FOLDER);
      expect(await follows('docker compose run', FOLDER)).toContain('Restored.');
      await follows('docker compose up', FOLDER);
      await untilHealthy('umpire-api-1');
      await expectFrozen();
      await follows('umpire unfreeze');
      await untilVoteIsOk('acme-pve');
    });

    it('shows the clusters only to the address of Prometheus, which may read its files', async () => {
      const script = `for (const role of ["api", "worker"])
        console.log(role + " " + (await (await fetch("http://" + role + ":8750/metrics")).text()).includes("acme-pve"))`;
      const scrape = (address: string) =>
        types(`docker run --rm --network umpire_monitoring --ip ${address} umpire node -e '${script}'`);
      expect(await scrape('172.16.87.200')).toBe('api true\nworker true\n');
      expect(await scrape('172.16.87.201')).toBe('api false\nworker false\n');
      expect(await inFolder('find files grafana prometheus ! -perm -o+r')).toBe('');
    });

    it('runs a job in the worker, and backs PostgreSQL up', async () => {
      await types('umpire rotate acme-pve');
      expect(await manual.voteSourceOf('pve')).toBe('votes.msp.example:5410');
      const [backup] = (await types('umpire backup')).split('\n');
      expect(await types(`umpire restore --drill ${backup}`)).toContain('This backup can be restored.');
      expect(await inFolder('mkdir copies && docker compose cp api:/data/backups copies && ls copies/*')).toContain(
        basename(backup ?? ''),
      );
      await inFolder('docker compose down');
    });
  });
});
