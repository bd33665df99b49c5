/** @module-tag chromium */
/** @module-tag thorough */
import { expect, it } from 'vitest';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { Installation } from '../pictures/installation.ts';

const PLAN = { customer: 'Bakery', name: 'duo', nodes: 'pve', subnet: '10.1.0', guests: [] };

it('a simulated node with a revoked certificate keeps its vote until it reboots, and is named', async () => {
  await using installation = await Installation.start(Date.now());
  const { site, clusterId } = await installation.onboard(PLAN);
  const [, node] = site.nodes;
  const shown = async (path: string) => (await installation.app.admin.get(`/v1/${path}`).expect(200)).body;
  const expectState = async (state: string): Promise<void> => {
    await installation.pass(MINUTE_MS, 5 * MINUTE_MS, MINUTE_MS);
    expect((await shown(`clusters/${clusterId}/vote`)).state).toBe(state);
    expect((await shown('incidents?state=open')).items).toMatchObject([
      { diagnosis: { what: 'The certificate of pve2 was revoked.' } },
    ]);
  };
  const { items } = await shown(`certificates?clusterId=${clusterId}&state=installed`);
  const { nodes } = await shown(`clusters/${clusterId}`);
  const { id } = items.find(({ nodeId }: { nodeId: string }) => nodeId === nodes[1].id);
  await installation.runJob({ kind: 'revoke', clusterId, options: { certificateId: id, reason: 'keyCompromise' } });
  await expectState('ok');
  await using browser = await launchBrowser();
  const admin = await Visitor.of(browser, installation.app.url);
  await admin.signIn(ADMIN_TOKEN, `/clusters/${clusterId}`);
  await admin.sees('The certificate of pve2 was revoked.');
  await admin.click(/^Announce a reboot/);
  await admin.sees('A reboot can stop the cluster. The certificate of pve2 was revoked.');
  await browser.close();
  site.switchOff(node, 'shutdown');
  site.switchOn(node);
  await expectState('at-risk');
  await installation.runJob({ kind: 'rotate', clusterId });
  expect(site.hasVote).toBe(true);
});
