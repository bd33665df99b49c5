import { afterEach, describe, expect, it } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { addressOf, told } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { failing } from './interferences.ts';
import { startJobsApp, startOnboardedApp, type JobsApp, type Wishes } from './jobs-app.ts';

let app: JobsApp;
afterEach(() => app.close());

const FIRST = addressOf(1);
const SECOND = addressOf(2);

/** The service with a cluster that has its device. */
const onboarded = async (wishes: Wishes = {}): Promise<void> => {
  app = await startOnboardedApp(wishes);
};

const certificates = (): Promise<Certificate[]> =>
  app.database.read.manager.find(Certificate, { order: { id: 'ASC' } });
const statesByNode = async (): Promise<string[][]> => {
  const all = Map.groupBy(await certificates(), ({ nodeId }) => nodeId);
  return [...all.values()].map((own) => own.map(({ state }) => state));
};
const changes = () => app.hosts.changes.map(({ address, script }) => `${address} ${script}`);
const databases = () => app.hosts.cluster.nodes.map(({ database }) => database);
const refusedCodes = async (options: object = {}): Promise<string[]> =>
  (
    await app.admin.post('/v1/jobs').send({ kind: 'rotate', clusterId: app.clusterId, options }).expect(409)
  ).body.findings.map(({ code }: { code: string }) => code);

describe('a rotation', () => {
  it.each([2, 3, 4])(
    'of %i nodes ends done: new certificates in every database, the old ones deleted with their keys and superseded',
    async (nodeCount) => {
      await onboarded({ nodeCount });
      const before = databases();
      const id = await app.rotate();
      expect(await app.ended(id)).toMatchObject({ state: 'done', finding: null });
      expect(databases()).toEqual(Array(nodeCount).fill(`nssdb.umpire-${id}`));
      expect(databases()).not.toEqual(before);
      expect(app.hosts.cluster.nodes.map(({ databaseBefore }) => databaseBefore)).toEqual(Array(nodeCount).fill(null));
      expect(await statesByNode()).toEqual(Array(nodeCount).fill(['superseded', 'installed']));
      expect(app.hosts.cluster.nodes.map(({ restarts }) => restarts)).toEqual(Array(nodeCount).fill(0));
    },
  );

  it('creates all keys concurrently, and touches the next node only after the previous one is proven (invariant 7)', async () => {
    await onboarded({ nodeCount: 3 });
    await app.ended(await app.rotate());
    const order = app.hosts.calls
      .filter(({ script }) => ['adopt-certificate.sh', 'try-certificate.sh'].includes(script))
      .map(({ script, address }) => `${script} ${address}`);
    expect(order).toEqual(
      [1, 2, 3].flatMap((id) => [`adopt-certificate.sh ${addressOf(id)}`, `try-certificate.sh ${addressOf(id)}`]),
    );
    const scripts = app.hosts.changes.map(({ script }) => script);
    expect(scripts.lastIndexOf('build-database.sh')).toBeLessThan(scripts.indexOf('adopt-certificate.sh'));
    expect(scripts.lastIndexOf('adopt-certificate.sh')).toBeLessThan(scripts.indexOf('delete-old-databases.sh'));
    const last = app.hosts.calls.findLastIndex(
      ({ script, address }) => script === 'try-certificate.sh' && address === FIRST,
    );
    const next = app.hosts.calls.findIndex(
      ({ script, address }) => script === 'adopt-certificate.sh' && address === SECOND,
    );
    const between = app.hosts.calls.slice(last, next).map(({ script }) => script);
    expect(between.filter((script) => script === 'look-node.sh').length).toBeGreaterThanOrEqual(2);
    expect(between.filter((script) => script === 'look-arbiter.sh').length).toBeGreaterThanOrEqual(2);
    expect(between.filter((script) => script === 'look-gates.sh').length).toBe(3);
  });

  it('starts the new database as a copy of the live one, so that it keeps every CA that the node trusts', async () => {
    await onboarded();
    await app.ended(await app.rotate());
    const asked = app.hosts.changes
      .filter(({ script }) => script === 'request-key.sh')
      .map(({ args }) => args.slice(5));
    expect(asked).toEqual(Array(2).fill(['/etc/corosync/qdevice/net/nssdb', 'Cluster Cert']));
  });

  it.each([
    ['restart', {}],
    ['auto', { means: { exitCode: 127, stdout: '', stderr: '' } }],
  ])(
    'proves by restarting one device at a time if requested, or if there is no alternative: %s',
    async (proof, sections) => {
      await onboarded();
      const { hosts } = app;
      if ('means' in sections) withoutMeans();
      expect(await app.ended(await app.rotate({ proof }))).toMatchObject({ state: 'done' });
      expect(hosts.cluster.nodes.map(({ restarts }) => restarts)).toEqual([1, 1]);
      expect(hosts.calls.filter(({ script }) => script === 'try-certificate.sh')).toEqual([]);
    },
  );

  it('writes each certificate’s history into the audit log, with serial and fingerprints', async () => {
    await onboarded();
    await app.ended(await app.rotate());
    const rows = await app.database.read.manager.find(AuditEventRow, { order: { id: 'ASC' } });
    for (const { serial, sha256, keySha256, state } of await certificates()) {
      const own = rows.filter(({ data }) => (data as { serial?: string }).serial === serial);
      const end = state === 'superseded' ? ['certificate.superseded'] : [];
      expect(own.map(({ kind }) => kind)).toEqual([
        'certificate.reserved',
        'certificate.issued',
        'certificate.installed',
        ...end,
      ]);
      expect(own.slice(2).map(({ data }) => data)).toEqual(
        own.slice(2).map(() => expect.objectContaining({ sha256, keySha256 })),
      );
    }
  });

  it('can be repeated, and the cluster can be off-boarded afterwards', async () => {
    await onboarded();
    for (let round = 0; round < 3; round += 1)
      expect(await app.ended(await app.rotate())).toMatchObject({ state: 'done' });
    expect((await statesByNode())[0]).toEqual(['superseded', 'superseded', 'superseded', 'installed']);
    expect(await app.ended(await app.offboard())).toMatchObject({ state: 'done' });
    expect(app.hosts.cluster.distrusted.size).toBe(2);
  });

  it('that cannot delete an old database says so, and the next one deletes it', async () => {
    await onboarded();
    app.hosts.before('delete-old-databases.sh', failing('ssh_connection_lost'), SECOND);
    const job = await app.ended(await app.rotate());
    expect(job.state).toBe('done');
    expect(job.steps.flatMap(({ finding }) => finding?.code ?? [])).toEqual(['old_database_kept']);
    app.hosts.leave('delete-old-databases.sh');
    await app.ended(await app.rotate());
    expect(app.hosts.cluster.nodes.map(({ databaseBefore }) => databaseBefore)).toEqual([null, null]);
  });
});

/** The probe output of a node without tstclnt. */
const withoutMeans = (): void => {
  const { hosts } = app;
  hosts.withoutMeans = true;
};

describe('a rotation is refused', () => {
  it('for an unmanaged cluster, one whose database was replaced manually, and a degraded one (invariant 3)', async () => {
    app = await startJobsApp();
    expect(await refusedCodes()).toContain('not_onboarded');
    await app.ended(await app.onboard());
    app.hosts.calls.length = 0;
    const [node] = app.hosts.cluster.nodes;
    const before = node?.database ?? null;
    Object.assign(node ?? {}, { database: 'by-hand' });
    expect(await refusedCodes()).toEqual(['foreign_nss_database']);
    Object.assign(node ?? {}, { database: before });
    app.hosts.before('gather-node.sh', failing('ssh_connect_timeout'), SECOND);
    expect(await refusedCodes()).toContain('ssh_connect_timeout');
    app.hosts.leave('gather-node.sh');
    withoutMeans();
    expect(await refusedCodes({ proof: 'handshake' })).toEqual(['proof_not_possible', 'proof_not_possible']);
    expect(changes()).toEqual([]);
    expect(await statesByNode()).toEqual([['installed'], ['installed']]);
  });
});

describe('a rotation with a failing step', () => {
  const failsOnce = (script: string, code: string): void =>
    app.hosts.before(
      script,
      () => {
        app.hosts.leave(script);
        return refusing(code);
      },
      SECOND,
    );

  it.each([
    ['request-key.sh', 'key_not_made'],
    ['build-database.sh', 'certificate_not_valid'],
    ['adopt-certificate.sh', 'nss_database_changed'],
  ])(
    'at %s on the last node restores every database, and discards the new certificates (invariant 9)',
    async (script, code) => {
      await onboarded();
      const before = databases();
      failsOnce(script, code);
      expect(await app.ended(await app.rotate())).toMatchObject({ state: 'undone', finding: { code } });
      expect(databases()).toEqual(before);
      const states = (await certificates()).map(({ state }) => state);
      expect(states.filter((state) => state === 'installed')).toHaveLength(2);
      expect(new Set(states.slice(2))).toEqual(new Set(states.length > 2 ? ['discarded'] : []));
    },
  );

  it.each([
    ['refuses it', 'closed\nSSL_ERROR_UNKNOWN_CA_ALERT\n', 'certificate_not_accepted'],
    ['is not reached', 'failed\nno connection\n', 'certificate_not_proven'],
  ])('because qnetd %s: the first node is restored, and no other is touched', async (_, printed, code) => {
    await onboarded();
    const before = databases();
    app.hosts.before('try-certificate.sh', () => told(printed));
    expect(await app.ended(await app.rotate())).toMatchObject({ state: 'undone', finding: { code } });
    expect(databases()).toEqual(before);
    expect(changes()).not.toContain(`${SECOND} adopt-certificate.sh`);
  });

  it('because a node became unreachable: the gates close before its turn', async () => {
    await onboarded({ nodeCount: 4 });
    const before = databases();
    app.hosts.before('try-certificate.sh', () => {
      app.hosts.leave('try-certificate.sh');
      app.hosts.before('look-gates.sh', ({ address }) => {
        if (address === addressOf(4)) throw new SshFailure('ssh_connect_timeout', address as never);
      });
    });
    const job = await app.ended(await app.rotate());
    expect(job).toMatchObject({ state: 'undone', finding: { code: 'ssh_connect_timeout' } });
    expect(databases()).toEqual(before);
    expect(changes()).not.toContain(`${SECOND} adopt-certificate.sh`);
  });
});
