import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { campaignOnce } from './campaign.ts';
import type { JobView } from './client.ts';
import { handshakeOf } from './shown-certificates.ts';
import { StepPauses } from './step-pauses.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

/** The first is the canary. */
const NAMES = ['duo', 'pair'];
/** Both clusters belong to one customer. */
const BOTH_AT_ONCE = { canaries: 2, perArbiter: 2, perCustomer: 2 };
const CAMPAIGN_MS = 300_000;
const NODES_DATABASE = '/etc/corosync/qdevice/net/nssdb';
const ARBITERS_DATABASE = '/etc/corosync/qnetd/nssdb';
/** A device whose connection fails tries again within 8 s. */
const TRIES = 8;
const PAUSE_MS = 1_000;
/** Retrying without a pause would starve the nodes of CPU. */
const BETWEEN_TRIES_MS = 500;

type Members = Readonly<Record<string, number>>;

interface CampaignView {
  readonly id: string;
  readonly state: string;
  readonly stoppedBecause: { code: string; message: string } | null;
  readonly progress: { readonly members: Members };
  readonly rollover: {
    readonly phase: string;
    readonly fromCaId: string;
    readonly toCaId: string;
    readonly phases: readonly { phase: string; state: string; members: Members }[];
  };
}
interface CertificateView {
  readonly caId: string;
  readonly serial: string;
  readonly purpose: string;
}

/** The nicknames of the CAs in an NSS database that have any trust, with their flags. */
const trustedOn = async (host: LabHost, directory: string): Promise<string[]> => {
  const { stdout } = await host.run(
    `certutil -L -d sql:${directory} | sed -n 's/^\\(QNet CA[ 0-9]*[^ ]\\)  */\\1 /p' | sort`,
  );
  return stdout
    .trim()
    .split('\n')
    .map((line) => line.trim());
};

const pauses = new StepPauses();
const PAUSING = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: pauses.listener };

describeWorld('A campaign', PAUSING, (world) => {
  const ids = new Map<string, string>();
  const allNodes = () =>
    NAMES.flatMap((name) =>
      world()
        .lab.cluster(name)
        .nodes.map((node) => ({ name, node })),
    );
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');

  const installed = async (cluster?: string): Promise<CertificateView[]> => {
    const filter = cluster === undefined ? '' : `&clusterId=${ids.get(cluster)}`;
    return (await world().client.get<{ items: CertificateView[] }>(`/v1/certificates?state=installed${filter}`)).items;
  };
  const issuersOf = async (cluster?: string): Promise<string[]> => (await installed(cluster)).map(({ caId }) => caId);

  /** Whether the node and qnetd accept each other now, as they would on connecting. Retries like a device. */
  const connects = async (name: string, node: LabHost): Promise<boolean> => {
    for (let tries = 1; tries <= TRIES; tries += 1) {
      if ((await handshakeOf(world().lab, node, name).catch(String)) === 'accepted') return true;
      await pause(PAUSE_MS);
    }
    return false;
  };

  /** Makes the nodes try to connect, one after the other, for as long as the work lasts. */
  const whileAllConnect = async <T>(
    work: () => Promise<T>,
  ): Promise<{ result: T; tries: number; refused: string[] }> => {
    let isOver = false;
    const refused: string[] = [];
    let tries = 0;
    const loop = async (): Promise<void> => {
      for (;;)
        for (const { name, node } of allNodes()) {
          if (isOver) return;
          tries += 1;
          if (!(await connects(name, node))) refused.push(node.name);
          await pause(BETWEEN_TRIES_MS);
        }
    };
    const trying = loop();
    const result = await work().finally(() => (isOver = true));
    await trying;
    return { result, tries, refused };
  };

  const start = (body: object): Promise<CampaignView> =>
    world().client.post('/v1/campaigns', { reason: 'a test', ...body });
  const startRollover = (pace: object): Promise<CampaignView> =>
    start({ kind: 'ca-rollover', arbiterId: world().inventory.arbiterId, pace });

  /** Waits until no new job starts, and the running ones have ended. */
  const endOf = (id: string): Promise<CampaignView> => {
    const isOver = ({ state, progress }: CampaignView) => state !== 'running' && progress.members['under-way'] === 0;
    return campaignOnce(world().client, id, isOver, CAMPAIGN_MS);
  };

  /** Holds the next job that comes to this step. */
  const holdAt = (step: string | null): void => pauses.set(world().service, step);
  const untilHeld = () => expect.poll(() => pauses.isPaused, { timeout: CAMPAIGN_MS }).toBe(true);
  const killWhenHeld = async (): Promise<void> => {
    await untilHeld();
    await world().service.restart();
  };

  beforeAll(async () => {
    const { inventory } = world();
    done(await inventory.prepareArbiter());
    for (const name of NAMES) ids.set(name, await inventory.register(name));
    for (const job of await Promise.all([...ids.values()].map((id) => inventory.onboard(id)))) done(job);
  });

  /** Kills the service in the first phase, and aborts when only the canary has certificates of the new CA. */
  const abortedRollover = async (): Promise<CampaignView['rollover']> => {
    const { client, inventory } = world();
    holdAt('trust-authority');
    const { id, rollover } = await startRollover({ canaries: 1 });
    const { fromCaId, toCaId } = rollover;
    await killWhenHeld();
    holdAt('record-rotation');
    await untilHeld();
    await client.post(`/v1/campaigns/${id}/abort`);
    holdAt(null);
    await endOf(id);
    expect([await issuersOf('duo'), await issuersOf('pair')]).toEqual([
      [toCaId, toCaId],
      [fromCaId, fromCaId],
    ]);
    for (const { name, node } of allNodes()) expect(await connects(name, node), node.name).toBe(true);
    // The old one issues again.
    done(await client.run({ kind: 'rotate', clusterId: ids.get('duo') }));
    expect(await issuersOf('duo')).toEqual([fromCaId, fromCaId]);
    const distrust = { kind: 'distrust-ca', arbiterId: inventory.arbiterId, options: { caId: fromCaId } };
    const { status, body } = await client.ask<JobView>('POST', '/v1/jobs', distrust);
    expect([status, body.findings[0]?.code]).toEqual([409, 'ca_issues']);
    return rollover;
  };

  it('that replaces the CA survives an abort and a kill in each phase: every connection is accepted throughout, no node is inquorate, and only the restart of qnetd costs a vote (invariants 1, 5, 8, 18)', async () => {
    const { client, lab } = world();
    const { result, record } = await watched(world(), NAMES, () =>
      whileAllConnect(async () => {
        const { toCaId } = await abortedRollover();
        const { id, rollover } = await startRollover(BOTH_AT_ONCE);
        expect(rollover.toCaId).toBe(toCaId);
        for (const step of ['adopt-certificate', 'replace-server-certificate', 'distrust-authority']) {
          holdAt(step);
          await killWhenHeld();
        }
        return endOf(id);
      }),
    );
    const { state, rollover } = result.result;
    expect(state, JSON.stringify(result.result)).toBe('done');
    expect(result.refused).toEqual([]);
    expect(result.tries).toBeGreaterThan(50);
    for (const phase of rollover.phases)
      expect(phase).toMatchObject({ state: 'done', members: { failed: 0, refused: 0, waiting: 0 } });
    // At most while qnetd reads its new certificate.
    for (const node of record.nodes) expect(record.withoutDeviceVote(node).length, node).toBeLessThanOrEqual(1);

    expect(await trustedOn(lab.arbiter, ARBITERS_DATABASE)).toEqual(['QNet CA 2 T,,']);
    for (const { node } of allNodes())
      expect(await trustedOn(node, NODES_DATABASE), node.name).toEqual(['QNet CA 2 C,,']);
    expect(await issuersOf()).toEqual(lab.allHosts.map(() => rollover.toCaId));

    await watched(world(), NAMES, async () => {
      await lab.arbiter.run(
        'systemctl restart corosync-qnetd; systemctl show -p MainPID --value corosync-qnetd >/run/umpire/qnetd',
      );
      for (const clusterId of ids.values()) done(await client.run({ kind: 'verify', clusterId }));
    });
  });
});
