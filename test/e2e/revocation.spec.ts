import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import type { JobView } from './client.ts';
import { handshakeOf } from './shown-certificates.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

interface Shown {
  readonly id: string;
  readonly nodeId: string;
  readonly serial: string;
  readonly state: string;
  readonly sha256: string;
  readonly origin: string;
  readonly sightings: readonly { readonly host: string; readonly nickname: string; readonly goneAt: string | null }[];
}

const ARBITER_DATABASE = '/etc/corosync/qnetd/nssdb';
/** The lifetime of the NSS cache, plus a margin for a busy machine. */
const EFFECTIVE_MS = 90_000;

const tookMs = (job: JobView, step: string): number => {
  const found = job.steps.find(({ name }) => name === step);
  return Date.parse(found?.endedAt ?? '') - Date.parse(found?.startedAt ?? '');
};

describeWorld('A revocation', {}, (world) => {
  let id = '';

  const certificateOf = async (host: string): Promise<Shown> => {
    const { client, lab } = world();
    const { nodes } = await client.get<{ nodes: { id: string; address: string }[] }>(`/v1/clusters/${id}`);
    const nodeId = nodes.find(({ address }) => address === lab.host(host).address)?.id;
    const { items } = await client.get<{ items: Shown[] }>(`/v1/clusters/${id}/certificates`);
    const shown = items.find((item) => item.nodeId === nodeId && item.state === 'installed');
    if (!shown) throw new Error(`${host} has no certificate`);
    return shown;
  };
  const tried = (node: LabHost): Promise<string> => handshakeOf(world().lab, node, 'duo');
  /** Each connection with its port, which changes on a reconnect. */
  const connections = async (): Promise<string[]> => {
    const { stdout } = await world().lab.arbiter.run('corosync-qnetd-tool -l -v');
    return [...stdout.matchAll(/Client address:\s+(\S+)/g)].map(([, address]) => address ?? '');
  };
  const listNumber = async (): Promise<number | null> => {
    const { stdout } = await world().lab.arbiter.run(`crlutil -L -n 'QNet CA' -d sql:${ARBITER_DATABASE}`, {
      allowFailure: true,
    });
    const number = /CRL Number\n\s+Data: (\d+)/.exec(stdout)?.[1];
    return number === undefined ? null : Number(number);
  };
  const revoke = async (host: string, body: object): Promise<JobView> => {
    const { client } = world();
    const { id: certificateId } = await certificateOf(host);
    const { id: jobId } = await client.post<JobView>(`/v1/certificates/${certificateId}/revoke`, body);
    return client.jobEnd(jobId, { timeoutMs: 200_000 });
  };

  it('starts with a cluster', async () => {
    const { inventory } = world();
    const prepared = await inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    id = await inventory.register('duo');
    const job = await inventory.onboard(id);
    expect(job.state, stepsOf(job)).toBe('done');
  });

  it('blocks new handshakes within about a minute, with no inquorate moment and no connection touched (invariants 1, 27)', async () => {
    const { lab } = world();
    const before = await connections();
    const { result: job, record } = await watched(world(), ['duo'], () => revoke('duo-1', { reason: 'keyCompromise' }));
    expect(job.state, stepsOf(job)).toBe('done');
    expect(job.steps.map(({ finding }) => finding)).toEqual(job.steps.map(() => null));
    const effectiveMs = tookMs(job, 'prove-revocation');
    process.stdout.write(`refused ${effectiveMs} ms after the list was published\n`);
    expect(effectiveMs).toBeLessThan(EFFECTIVE_MS);
    expect(await tried(lab.host('duo-1'))).toContain('REVOKED_CERT_ALERT');
    expect(await tried(lab.host('duo-2'))).toBe('accepted');
    // An open connection outlives it: that is what "now" is for.
    expect(await connections()).toEqual(before);
    for (const node of record.nodes) expect(record.withoutDeviceVote(node), node).toEqual([]);
    expect(await world().client.vote(id)).toMatchObject({ state: 'ok' });
  });

  it('no longer affects a node with a new certificate, which reconnects', async () => {
    const { inventory, client } = world();
    const off = await inventory.offboard(id);
    expect(off.state, stepsOf(off)).toBe('done');
    const on = await inventory.onboard(id);
    expect(on.state, stepsOf(on)).toBe('done');
    expect(await client.vote(id)).toMatchObject({ state: 'ok' });
  });

  it('with "now" ends the one connection at once; the other node keeps its own, and its vote (invariants 1, 4, 7)', async () => {
    const { lab } = world();
    const before = await connections();
    const { result: job, record } = await watched(world(), ['duo'], () => revoke('duo-1', { now: true }));
    expect(job.state, stepsOf(job)).toBe('done');
    process.stdout.write(
      `refused ${tookMs(job, 'prove-revocation')} ms, connection ended ${tookMs(job, 'end-connection')} ms\n`,
    );
    const kept = await connections();
    expect(kept).toHaveLength(1);
    expect(before).toContain(kept[0]);
    expect(kept[0]).toContain(lab.host('duo-2').address);
    expect(record.withoutDeviceVote('duo-2')).toEqual([]);
    // The device retries every few seconds, and is refused each time.
    await pause(12_000);
    expect(await connections()).toEqual(kept);
    expect(await tried(lab.host('duo-2'))).toBe('accepted');
  });

  it('appears on the CA’s revocation list along with off-boarded certificates', async () => {
    const { client } = world();
    interface Authority {
      readonly revocationList: { number: number; entries: number; publishedAt: string | null };
    }
    const { items } = await client.get<{ items: Authority[] }>('/v1/authorities');
    expect(items).toHaveLength(1);
    // Two from the first onboarding, one of them by its offboarding, and one now.
    expect(items[0]?.revocationList.entries).toBe(3);
    expect(items[0]?.revocationList.publishedAt).not.toBeNull();
    expect(await listNumber()).toBe(items[0]?.revocationList.number);
  });

  it('is followed within a minute or two by a scan that locates every certificate', async () => {
    const { client, lab } = world();
    const sightings = async () => (await certificateOf('duo-2')).sightings;
    await expect.poll(sightings, { timeout: 150_000, interval: 2_000 }).not.toEqual([]);
    const shown = await certificateOf('duo-2');
    expect(shown.sightings[0]).toMatchObject({
      host: lab.host('duo-2').address,
      nickname: 'Cluster Cert',
      goneAt: null,
    });
    expect(shown.origin).toBe('ours');
    const { items } = await client.get<{ items: { kind: string; data: { sha256: string } }[] }>(
      '/v1/audit/events?kind=certificate.seen&limit=100',
    );
    expect(items.map(({ data }) => data.sha256)).toContain(shown.sha256);
  });

  it('stays in force when the other node is renewed, which keeps its vote (invariants 1, 17, 27)', async () => {
    const { client, lab } = world();
    const before = await certificateOf('duo-2');
    const options = { skipNodes: [lab.host('duo-1').address] };
    const { result: job, record } = await watched(world(), ['duo'], () =>
      client.run({ kind: 'rotate', clusterId: id, options }),
    );
    expect(job.state, stepsOf(job)).toBe('done');
    expect(record.withoutDeviceVote('duo-2')).toEqual([]);
    expect((await certificateOf('duo-2')).serial).not.toBe(before.serial);
    expect(await tried(lab.host('duo-2'))).toBe('accepted');
    expect(await tried(lab.host('duo-1'))).toMatch(/^closed/);
  });
});
