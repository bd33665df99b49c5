import { createHash } from 'node:crypto';
import { beforeAll, describe, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { created, eventually, FINGERPRINT, startJobsApp } from './jobs-app.ts';

interface Command {
  readonly id: string;
  readonly host: string;
  readonly step: string | null;
  readonly command: string;
  readonly stdoutSha256: string;
  readonly [field: string]: unknown;
}

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

/** Recomputed independently of the service: sorted keys, no whitespace, one line each. */
const digestOf = (commands: readonly Command[]): string =>
  sha256(
    commands
      .map((command) => ({ ...command, startedAt: Date.parse(String(command['startedAt'])) }))
      .map((command) => `${JSON.stringify(sorted(command))}\n`)
      .join(''),
  );
const sorted = (value: unknown): unknown =>
  typeof value === 'object' && value !== null
    ? Object.fromEntries(
        Object.entries(value)
          .toSorted(([a], [b]) => (a < b ? -1 : 1))
          .map(([key, inner]) => [key, sorted(inner)]),
      )
    : value;

describe('the evidence of a job', () => {
  let jobId: string;
  const app = forAllTests(startJobsApp);
  beforeAll(async () => {
    jobId = await app.onboard();
    await app.ended(jobId);
  });

  const evidence = async () => (await app.admin.get(`/v1/jobs/${jobId}/evidence`).expect(200)).body;

  it('lists the login, script and result of each command, and who requested the job from where', async () => {
    const { askedBy, approvedBy, commands, state } = await evidence();
    expect({ state, approvedBy }).toEqual({ state: 'done', approvedBy: null });
    expect(askedBy).toMatchObject({ kind: 'token', remoteAddress: expect.stringContaining('127.0.0.1') as string });
    const { body: credential } = await app.admin.get(`/v1/ssh-credentials/${app.credentialId}`).expect(200);
    expect(commands.length).toBeGreaterThan(10);
    for (const command of commands as Command[])
      expect(command).toMatchObject({
        login: { user: 'root', credential: credential.fingerprint, hostKey: FINGERPRINT },
        scriptSha256: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
      });
    const { body: transcript } = await app.admin.get(`/v1/jobs/${jobId}/transcript?limit=100`).expect(200);
    const short = (transcript.items as { id: string; stdout: string }[]).filter(({ stdout }) => stdout.length < 1_000);
    const shown = new Map((commands as Command[]).map(({ id, stdoutSha256 }) => [id, stdoutSha256]));
    // Anyone who has the output can verify it.
    for (const { id, stdout } of short) if (!/\uFFFD/u.test(stdout)) expect(shown.get(id)).toBe(sha256(stdout));
  });

  it('is anchored in the audit log when the job ends', async () => {
    const { commands, sha256: digest } = await evidence();
    expect(digest).toBe(digestOf(commands));
    const { body } = await app.admin.get('/v1/audit/events?kind=job.ended').expect(200);
    const { evidence: anchored } = body.items[0].data;
    expect(anchored.commands).toBeGreaterThan(10);
    // The commands that release the hosts after the job are not included.
    expect(anchored.sha256).toBe(digestOf(commands.slice(0, anchored.commands)));
  });

  it('names who requested and who approved the job’s campaign, to the customer too', async () => {
    const path = `/v1/customers/${app.customerId}`;
    await app.admin.patch(path).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
    const asker = await app.tokenFor({ scopes: ['operate'] });
    const second = await app.tokenFor({ scopes: ['operate'] });
    const asked = { kind: 'rotation', reason: 'new keys', selector: { everything: true } };
    const campaignId = await created(asker.agent, '/v1/campaigns', asked);
    await second.agent.post(`/v1/approvals/${campaignId}/approve`).expect(200);
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    const jobs = async () => (await agent.get('/v1/jobs?kind=rotate').expect(200)).body.items as { id: string }[];
    const [job] = await eventually(jobs, ({ length }) => length > 0);
    const { body } = await agent.get(`/v1/jobs/${job?.id}/evidence`).expect(200);
    expect(body.askedBy).toMatchObject({ kind: 'token', tokenId: asker.id, campaignId });
    expect(body.approvedBy).toMatchObject({ kind: 'token', tokenId: second.id });
    await app.ended(job?.id ?? '');
  });
});
