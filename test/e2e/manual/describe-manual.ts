import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import type { LabHost } from '../../lab/host.ts';
import { Lab, labObstacle } from '../../lab/lab.ts';
import { hasVote } from '../arbiter-life.ts';
import { copyDebianPackageTo, PACKAGE, unpackPackage } from '../unpacked-package.ts';
import { PAGES_OF_SUITE, type ManualSuite } from './pages.ts';
import { READER, Reader } from './reader.ts';

export const PATIENTLY = { timeout: 180_000, interval: 2_000 };

/** The hosts of the manual's examples, and its reader. */
export class Manual {
  lab!: Lab;
  server!: LabHost;
  reader!: Reader;

  /** Makes every host resolve these names. */
  async publishNames(addresses: Readonly<Record<string, string>>): Promise<void> {
    const input = Object.entries(addresses)
      .map(([name, address]) => `${address} ${name}\n`)
      .join('');
    for (const host of this.lab.allHosts) await host.run('cat >>/etc/hosts', { input });
  }

  /** As `npm install -g` does. */
  async linkCommand(): Promise<void> {
    await unpackPackage(this.server);
    await this.server.run(['ln', '-s', `${PACKAGE}/node`, '/usr/local/bin/node']);
    await this.server.run(['ln', '-s', `${PACKAGE}/dist/umpire.cjs`, '/usr/local/bin/umpire']);
  }

  /** Saves the Debian package in the reader's home, under the name that the manual uses. */
  async copyDebianPackage(server = this.server): Promise<void> {
    await server.run(['cp', await copyDebianPackageTo(server), `/home/${READER}/umpire_PREVIOUS_amd64.deb`]);
  }

  /** The same person on another server. */
  async readerOn(server: LabHost): Promise<Reader> {
    await server.run(PREPARE_SERVER, { input: readFileSync(this.lab.privateKey) });
    return new Reader(server, []);
  }

  /** What the tutorial leaves behind, but with an arbiter on a host of its own. */
  async addArbiter(): Promise<void> {
    await this.reader.types(`umpire add arbiter root@${this.lab.arbiter.address} --name arbiter-1`);
  }

  /** Where the cluster's nodes dial; asked of the nodes themselves. @throws AssertionError unless each has the vote */
  async voteSourceOf(cluster: string): Promise<string> {
    const sources = new Set<string | undefined>();
    for (const node of this.lab.cluster(cluster).nodes) {
      await expect.poll(() => hasVote(node), { message: `the vote of ${node.name}` }).toBe(true);
      sources.add(/^QNetd host:\s+(\S+)/m.exec((await node.run('corosync-qdevice-tool -s')).stdout)?.[1]);
    }
    return [...sources].join(' and ');
  }
}

/** The lab's user `umpire` is deleted, because the installation creates one. */
const PREPARE_SERVER = `set -e
  userdel umpire; rm /etc/sudoers.d/umpire
  useradd --create-home --shell /bin/bash ${READER}
  echo '${READER} ALL=(ALL:ALL) NOPASSWD: ALL' >/etc/sudoers.d/${READER}
  echo "127.0.1.1 $(hostname)" >>/etc/hosts
  install -d -o ${READER} -m 700 /home/${READER}/.ssh
  runuser -u ${READER} -- sh -c 'umask 077; cat >~/.ssh/id_ed25519'
  mkdir -p /media/usb`;

/** A suite that runs every command of its pages as it is printed there, and fails if it has left one out. */
export const describeManual = (suite: ManualSuite, serverName: string, body: (manual: Manual) => void): void => {
  describe.skipIf(labObstacle() !== null)(`The manual: ${PAGES_OF_SUITE[suite].join(', ') || suite}`, () => {
    const manual = new Manual();
    beforeAll(async () => {
      manual.lab = await Lab.attach();
      manual.server = manual.lab.host(serverName);
      manual.reader = new Reader(manual.server, PAGES_OF_SUITE[suite]);
      await manual.server.run(PREPARE_SERVER, { input: readFileSync(manual.lab.privateKey) });
    });
    body(manual);
    it('has no command that was not run', () => expect(manual.reader.commandsNotRun).toEqual([]));
  });
};
