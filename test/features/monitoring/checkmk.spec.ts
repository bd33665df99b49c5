import assert from 'node:assert';
import { expect, it } from 'vitest';
import { Relay } from '../../cli/relay.ts';
import { User, type Ran } from '../../cli/user.ts';
import { freePort } from '../../machine/free-port.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startFleetApp } from '../overview/fleet-app.ts';

/*
 * From https://docs.checkmk.com/latest/en/localchecks.html: a line has four parts with exactly one space between them. The name is in
 * double quotes, and must be unique and without the signs below. Metrics are separated by bars, or are a minus. `\n` begins the details.
 */
const LINE = /^(?<state>[0-3]) "(?<name>[^`;~!$%^&*|\\'"<>?,()=]+)" (?<metrics>-|\w+=\d+(?:\|\w+=\d+)*) (?<text>\S.*)$/;

const servicesIn = ({ out }: Ran) => {
  expect(out.at(-1)).toBe('\n');
  const services = out
    .slice(0, -1)
    .split('\n')
    .map((line) => {
      const { state, name = '', metrics, text = '' } = LINE.exec(line)?.groups ?? assert.fail(line);
      const [summary, ...details] = text.split(String.raw`\n`);
      return { state: Number(state), name, metrics, summary, details };
    });
  expect(new Set(services.map(({ name }) => name)).size).toBe(services.length);
  return services;
};

const app = forAllTests(startFleetApp);
const user = forAllTests(() => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN }));
const rename = (customer: string, name: string) =>
  app.admin
    .patch(`/v1/customers/${app.id(customer)}`)
    .set('If-Match', '*')
    .send({ name })
    .expect(200);

it('check --checkmk prints a service for each cluster from one request, with what Umpire says about it', async () => {
  await using relay = await Relay.to(app.url);
  using relayed = new User({ ...user.env, UMPIRE_URL: relay.url });
  const ran = await relayed.run('check', '--checkmk');
  expect([ran.exitCode, relay.paths]).toEqual([0, ['/v1/fleet/check']]);
  const services = servicesIn(ran);
  expect(services.map(({ state, name }) => `${state} ${name}`)).toEqual([
    '0 Umpire',
    '2 Umpire Spedition Krüger/pve',
    '1 Umpire Bäckerei Hansen/hansen-pve',
    '0 Umpire Spedition Krüger/lager-nord',
    '0 Umpire 100 Straße/pve',
  ]);
  const [lost] = (await app.admin.get('/v1/fleet/check').expect(200)).body.items;
  const next = lost.next.replace('/manual/', `${relay.url}/manual/`);
  expect(services[1]).toMatchObject({ summary: lost.summary, details: [`What to do: ${next}`] });
  expect(services[3]).toMatchObject({
    metrics: 'umpire_votes=3|umpire_arbiter_votes=1|umpire_losses_survived=1',
    details: [],
  });
  expect(servicesIn(await user.run('check', '--checkmk', '--customer', 'Bäckerei Hansen'))).toHaveLength(2);
});

it('check --checkmk keeps a name from becoming a state, a metric, a line, a section or HTML', async () => {
  await rename('Bäckerei Hansen', String.raw`O'Neil" x=1 \n0 "y" - <<<<host>>>> <b>(!!) | $HOME;`);
  const ran = await user.run('check', '--checkmk');
  expect(servicesIn(ran).map(({ name }) => name)).toContain('Umpire O Neil x 1 n0 y - host b HOME/hansen-pve');
  expect(servicesIn(ran)).toHaveLength(5);
  expect(ran.out).not.toMatch(/[<>]|\(!/);
});

it('check --checkmk keeps clusters apart whose names look alike, and the older one keeps its service', async () => {
  await rename('100% Straße', 'Spedition Krüger!');
  await app.vote('100% Straße/pve', 'lost');
  await app.vote('Spedition Krüger/pve', 'ok');
  expect(servicesIn(await user.run('check', '--checkmk')).map(({ state, name }) => `${state} ${name}`)).toEqual(
    expect.arrayContaining([
      '0 Umpire Spedition Krüger/pve',
      `2 Umpire Spedition Krüger/pve ${app.id('100% Straße/pve')}`,
    ]),
  );
});

it('check --checkmk prints no figure that is unknown', async () => {
  app.clock.advance(3_600_000);
  expect(servicesIn(await user.run('check', '--checkmk'))[1]).toMatchObject({ state: 3, metrics: '-' });
});

it('check --checkmk reports its own failure as a service', async () => {
  using away = new User({ ...user.env, UMPIRE_URL: `http://127.0.0.1:${await freePort()}` });
  const failures = [
    [await away.run('check', '--checkmk'), 0, /votes continue/],
    [await user.run('check', '--checkmk', '--customer', String.raw`<b>\n(!)`), 0, /‹b›\/n\( ! \)/],
    [await user.run('check', '--checkmk', 'pve'), 3, /Leave out the name/],
    [await user.run('check', '--checkmk', '--wrong'), 3, /--wrong/],
  ] as const;
  for (const [ran, exitCode, why] of failures)
    expect([ran.exitCode, servicesIn(ran)]).toEqual([
      exitCode,
      [{ state: 3, name: 'Umpire', metrics: '-', summary: expect.stringMatching(why), details: [] }],
    ]);
});
