import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import { withoutDelays } from '../e2e/watched-alerts.ts';
import { startAlertmanager } from '../features/alerts/alertmanager.ts';
import { Lab } from '../lab/lab.ts';
import { startWebServer, type WebServer } from '../unit/platform/webhook/web-server.ts';
import { done, inLab } from './lab/in-lab.ts';

/*
 * How long it takes until a phone's service is called: after qnetd is stopped, and after Umpire itself is killed. The first is shown
 * as a ratio to the time between two checks of the arbiter, the second to the time between two heartbeats.
 */
const CHECK_MS = 5_000;
const BEAT_MS = 2_000;
const ROUNDS = 5;
const RESULT = 'bench-results/alarm.json';

/** @returns the milliseconds from the beginning of the cause until the phone hears these words */
const timeTo = async (phone: WebServer, words: string, cause: () => Promise<unknown>): Promise<number> => {
  const begun = performance.now();
  const known = phone.seen.length;
  await cause();
  while (!phone.seen.slice(known).some(({ body }) => body.includes(words))) {
    if (performance.now() - begun > 90_000) throw new Error(`the phone never heard "${words}"`);
    await wait(20);
  }
  return Math.round(performance.now() - begun);
};

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const phone = await startWebServer();
  const manager = await startAlertmanager(phone.port);
  const env = { UMPIRE_WEBHOOK_ALLOW: '127.0.0.0/8', UMPIRE_HEARTBEAT_URL: `${manager.url}/api/v2/alerts` };
  const service = await Service.start({ env });
  try {
    await withoutDelays(service.client);
    const inventory = await Inventory.begin(service.client, lab);
    done(await inventory.prepareArbiter());
    done(await inventory.onboard(await inventory.register('one')));
    await service.client.post('/v1/webhooks', {
      name: 'phone',
      format: 'ntfy',
      url: `http://127.0.0.1:${phone.port}/noc`,
    });
    await wait(10_000);
    const qnetd = (verb: string) => () => lab.host('arbiter').run(`systemctl ${verb} corosync-qnetd`);
    const [voteMs, deathMs]: [number[], number[]] = [[], []];
    for (let round = 0; round < ROUNDS; round += 1) {
      voteMs.push(await timeTo(phone, 'has a qnetd that is not running', qnetd('stop')));
      await timeTo(phone, 'Resolved: ', qnetd('start'));
      deathMs.push(await timeTo(phone, '"status":"resolved"', () => service.kill()));
      await timeTo(phone, '"status":"firing"', () => service.restart(env));
      // Each round begins at another moment between two checks.
      await wait(CHECK_MS * (1 + round / ROUNDS));
    }
    const ratios = { vote: Math.max(...voteMs) / CHECK_MS, death: Math.max(...deathMs) / BEAT_MS };
    const result = { voteMs, deathMs, ratios };
    process.stdout.write(`${JSON.stringify(result)}\n`);
    mkdirSync('bench-results', { recursive: true });
    writeFileSync(RESULT, `${JSON.stringify(result, null, 2)}\n`);
  } finally {
    await service.kill();
    await manager.stop();
    await phone.close();
  }
};

await inLab(['one:2'], import.meta.filename, measure);
