import { beforeAll, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import type { Conformance } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import { hasVote, untilVoted } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { TOKEN } from './service.ts';
import { StepPauses } from './step-pauses.ts';
import { describeWorld, stepsOf } from './world.ts';

const pauses = new StepPauses();
const PAUSING = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: pauses.listener };
const THOROUGH = { tags: 'thorough', timeout: 240_000 };
const PATIENTLY = { timeout: 90_000, interval: 250 };

/** The kernel must have seen the open connections, as on a host that has always tracked them. */
const TRACK = `nft add table inet site
  nft add chain inet site seen '{ type filter hook output priority -5; }'
  nft add rule inet site seen ct state established counter
  nft add chain inet site leaving '{ type filter hook output priority 0; }'`;
/** Like Proxmox VE's firewall, this lets open connections go on. */
const CLOSE = `for rule in 'oif lo accept' 'ct state established,related accept' 'ip daddr 10.77.1.0/24 accept' drop; do
  nft add rule inet site leaving $rule; done`;
const OPEN = 'nft flush chain inet site leaving';

describeWorld('A firewall that lets only the open connection through (invariant 52)', PAUSING, (world) => {
  let clusterId = '';
  const nodes = (): readonly LabHost[] => world().lab.cluster('duo').nodes;
  const second = (): LabHost => world().lab.host('duo-2');
  const onNodes = (line: string) => Promise.all(nodes().map((node) => node.run(line)));
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const rotation = () => ({ kind: 'rotate', arbiterId: world().inventory.arbiterId });
  const plan = () => world().client.post('/v1/jobs', { ...rotation(), dryRun: true });
  /** Each with its port, which changes on a reconnect. */
  const connections = async (): Promise<string> =>
    (await world().lab.arbiter.run("corosync-qnetd-tool -l | grep 'Client address' | sort")).stdout;
  const closedFor = ({ address }: LabHost) => ({
    code: 'arbiter_port_closed',
    subject: address,
    message: expect.stringMatching(new RegExp(`${address}.* cannot reach TCP port 5403`)) as unknown,
  });
  /** Runs the job, and does something right before one of its steps. */
  const runWith = async (request: object, step: string, meanwhile: () => Promise<unknown>): Promise<JobView> => {
    const { client, service } = world();
    pauses.set(service, step);
    const { id } = await client.post<JobView>('/v1/jobs', request);
    await expect.poll(() => pauses.isPaused, PATIENTLY).toBe(true);
    await meanwhile();
    pauses.set(service, null);
    return client.jobEnd(id, { timeoutMs: 200_000 });
  };

  beforeAll(async () => {
    const { inventory } = world();
    await onNodes(TRACK);
    done(await inventory.prepareArbiter());
    clusterId = await inventory.register('duo');
    done(await inventory.onboard(clusterId));
  }, 240_000);

  it('fails a check, which disturbs no vote and is met once the port is open', THOROUGH, async () => {
    const check = async () =>
      (await world().client.checked<Conformance>('clusters', clusterId)).checks.filter(
        ({ code }) => code === 'can_reconnect',
      );
    const before = await connections();
    await second().run(CLOSE);
    const mend = expect.stringMatching(/port 5403.*Open it for the nodes/) as unknown;
    await expect.poll(check, PATIENTLY).toMatchObject([{ result: 'met' }, { result: 'failed', mend }]);
    await second().run(
      `nft insert rule inet site leaving ip daddr ${world().lab.arbiter.address} tcp dport 5403 accept`,
    );
    expect(await check()).toMatchObject([{ result: 'met' }, { result: 'met' }]);
    expect(await connections()).toBe(before);
    await second().run(OPEN);
  });

  it('refuses the rotation of qnetd, and names the nodes and the port', THOROUGH, async () => {
    await onNodes(CLOSE);
    const planned = await plan();
    await onNodes(OPEN);
    expect(planned).toMatchObject({ allowed: false, findings: nodes().map(closedFor) });
  });

  it('undoes the rotation before the restart, if it is switched on after the plan', THOROUGH, async () => {
    const before = await connections();
    const job = await runWith(rotation(), 'replace-server-certificate', () => second().run(CLOSE));
    expect(job).toMatchObject({ state: 'undone', isVoteMissing: false, finding: closedFor(second()) });
    expect(await connections()).toBe(before);
    expect(await hasVote(second())).toBe(true);
  });

  it('keeps a device from being restarted', THOROUGH, async () => {
    const [first = second()] = nodes();
    await first.run(CLOSE);
    const before = await connections();
    const job = await world().client.run({ kind: 'rotate', clusterId, options: { proof: 'restart' } });
    expect(job).toMatchObject({ state: 'undone', finding: closedFor(first) });
    expect(await connections()).toBe(before);
  });

  it('does not let a job say that it has restored a vote that is missing', THOROUGH, async () => {
    const { client } = world();
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    await onNodes(OPEN);
    await expect.poll(async () => (await client.vote(clusterId)).state, PATIENTLY).toBe('ok');
    const job = await runWith(rotation(), 'note-clients', async () => {
      await second().run(`${CLOSE}; systemctl restart corosync-qdevice`);
      const [running] = (await client.get<{ items: JobView[] }>('/v1/jobs?state=running')).items;
      await client.post(`/v1/jobs/${running?.id}/cancel`);
    });
    expect(job).toMatchObject({ state: 'cancelled', isVoteMissing: true, finding: { code: 'vote_not_restored' } });
    const { out } = await user.run('watch', job.id);
    expect(out).toMatch(/the vote is missing on .*(duo-2|10\.77\.1\.2)/);
    expect(out).not.toContain('everything was restored');
    await onNodes(OPEN);
    await untilVoted(nodes());
  });

  it('allows the rotation once the port is open, also to replace a deleted certificate', THOROUGH, async () => {
    await onNodes(OPEN);
    await world().lab.arbiter.run("certutil -D -n 'QNetd Cert' -d sql:/etc/corosync/qnetd/nssdb");
    done(await world().client.run(rotation()));
    await untilVoted(nodes());
  });

  it('is no different from a node whose clock makes it refuse every certificate', THOROUGH, async () => {
    await second().setClockOffset(-30 * 86_400);
    const message = expect.stringContaining('SEC_ERROR_EXPIRED_CERTIFICATE') as unknown;
    expect(await plan()).toMatchObject({ allowed: false, findings: [{ code: 'handshake_failed', message }] });
  });
});
