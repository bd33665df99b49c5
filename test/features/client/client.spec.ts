import { createServer, request as forward, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { AwaitsApproval, JobFailed, Refused, Umpire, Unreachable, type JobEvent } from '../../../client/umpire.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { refusing } from '../fake-hosts.ts';

/** Gets the service's answer, and returns true if it has dealt with it. */
type Trouble = (asked: IncomingMessage, answer: IncomingMessage, response: ServerResponse) => boolean;

describe('the client, through a proxy that can misbehave', () => {
  let umpire: Umpire;
  let troubles: Trouble[] = [];
  const proxy = createServer((asked, response) => {
    const upstream = forward(`${app.url}${asked.url}`, { method: asked.method, headers: asked.headers }, (answer) => {
      if (troubles[0]?.(asked, answer, response)) return void troubles.shift();
      answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers));
    });
    asked.pipe(upstream.on('error', () => response.destroy()));
  });
  const losesAnswer: Trouble = (_, answer, response) => (answer.resume(), response.destroy(), true);

  const app = forAllTests(startJobsApp);
  beforeAll(async () => {
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
    umpire = new Umpire({ url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/`, token: ADMIN_TOKEN });
  });
  afterEach(() => expect(troubles.splice(0)).toEqual([]));
  afterAll(() => proxy.close().closeAllConnections());

  it('creates a thing once although the first answer was lost, and reads all pages', async () => {
    troubles = [losesAnswer];
    await umpire.customers.create({ name: 'Once' });
    const names: string[] = [];
    for await (const { name } of umpire.customers.all({ limit: 1 })) names.push(name);
    expect(names).toEqual(['Once', 'The customer']);
  });

  it('waits as long as Retry-After says', async () => {
    const headers = { 'Content-Type': 'application/problem+json', 'Retry-After': '1' };
    troubles = [
      (_, answer, response) => (answer.resume(), response.writeHead(429, headers).end('{"status":429}'), true),
    ];
    const begun = performance.now();
    expect((await umpire.me.get()).scopes).toEqual(['admin']);
    expect(performance.now() - begun).toBeGreaterThan(990);
  });

  it('changes only the version that was read, and does not repeat a change whose answer was lost', async () => {
    const read = await umpire.customers.get(app.customerId);
    expect(await umpire.customers.update(app.customerId, { name: 'Renamed' })).toMatchObject({ version: 2 });
    await expect(umpire.customers.update(read, { name: 'Stale' })).rejects.toMatchObject({ status: 412 });
    troubles = [losesAnswer];
    await expect(umpire.customers.update(app.customerId, { name: 'Unsure' })).rejects.toBeInstanceOf(Unreachable);
  });

  it('throws a refusal with its findings and their remedies', async () => {
    const refusal: unknown = await umpire.jobs
      .run({ kind: 'verify', clusterId: app.clusterId })
      .catch((thrown: unknown) => thrown);
    expect(refusal).toBeInstanceOf(Refused);
    expect(refusal).toMatchObject({
      findings: [{ code: 'not_onboarded', remedy: expect.stringContaining('Run `umpire onboard` first') }],
    });
  });

  it('shows the change of corosync.conf and the undo of each step in a plan', async () => {
    const { changes, steps } = await umpire.jobs.plan({ kind: 'onboard', clusterId: app.clusterId });
    expect(changes).toMatchObject([
      { path: '/etc/corosync/corosync.conf', diff: expect.stringMatching(/^\+\s+model: net$/m) },
    ]);
    expect(steps).toContainEqual(
      expect.objectContaining({ name: 'request-key', title: 'Create a private key on the host', undo: 'Delete it' }),
    );
  });

  it('throws a job that was undone', async () => {
    app.hosts.before('request-key.sh', () => refusing('key_not_made', 'no space left'));
    await expect(umpire.jobs.run({ kind: 'onboard', clusterId: app.clusterId })).rejects.toBeInstanceOf(JobFailed);
    app.hosts.leave('request-key.sh');
  });

  it('follows a job to its end across a broken stream, and gets each event once', async () => {
    const breaksOff: Trouble = ({ url }, answer, response) => {
      if (!url?.endsWith('/events')) return false;
      response.writeHead(200, answer.headers);
      answer.once('data', (chunk: Buffer) => response.write(chunk, () => (response.destroy(), answer.destroy())));
      return true;
    };
    troubles = [breaksOff];
    const events: (JobEvent & { id?: string })[] = [];
    const job = await umpire.jobs.run(
      { kind: 'onboard', clusterId: app.clusterId },
      { onEvent: (event) => events.push(event) },
    );
    expect(job).toMatchObject({ state: 'done', arbiterName: 'north', askedBy: { kind: 'token' } });
    expect(events.map(({ id }) => Number(id))).toEqual(events.map((_, at) => at + 1));
    expect(events.at(-1)).toMatchObject({ event: 'job', data: { state: 'done', arbiterName: 'north' } });
  });

  it('says when a second person has to approve', async () => {
    await umpire.customers.update(app.customerId, { requiresApproval: true }, { ifMatch: '*' });
    await expect(umpire.jobs.run({ kind: 'offboard', clusterId: app.clusterId })).rejects.toBeInstanceOf(
      AwaitsApproval,
    );
  });
});
