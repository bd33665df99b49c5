/** @module-tag thorough */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ROUTINE_DIGESTS } from '../../src/corosync/scripts.ts';
import { Readiness } from '../../src/health/readiness.ts';
import { DAY_MS, HOUR_MS } from '../../src/kernel/time.ts';
import { heartbeatOf } from '../../src/platform/config/heartbeat-config.ts';
import { User } from '../cli/user.ts';
import { PROJECT } from '../machine/build.ts';
import { freePort } from '../machine/free-port.ts';
import { forAllTests } from '../runner/set-up.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from './app.ts';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from './changes/jobs-app.ts';
import { ANNA, prepareRestriction } from './changes/restrictable.ts';
import { ALLOWED } from './delivery/receiver.ts';
import { runLine } from './onboardings/onboardings-app.ts';
import { patch } from './records/requests.ts';

/** What install.sh does before and after it switches versions. Both versions are this build, so they have the same support files. */
const INSTALLER = `
  set -eu
  . "$package/scripts/installation.sh"
  . "$package/scripts/next-steps.sh"
  SETTINGS=$HOME/umpire.env older=$package release=$package
  version_of() { echo "$version"; }
  admin_token() { echo ${ADMIN_TOKEN}; }
  if has_local_scraper; then was_scraped=yes; fi
  print_next_steps`;

const printedAfter = async (version: string, url: string, settings: readonly string[]): Promise<string> => {
  using root = new User({ package: PROJECT, node: process.execPath, url, version }, ['sh', '-c']);
  root.file('umpire.env', settings.join('\n'));
  const { exitCode, out, err } = await root.run(INSTALLER);
  expect({ exitCode, err }).toEqual({ exitCode: 0, err: '' });
  return out;
};

/** Words of each step that the installer and the changelog share. */
const STEPS = [
  'UMPIRE_METRICS_ALLOW',
  'umpire notify list',
  'Microsoft 365',
  'umpire restrict --sign',
  'single sign-on',
  'umpire maintenance list',
  'umpire keys separate',
  'umpire export',
  'umpire conformance NAME --now',
  'umpire invitations',
  'umpire notify monthly-test NAME on',
];

const stepsIn = (text: string): string[] =>
  STEPS.filter((step) => text.includes(step)).toSorted((a, b) => text.indexOf(a) - text.indexOf(b));

const MICROSOFT = 'UMPIRE_SMTP_URL=smtp://smtp.office365.com:587';
const OAUTH = 'UMPIRE_SMTP_OAUTH_URL=https://login.example/token';
const SINGLE_SIGN_ON = 'export UMPIRE_OIDC_ISSUER=https://login.example';

const planMaintenance = (app: TestApp, asked: object): Promise<string> => {
  const [from, to] = [DAY_MS, DAY_MS + HOUR_MS].map((ms) => new Date(app.clock.now() + ms).toISOString());
  return created(app.admin, '/v1/maintenance-windows', { from, to, reason: 'Work', ...asked });
};

const addTeams = async ({ admin }: TestApp, asked: object): Promise<string> => {
  const url = `http://127.0.0.1:${await freePort()}/hook`;
  return created(admin, '/v1/webhooks', { name: 'chat', format: 'teams', url, ...asked });
};

const startWithEveryStepLeft = async (): Promise<JobsApp> => {
  const address = { host: '127.0.0.1', port: await freePort() };
  const tunnels = { address, key: 'first', server: { runs: 'here', ...address } } as const;
  const heartbeat = heartbeatOf(`http://127.0.0.1:${await freePort()}/`, undefined);
  const app = await startJobsApp({ app: { config: { ...ALLOWED, tunnels, heartbeat } } });
  const { admin, clusterId, credentialId } = app;
  const nodes = await prepareRestriction(app);
  await app.ended(await app.onboard());
  expect(await nodes.run()).toMatchObject({ state: 'done' });
  await nodes.signScripts(ANNA, ROUTINE_DIGESTS.slice(1));
  await patch(admin, `/v1/ssh-credentials/${credentialId}`, { isShared: false }).expect(200);
  const jumpHost = { name: 'router', address: '192.0.2.1', hostKeyFingerprint: FINGERPRINT, credentialId };
  await created(admin, '/v1/jump-hosts', { ...jumpHost, customerId: await app.customer('Bank') });
  const { lines } = (await admin.post('/v1/invitations').send({ customer: 'Bakery', nodes: 2 }).expect(201)).body;
  await runLine(app, lines[0], 3);
  await planMaintenance(app, { clusterId });
  await addTeams(app, { monthlyTest: false, events: ['report.ready'] });
  await admin.get('/metrics').expect(200);
  return app;
};

describe('the steps that the installer prints', () => {
  describe('for an installation that needs them all', () => {
    const app = forAllTests(startWithEveryStepLeft);

    it('are those of the changelog, in its order', async () => {
      const printed = await printedAfter('1.2.0', app.url, [MICROSOFT, SINGLE_SIGN_ON]);
      expect(stepsIn(printed), printed).toEqual(STEPS);
      expect(printed).not.toContain('could not check');
      const [, release = ''] = readFileSync(join(PROJECT, 'CHANGELOG.md'), 'utf8').split(/^## 2\.0\.0$/m);
      expect(stepsIn(release.slice(0, release.indexOf('### Changed defaults')))).toEqual(STEPS);
    });

    it('are only the signature after version 2', async () => {
      const printed = await printedAfter('2.0.0', app.url, [MICROSOFT, SINGLE_SIGN_ON]);
      expect(stepsIn(printed)).toEqual(['umpire restrict --sign']);
    });

    it('name the one whose request has failed, and keep the others', async () => {
      const failing = vi.spyOn(Readiness.prototype, 'failures').mockRejectedValue(new Error('broken'));
      onTestFinished(() => failing.mockRestore());
      const printed = await printedAfter('1.2.0', app.url, [MICROSOFT, SINGLE_SIGN_ON]);
      expect(stepsIn(printed)).toEqual(STEPS.filter((step) => step !== 'umpire notify list'));
      expect(printed).toMatch(/could not check these: the heartbeat\.\n.*\/manual\/changelog\n/);
    });
  });

  it('leave out what is done already, and do not need a cluster', async () => {
    const app = await startApp({ config: ALLOWED });
    onTestFinished(() => app.close());
    await planMaintenance(app, { customerId: await app.customer('Bank'), stopsCluster: true });
    await addTeams(app, { monthlyTest: true });
    const printed = await printedAfter('1.2.0', app.url, [MICROSOFT, OAUTH]);
    expect(stepsIn(printed)).toEqual(['umpire export']);
    expect(printed).toMatch(/Read what else an upgrade needs: \S+\/manual\/changelog\nNext, make this server/);
  });

  it('say what could not be checked if Umpire does not answer', async () => {
    const printed = await printedAfter('1.2.0', `http://127.0.0.1:${await freePort()}`, [SINGLE_SIGN_ON]);
    expect(stepsIn(printed)).toEqual(['single sign-on']);
    expect(printed).toContain(
      'could not check these: Prometheus, the heartbeat, the signature for restricted nodes, the gates of restricted nodes, ' +
        'planned maintenance, shared SSH keys, old fleet files, tunnels, invitations, Teams.',
    );
    expect(printed).toContain('/manual/changelog');
  });
});
