import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { PROJECT } from '../../machine/build.ts';
import { directoryForEachTest, forEachTest } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';
import { ALLOWED } from '../delivery/receiver.ts';
import { onEachDatabase } from '../each-database.ts';
import { exported, fillLog } from './filled-log.ts';
import { storedEvents } from './recomputed.ts';

interface FeedEvent {
  readonly seq: number;
  readonly customerId: string | null;
}

const allSeqs = async (app: TestApp): Promise<number[]> =>
  (await storedEvents(app.database.read.manager)).map(({ seq }) => Number(seq));

onEachDatabase('a receiver of the audit log', (start) => {
  const web = forEachTest(startWebServer);
  const app = forEachTest(() => start({ config: ALLOWED }));

  const subscribe = (more: object = {}) =>
    app.admin
      .post('/v1/webhooks')
      .send({ name: 'SIEM', url: `http://127.0.0.1:${web.port}/`, events: ['audit.events'], ...more });
  const accepted: FeedEvent[] = [];
  const answerWith = (status: number): void => {
    web.answer = (response, { body }) => {
      if (status === 200)
        accepted.push(...((JSON.parse(body) as { data: { events?: FeedEvent[] } }).data.events ?? []));
      response.writeHead(status).end();
    };
  };
  const round = async (ms: number): Promise<void> => {
    app.clock.advance(ms);
    await app.tick('send-audit-log', 'deliver-notices');
    const underWay = () => app.database.read.manager.query('SELECT id FROM deliveries WHERE claim IS NOT NULL');
    await expect.poll(underWay).toEqual([]);
  };
  const receive = async (rounds: number, ms = 2_000): Promise<FeedEvent[]> => {
    for (let left = rounds; left > 0; left -= 1) await round(ms);
    return accepted.splice(0);
  };

  it('gets every event once and in order, with names and a severity, and then nothing', async () => {
    answerWith(200);
    await fillLog(app, [null], [450]);
    await subscribe().expect(201);
    await app.customer('Acme');
    const events = await receive(5);
    expect(events.map(({ seq }) => seq)).toEqual(await allSeqs(app));
    expect(events.at(-1)).toMatchObject({
      kind: 'customer.created',
      actorName: 'first admin token',
      customerName: 'Acme',
      severity: 4,
    });
    expect(web.seen).toHaveLength(3);
  });

  it.each([503, 400])('misses nothing in two days of answers with %i', async (status) => {
    await subscribe().expect(201);
    answerWith(200);
    const before = await receive(1);
    answerWith(status);
    for (let hour = 0; hour < 12; hour += 1) {
      await app.customer(`Customer ${hour}`);
      await round(4 * HOUR_MS);
    }
    expect(web.seen.length).toBeGreaterThan(5);
    answerWith(200);
    expect([...before, ...(await receive(5, 5 * HOUR_MS))].map(({ seq }) => seq)).toEqual(await allSeqs(app));
  });

  it('is not flooded if it rejects a message', async () => {
    await subscribe().expect(201);
    answerWith(400);
    await receive(9, MINUTE_MS);
    expect(web.seen).toHaveLength(1);
  });

  it('gets nothing about another customer', async () => {
    const [customerId, other] = [await app.customer('Mine'), await app.customer('Other')];
    await fillLog(app, [customerId, other], [40]);
    await subscribe({ customerId }).expect(201);
    answerWith(200);
    const events = await receive(2);
    expect(events.filter((event) => event.customerId === customerId).length).toBeGreaterThan(20);
    expect(JSON.stringify(events)).not.toMatch(new RegExp(`${other}|Other`));
  });

  it('must have asked for it, and cannot be a chat or a mailbox', async () => {
    await subscribe({ events: undefined }).expect(201);
    await subscribe({ format: 'slack' }).expect(400, /Only the formats umpire and template/);
    const mailbox = { address: 'noc@msp.example', events: ['audit.events'] };
    await app.admin
      .post('/v1/mail-recipients')
      .send(mailbox)
      .expect(400, /only a webhook/);
    await receive(2);
    expect(web.seen).toEqual([]);
  });
});

describe('the audit log reaches a SIEM', () => {
  const directory = directoryForEachTest();
  const web = forEachTest(startWebServer);

  it('from where it was after a restart', async () => {
    const options = { config: ALLOWED, dataDirectory: directory };
    const seqs = () =>
      web.seen
        .flatMap(({ body }) => (JSON.parse(body) as { data: { events?: FeedEvent[] } }).data.events ?? [])
        .map(({ seq }) => seq);
    const untilComplete = (app: TestApp) =>
      vi.waitFor(async () => {
        await app.tick('send-audit-log', 'deliver-notices');
        expect([...new Set(seqs())]).toEqual(await allSeqs(app));
      }, 10_000);
    const first = await startApp(options);
    using user = new User({ UMPIRE_URL: first.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect(await user.run('notify', `http://127.0.0.1:${web.port}/`, '--audit-log')).toMatchObject({ exitCode: 0 });
    await untilComplete(first);
    await first.customer('Before the stop');
    await first.stop();
    const second = await startApp({ ...options, clock: first.clock });
    onTestFinished(() => second.close());
    await second.customer('After the start');
    await untilComplete(second);
    expect(seqs().filter((seq) => seq === 0)).toHaveLength(1);
  });

  it('as CEF through rsyslog, with the recipe of the manual', { tags: 'rsyslog' }, async () => {
    const app = await startApp();
    onTestFinished(() => app.close());
    const fileIn = (name: string): string => join(directory, name);
    const read = (name: string): string => readFileSync(fileIn(name), { encoding: 'utf8', flag: 'a+' });
    writeFileSync(fileIn('header'), `Authorization: Bearer ${ADMIN_TOKEN}\n`);
    writeFileSync(
      fileIn('rsyslog.conf'),
      `global(maxMessageSize="64k" parser.escapeControlCharactersOnReceive="off")
      module(load="imtcp")
      input(type="imtcp" address="127.0.0.1" port="0" listenPortFileName="${fileIn('port')}")
      template(name="cef" type="string" string="%msg%\\n")
      if $programname == "umpire" then action(type="omfile" file="${fileIn('siem.log')}" template="cef")`,
    );
    const rsyslog = spawn('/usr/sbin/rsyslogd', ['-n', '-f', fileIn('rsyslog.conf'), '-i', fileIn('pid')]);
    onTestFinished(async () => void (rsyslog.kill() && (await once(rsyslog, 'exit'))));
    await expect.poll(() => read('port'), { timeout: 20_000 }).not.toBe('');
    const recipe = (
      /```bash\n([^`]*last-seq[^`]*)```/.exec(readFileSync(join(PROJECT, 'docs/formats.md'), 'utf8'))?.[1] ?? 'false'
    )
      .replace('https://umpire.example', app.url)
      .replace('siem.example --port 514', `127.0.0.1 --port ${read('port').trim()}`);
    for (const events of [[30], [], [20]]) {
      await fillLog(app, [null], events);
      await promisify(execFile)('sh', ['-c', recipe], { cwd: directory });
      await expect
        .poll(() => read('siem.log'), { timeout: 20_000 })
        .toBe((await exported(app.admin, 'format=cef')).toString());
    }
  });
});
