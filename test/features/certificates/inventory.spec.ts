import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { SightingsStore } from '../../../src/certificates/sightings.store.ts';
import { DAY_MS, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { onEachDatabase, type Start } from '../each-database.ts';
import { addressOf, ARBITER_ADDRESS } from '../fake-cluster.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';

const FIXTURES = new URL('../../fixtures/certificates/', import.meta.url);
const STOCK_CA = readFileSync(new URL('stock-ca.pem', FIXTURES), 'utf8');
const STOCK_SERVER = readFileSync(new URL('stock-server.pem', FIXTURES), 'utf8');
const FOREIGN = readFileSync(new URL('client-rsa2048-by-p256.pem', FIXTURES), 'utf8');

const ISSUER = expect.stringMatching(/^CN=/) as string;
const FIRST = addressOf(1);
const SECOND = addressOf(2);

interface Shown {
  readonly id: string;
  readonly origin: string;
  readonly state: string;
  readonly purpose: string;
  readonly pem: string;
  readonly sha256: string;
  readonly keySha256: string | null;
  readonly issuer: string | null;
  readonly key: string | null;
  readonly nodeId: string | null;
  readonly sightings: readonly { host: string; nickname: string; trust: string; goneAt: string | null }[];
}

let app: JobsApp;
afterEach(() => app.close());

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const line = (nickname: string, trust: string, pem: string): string =>
  `${base64(nickname)} ${trust} ${new X509Certificate(pem).raw.toString('base64')}\n`;

const shown = async (query = '', agent = app.admin): Promise<Shown[]> =>
  (await agent.get(`/v1/certificates${query}`).expect(200)).body.items as Shown[];
const scan = () => app.tick('scan-certificates');
const events = async (kind: string): Promise<Record<string, unknown>[]> =>
  (await app.database.read.manager.find(AuditEventRow, { where: { kind }, order: { id: 'ASC' } })).map(
    ({ data }) => data as Record<string, unknown>,
  );

/** An onboarded cluster whose hosts report the same certificates as real ones would. */
const onboarded = async (start?: Start): Promise<readonly Shown[]> => {
  app = await startJobsApp(start ? { start } : {});
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  const { nodes } = (await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body;
  const issued = await shown();
  for (const { id, address } of nodes as { id: string; address: string }[]) {
    const own = issued.find(({ nodeId }) => nodeId === id);
    app.hosts.cluster.databases.set(address, line('Cluster Cert', 'u,u,u', own?.pem ?? ''));
  }
  return issued;
};

onEachDatabase('the inventory of certificates', (start) => {
  it('records where our certificates are installed, changes no host, and logs each sighting once', async () => {
    const issued = await onboarded(start);
    expect(issued.map(({ issuer, key }) => [issuer, key])).toEqual(issued.map(() => [ISSUER, 'EC prime256v1']));
    const before = app.hosts.changes.length;
    await scan();
    await scan();
    expect(app.hosts.changes).toHaveLength(before);
    const items = await shown('?origin=ours');
    expect(items.map(({ id }) => id).toSorted()).toEqual(issued.map(({ id }) => id).toSorted());
    for (const { sightings } of items)
      expect(sightings).toMatchObject([{ nickname: 'Cluster Cert', trust: 'u,u,u', goneAt: null }]);
    const seen = await events('certificate.seen');
    expect(seen.map(({ sha256, keySha256, movedFrom }) => [sha256, keySha256, movedFrom]).toSorted()).toEqual(
      issued.map(({ sha256, keySha256 }) => [sha256, keySha256, []]).toSorted(),
    );
  });

  it('scans new hosts first, then the longest overdue, so that no host of a large fleet is skipped', async () => {
    await onboarded(start);
    const store = app.umpire.app.get(SightingsStore, { strict: false });
    const now = app.clock.now();
    const nextIs = (hostId: string, minutes: number) =>
      app.database.write((tx) =>
        store.keepScan(tx, {
          hostId,
          scannedAt: now,
          seenAt: now,
          nextAt: plus(now, minutes * MINUTE_MS),
          finding: null,
        }),
      );
    const due = async (limit: number) =>
      (await store.due(app.database.read, now, limit)).map(({ host }) => host.address);
    expect((await due(3)).toSorted()).toEqual([FIRST, SECOND, ARBITER_ADDRESS].toSorted());
    const { nodes } = (await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body;
    const [one, other] = (nodes as { id: string; address: string }[]).toSorted((a, b) => (a.id < b.id ? -1 : 1));
    if (!one || !other) throw new Error('there are no nodes');
    await nextIs(app.arbiterId, 5);
    await nextIs(one.id, -1);
    expect(await due(1)).toEqual([other.address]);
    await nextIs(other.id, -2);
    expect(await due(1)).toEqual([other.address]);
    expect(await due(3)).toEqual([other.address, one.address]);
  });

  it('lists stock and foreign certificates with their locations', async () => {
    await onboarded(start);
    app.hosts.cluster.databases.set(
      ARBITER_ADDRESS,
      line('QNet CA', 'CT,,', STOCK_CA) + line('QNetd Cert', 'u,u,u', STOCK_SERVER) + line('x', ',,', FOREIGN),
    );
    await scan();
    const found = (await shown('?state=found')).map(({ origin, purpose, sightings }) => [
      origin,
      purpose,
      sightings[0]?.host,
      sightings[0]?.nickname,
    ]);
    expect(found.toSorted()).toEqual([
      ['foreign', 'unknown', ARBITER_ADDRESS, 'x'],
      ['stock', 'ca', ARBITER_ADDRESS, 'QNet CA'],
      ['stock', 'server', ARBITER_ADDRESS, 'QNetd Cert'],
    ]);
    expect(await shown('?origin=stock')).toHaveLength(2);
    expect(await shown('?origin=stock&purpose=server')).toHaveLength(1);
    expect(await shown(`?origin=foreign&arbiterId=${app.arbiterId}`)).toHaveLength(1);
    expect(await shown(`?arbiterId=${app.customerId}`)).toHaveLength(0);
    expect(await shown('?state=installed')).toHaveLength(2);
    await app.admin.get('/v1/certificates?origin=theirs').expect(400);
  });
});

describe('the inventory of certificates', () => {
  it('merges issued and found certificates into one paged list', async () => {
    await onboarded();
    app.hosts.cluster.databases.set(ARBITER_ADDRESS, line('QNet CA', 'CT,,', STOCK_CA) + line('x', ',,', FOREIGN));
    await scan();
    const ids: string[] = [];
    for (let cursor = ''; ;) {
      const { body } = await app.admin.get(`/v1/certificates?limit=1${cursor && `&cursor=${cursor}`}`).expect(200);
      ids.push(...body.items.map(({ id }: Shown) => id));
      if (body.nextCursor === null) break;
      cursor = encodeURIComponent(body.nextCursor);
    }
    expect(ids).toEqual((await shown()).map(({ id }) => id));
    expect(ids).toEqual(ids.toSorted().toReversed());
    expect(new Set(ids).size).toBe(4);
  });

  it('shows a customer the certificates on its own nodes, but not those of the arbiter or other customers', async () => {
    await onboarded();
    app.hosts.cluster.databases.set(ARBITER_ADDRESS, line('QNet CA', 'CT,,', STOCK_CA));
    app.hosts.cluster.databases.set(FIRST, line('x', ',,', FOREIGN));
    await scan();
    const owner = (await app.tokenFor({ scopes: ['read'], customerId: app.customerId })).agent;
    expect((await shown('?state=found', owner)).map(({ origin }) => origin)).toEqual(['foreign']);
    const other = (await app.tokenFor({ scopes: ['read'], customerId: await app.customer('Another') })).agent;
    expect(await shown('', other)).toEqual([]);
    expect((await other.get('/v1/authorities').expect(200)).body.items).toEqual([]);
    expect((await app.admin.get('/v1/authorities').expect(200)).body.items).toMatchObject([
      {
        arbiterId: app.arbiterId,
        generation: 1,
        revocationList: null,
        serial: expect.stringMatching(/^[0-9a-f]{32,38}$/),
        key: 'EC prime256v1',
        keyUri: null,
        issuingSince: expect.any(String),
        retiringAt: null,
        distrustedAt: null,
      },
    ]);
  });

  it('reports a certificate that moves from one node to another', async () => {
    await onboarded();
    await scan();
    const moved = app.hosts.cluster.databases.get(FIRST) ?? '';
    app.hosts.cluster.databases.set(SECOND, moved);
    app.hosts.cluster.databases.set(FIRST, '');
    app.clock.advance(DAY_MS + MINUTE_MS);
    await scan();
    const last = (await events('certificate.seen')).at(-1);
    expect(last).toMatchObject({ host: SECOND, movedFrom: [`${FIRST} Cluster Cert`] });
    const places = (await shown('?origin=ours')).flatMap(({ sightings }) => sightings);
    expect(places.filter(({ goneAt }) => goneAt === null)).toMatchObject([{ host: SECOND }]);
    expect(places.filter(({ goneAt }) => goneAt !== null)).toHaveLength(2);
  });

  it('draws no conclusions from a failed scan, and retries after an hour', async () => {
    await onboarded();
    await scan();
    app.clock.advance(DAY_MS + MINUTE_MS);
    app.hosts.before('gather-certificates.sh', () => {
      throw new SshFailure('ssh_connect_timeout', FIRST as never);
    });
    await scan();
    const places = (await shown('?origin=ours')).flatMap(({ sightings }) => sightings);
    expect(places.map(({ goneAt }) => goneAt)).toEqual([null, null]);
    const asked = () => app.hosts.calls.filter(({ script }) => script === 'gather-certificates.sh').length;
    const before = asked();
    await scan();
    expect(asked()).toBe(before);
    app.clock.advance(61 * MINUTE_MS);
    await scan();
    expect(asked()).toBe(before + 3);
  });

  it('limits how many certificates it accepts from a node, and allows an arbiter many more', async () => {
    await onboarded();
    const invented = Array.from({ length: 60 }, (_, i) => `${base64(`x${i}`)} ,, ${base64('x'.repeat(60 + i))}\n`).join(
      '',
    );
    app.hosts.cluster.databases.set(FIRST, invented);
    app.hosts.cluster.databases.set(ARBITER_ADDRESS, invented);
    await scan();
    const found = (await shown('?state=found&limit=200')).flatMap(({ sightings }) => sightings);
    expect(found.map(({ host }) => host)).toEqual(Array.from({ length: 60 }, () => ARBITER_ADDRESS));
  });

  it('forgets a certificate a month after it was removed from its host', async () => {
    await onboarded();
    await scan();
    app.hosts.cluster.databases.set(FIRST, '');
    const places = async (days: number) => {
      app.clock.advance(days * DAY_MS + MINUTE_MS);
      await scan();
      return (await shown('?origin=ours')).flatMap(({ sightings }) => sightings.map(({ host }) => host)).toSorted();
    };
    expect(await places(1)).toEqual([FIRST, SECOND]);
    expect(await places(29)).toEqual([FIRST, SECOND]);
    expect(await places(2)).toEqual([SECOND]);
  });
});

onEachDatabase('the expiry of a certificate', (start) => {
  it('is recorded once in the audit log, and shown in the API (invariant 17)', async () => {
    const issued = await onboarded(start);
    await scan();
    expect(await events('certificate.expired')).toEqual([]);
    app.clock.advance(366 * DAY_MS);
    await scan();
    await scan();
    const expired = await events('certificate.expired');
    const fingerprints = ({ sha256, keySha256 }: { sha256?: unknown; keySha256?: unknown }) => [sha256, keySha256];
    expect(expired.map(fingerprints).toSorted()).toEqual(issued.map(fingerprints).toSorted());
    expect(expired.map(({ state }) => state)).toEqual(['installed', 'installed']);
    const { items } = (await app.admin.get('/v1/certificates?origin=ours').expect(200)).body;
    expect(items.map(({ expiredAt }: { expiredAt: string | null }) => expiredAt)).not.toContain(null);
  });
});
