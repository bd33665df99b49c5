import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { inSlice } from '../runner/slice.ts';
import { untilVoted } from './arbiter-life.ts';
import { ACCEPTED } from './bad-worlds.ts';
import type { Client, JobView } from './client.ts';
import { DEGRADED_DEVICES } from './degraded-worlds.ts';
import { untilItSees } from './hand-edits.ts';
import { untilLastMembersNoted } from './node-moments.ts';
import { differences, refused, treesOf, type Answered } from './refusal.ts';
import { handshakeOf } from './shown-certificates.ts';
import { describeWorld, differencesSince, stepsOf, treesAt, watched, type World } from './world.ts';

interface CertificateView {
  readonly id: string;
  readonly nodeId: string;
  readonly serial: string;
  readonly state: string;
  readonly purpose: string;
}

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;
/** By then each node has been read again. */
const NODES_LOOK_MS = 75_000;
const DATABASE = '/etc/corosync/qdevice/net/nssdb';
const ARBITER_DATABASE = '/etc/corosync/qnetd/nssdb';

/** Without the results of database scans, which can happen at any time, independently of jobs. */
const certificatesOf = async (client: Client, query: string): Promise<readonly CertificateView[]> => {
  const { items } = await client.get<{ items: (CertificateView & { readonly sightings: unknown })[] }>(
    `/v1/certificates?limit=500&${query}`,
  );
  return items.map(({ sightings: _seen, ...certificate }) => certificate);
};
const rotate = (client: Client, clusterId: string, options: object = {}): Promise<JobView> =>
  client.run({ kind: 'rotate', clusterId, options });

/** The serial of the certificate under this nickname, in hexadecimal; NSS itself finds it valid. */
const serialOn = async (host: LabHost, directory: string, nickname: string, usage: string): Promise<string> => {
  const { stdout } = await host.run(`certutil -V -u ${usage} -n '${nickname}' -d sql:${directory}`, {
    allowFailure: true,
  });
  // With minimal trust, `certutil -V` reports an untrusted issuer even for a good certificate; a bad one fails differently.
  expect(stdout).not.toMatch(/expired|not found|bad signature/i);
  const shown = await host.run(
    `certutil -L -n '${nickname}' -d sql:${directory} -a | openssl x509 -noout -serial | cut -d= -f2`,
  );
  return shown.stdout.trim().toLowerCase();
};

/** Makes the arbiter refuse a certificate from its next handshake on. */
const distrust = (arbiter: LabHost, nickname: string, pem: string) =>
  arbiter.run(`certutil -A -n ${nickname} -t p,, -a -d sql:${ARBITER_DATABASE} -f ${ARBITER_DATABASE}/pwdfile.txt`, {
    input: pem,
  });

const listedOf = async ({ lab }: World, name: string): Promise<string> => {
  const { stdout } = await lab.arbiter.run('corosync-qnetd-tool -l -v');
  return stdout.split('Cluster "').find((part) => part.startsWith(`${name}":`)) ?? '';
};

/** Each node has the new certificate and no other database, and qnetd has verified each client. */
const expectRotated = async (world: World, clusterId: string, name: string): Promise<void> => {
  const { lab, client } = world;
  const nodes = lab.cluster(name).nodes;
  const certificates = await certificatesOf(client, `clusterId=${clusterId}&state=installed`);
  const serials = await Promise.all(nodes.map((node) => serialOn(node, DATABASE, 'Cluster Cert', 'C')));
  expect(serials.toSorted()).toEqual(certificates.map(({ serial }) => serial.toLowerCase()).toSorted());
  for (const node of nodes) {
    const { stdout } = await node.run(
      `ls -d ${DATABASE}* | wc -l; certutil -K -d sql:${DATABASE} -f ${DATABASE}/pwdfile.txt | grep -c '^<'`,
    );
    expect(stdout.trim().split(/\s+/)).toEqual(['2', '1']);
    expect(await handshakeOf(lab, node, name)).toBe('accepted');
  }
  expect((await listedOf(world, name)).match(/client certificate verified/g)).toHaveLength(nodes.length);
  expect(await client.vote(clusterId)).toMatchObject({ state: 'ok' });
};

describeWorld('Rotation', { main: DYING_MAIN }, (world) => {
  const ids: Record<string, string> = {};
  const NAMES = ['duo', 'trio'];

  const onboard = async (name: string, options = {}): Promise<void> => {
    const { inventory } = world();
    ids[name] = await inventory.register(name);
    const job = await inventory.onboard(ids[name], options);
    expect(job.state, stepsOf(job)).toBe('done');
  };

  beforeAll(async () => {
    const prepared = await world().inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    await onboard('duo');
  });

  const verified = async (name: string): Promise<void> => {
    const job = await world().client.run({ kind: 'verify', clusterId: ids[name] });
    expect(job.state, stepsOf(job)).toBe('done');
  };

  // Each leaves something different to undo. The fault matrix covers all steps.
  describe('that fails', () => {
    afterAll(() => world().service.restart());

    it.each(
      inSlice([
        ['build-database *', 'handshake'],
        ['prove-certificate 10.77.1.2', 'restart'],
        ['record-rotation *', 'handshake'],
      ]),
    )(
      'at %s (%s) restores every database byte for byte, and the vote is cast (invariants 1, 9)',
      async (failing, proof) => {
        const { lab, client, service } = world();
        const id = ids['duo'] ?? '';
        await service.restart({ FAIL_AT: failing });
        const certificates = await certificatesOf(client, `clusterId=${id}&state=installed`);
        const before = await treesAt(lab, 'duo');
        const { result: job, record } = await watched(world(), ['duo'], () => rotate(client, id, { proof }));
        expect(job.state, stepsOf(job)).toBe('undone');
        expect(await differencesSince(lab, 'duo', before)).toEqual([]);
        expect(await certificatesOf(client, `clusterId=${id}&state=installed`)).toEqual(certificates);
        if (proof === 'handshake') expect(record.withoutDeviceVote()).toEqual([]);
        await verified('duo');
      },
    );

    it.each(inSlice(['replace-server-certificate *', 'record-rotation *']))(
      'at %s of the arbiter’s own certificate puts qnetd back on the old one, and every vote returns (invariants 1, 5, 9)',
      async (failing) => {
        const { lab, client, inventory, service } = world();
        const before = await treesOf([lab.arbiter]);
        const serial = await serialOn(lab.arbiter, ARBITER_DATABASE, 'QNetd Cert', 'V');
        await service.restart({ FAIL_AT: failing });
        const { result: job } = await watched(world(), ['duo'], () =>
          client.run({ kind: 'rotate', arbiterId: inventory.arbiterId }),
        );
        expect(job.state, stepsOf(job)).toBe('undone');
        expect(differences(before, await treesOf([lab.arbiter]))).toEqual([]);
        expect(await serialOn(lab.arbiter, ARBITER_DATABASE, 'QNetd Cert', 'V')).toBe(serial);
        await verified('duo');
      },
    );
  });

  it('by handshakes never interrupts a vote, and takes effect without restarting devices: all reconnect to a restarted qnetd that refuses their old certificates (invariants 1, 7)', async () => {
    const { lab, client } = world();
    await onboard('trio', ACCEPTED);
    const nodes = lab.clusters.flatMap((cluster) => cluster.nodes);
    const old = await Promise.all(
      nodes.map(async (node) => (await node.run(`certutil -L -n 'Cluster Cert' -d sql:${DATABASE} -a`)).stdout),
    );
    const rotations = await watched(world(), NAMES, async () => {
      for (const name of NAMES) {
        const job = await rotate(client, ids[name] ?? '');
        expect(job.state, stepsOf(job)).toBe('done');
        await expectRotated(world(), ids[name] ?? '', name);
      }
    });
    expect(rotations.record.withoutDeviceVote()).toEqual([]);
    for (const [index, pem] of old.entries()) await distrust(lab.arbiter, `old-${index}`, pem);
    await watched(world(), NAMES, async () => {
      // Marked as intended, like the service's own restarts, so that jobs do not take qnetd for flapping and wait a minute.
      await lab.arbiter.run(
        'systemctl restart corosync-qnetd; systemctl show -p MainPID --value corosync-qnetd >/run/umpire/qnetd',
      );
      const votes = async () => (await lab.arbiter.run('corosync-qnetd-tool -l -v')).stdout.match(/Vote:.*\bACK/g);
      await expect.poll(votes, { timeout: 60_000 }).toHaveLength(nodes.length);
      await untilVoted(nodes);
    });
    for (const name of NAMES) await verified(name);
  });

  it.each(inSlice(NAMES))('of %s by restarts costs no node its vote (invariants 1, 4, 7)', async (name) => {
    const { client } = world();
    const id = ids[name] ?? '';
    const { result: job, record } = await watched(world(), [name], () => rotate(client, id, { proof: 'restart' }));
    expect(job.state, stepsOf(job)).toBe('done');
    expect(record.withoutDeviceVote()).toEqual([]);
    await expectRotated(world(), id, name);
  });

  it.each(inSlice(NAMES))(
    'brings the vote back to %s, whose certificates the arbiter refuses: node by node, never inquorate (invariants 1, 2)',
    async (name) => {
      const { lab, client } = world();
      const id = ids[name] ?? '';
      const nodes = lab.cluster(name).nodes;
      for (const [index, node] of nodes.entries()) {
        const { stdout: pem } = await node.run(`certutil -L -n 'Cluster Cert' -d sql:${DATABASE} -a`);
        await distrust(lab.arbiter, `spoilt-${name}-${index}`, pem);
        await node.run('systemctl restart corosync-qdevice');
      }
      await expect.poll(() => listedOf(world(), name)).toBe('');
      const { result: job } = await watched(world(), [name], () => rotate(client, id));
      expect(job.state, stepsOf(job)).toBe('done');
      await expectRotated(world(), id, name);
    },
  );

  it.each(inSlice(DEGRADED_DEVICES).map((bad) => [bad.reason, bad.codes[0], bad] as const))(
    'is refused, like an off-boarding, if %s: %s, and no host is touched (invariants 1, 3)',
    async (_, code, { spoil, mend, says, on = '' }) => {
      const { client, lab } = world();
      const requests = ['rotate', 'offboard'].map((kind) => ({ kind, clusterId: ids['duo'] ?? '' }));
      try {
        await watched(world(), ['duo'], async () => {
          await spoil?.(world());
          for (const asked of requests) {
            const findings = await refused(world(), asked, [...lab.cluster('duo').nodes, lab.arbiter]);
            expect(findings.filter(({ severity }) => severity === 'error')).toMatchObject([
              { code, message: expect.stringMatching(says), subject: lab.host(on).address },
            ]);
          }
        });
      } finally {
        await mend?.(world());
      }
      for (const asked of requests) {
        const isAllowed = async () =>
          (await client.post<Answered>('/v1/jobs', { ...asked, dryRun: true })).allowed === true;
        await until(`${asked.kind} is allowed again`, isAllowed, { withinMs: 60_000, everyMs: 1_000 });
      }
    },
  );

  it('of the arbiter’s own certificate costs no cluster its vote, and forgets no revocation (invariants 1, 5, 27)', async () => {
    const { client, inventory, lab } = world();
    const node = lab.host('trio-1');
    // A revoked certificate whose key still exists.
    await node.run(`cp -rL ${DATABASE} /root/kept`);
    expect((await inventory.offboard(ids['trio'] ?? '')).state).toBe('done');
    expect(await handshakeOf(lab, node, 'trio', '/root/kept')).toMatch(/^closed/);
    const entries = async () =>
      (await lab.arbiter.run(`certutil -L -d sql:${ARBITER_DATABASE} | grep -v 'QNetd Cert' | sort`)).stdout;
    const known = await entries();
    expect(known.match(/umpire-revoked-\S+ +p,,/g)).toHaveLength(3);
    const before = await serialOn(lab.arbiter, ARBITER_DATABASE, 'QNetd Cert', 'V');
    const { result: job, record } = await watched(world(), ['duo'], () =>
      client.run({ kind: 'rotate', arbiterId: inventory.arbiterId }),
    );
    expect(job.state, stepsOf(job)).toBe('done');
    expect(record.withoutDeviceVote()).toEqual([]);
    // The job has seen the votes itself; the state follows with the nodes' next readings.
    const isOk = async () => (await client.vote(ids['duo'] ?? '')).state === 'ok';
    await until('the vote of duo is not ok', isOk, { withinMs: NODES_LOOK_MS });
    expect(await listedOf(world(), 'duo')).toMatch(/client certificate verified/);
    const after = await serialOn(lab.arbiter, ARBITER_DATABASE, 'QNetd Cert', 'V');
    expect(after).not.toBe(before);
    const [installed] = (await certificatesOf(client, 'state=installed')).filter(({ purpose }) => purpose === 'server');
    expect(installed?.serial.toLowerCase()).toBe(after);
    expect(await entries()).toBe(known);
    expect(await handshakeOf(lab, node, 'trio', '/root/kept')).toMatch(/^closed/);
    const { stdout } = await lab.arbiter.run(
      `stat -Lc '%G %a' ${ARBITER_DATABASE} ${ARBITER_DATABASE}/key4.db; ls -d ${ARBITER_DATABASE}.umpire-* | grep -vc before`,
    );
    expect(stdout).toBe('coroqnetd 750\ncoroqnetd 640\n1\n');
  });

  it('of the arbiter’s own certificate is refused while one cluster lives on its vote, and says which (invariant 5)', async () => {
    const { client, inventory, lab } = world();
    await lab.host('duo-2').powerOff();
    await untilItSees(lab.host('duo-1'), 1);
    // qnetd gives the survivor its vote only after it has given up on the other node.
    const isAlone = async () => (await listedOf(world(), 'duo')).match(/Node ID/g)?.length === 1;
    await until('qnetd has one client of duo', isAlone, { withinMs: 60_000 });
    await untilVoted([lab.host('duo-1')]);
    await untilLastMembersNoted(lab.host('duo-1'));
    const hosts = [lab.arbiter, lab.host('duo-1')];
    const before = await treesOf(hosts);
    const ofCluster = await client.ask('POST', '/v1/jobs', { kind: 'rotate', clusterId: ids['duo'] });
    expect(ofCluster.status).toBe(409);
    const { status, body } = await client.ask<{ findings: { code: string; subject: string; message: string }[] }>(
      'POST',
      '/v1/jobs',
      { kind: 'rotate', arbiterId: inventory.arbiterId },
    );
    expect(status).toBe(409);
    expect(body.findings.map(({ code, subject }) => [code, subject])).toEqual([['restart_loses_quorum', 'duo']]);
    expect(body.findings[0]?.message).toMatch(/Bring its nodes back/);
    expect(differences(before, await treesOf(hosts))).toEqual([]);
  });
});
