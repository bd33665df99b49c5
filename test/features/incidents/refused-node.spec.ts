import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { Installation } from '../pictures/installation.ts';

const PLAN = { customer: 'Bakery', name: 'duo', nodes: 'pve', subnet: '10.1.0', guests: [] };

describe('a node whose certificate was revoked, and whose connection was ended', () => {
  let installation: Installation;
  let clusterId: string;
  const shown = async (path: string) => (await installation.app.admin.get(`/v1/${path}`).expect(200)).body;
  beforeEach(async () => {
    installation = await Installation.start(Date.now());
    ({ clusterId } = await installation.onboard(PLAN));
    const { nodes } = await shown(`clusters/${clusterId}`);
    const options = { nodeId: nodes[1].id, reason: 'keyCompromise', now: true };
    await installation.runJob({ kind: 'revoke', clusterId, options });
    await installation.app.tick('check-conformance');
    await installation.pass(MINUTE_MS, 5 * MINUTE_MS, MINUTE_MS);
  });
  afterEach(() => installation[Symbol.asyncDispose]());

  it('has one incident, which ends with the repair', async () => {
    await installation.runJob({ kind: 'rotate', clusterId });
    await installation.pass(MINUTE_MS, 5 * MINUTE_MS, MINUTE_MS);
    expect((await shown('incidents')).items).toMatchObject([{ state: 'resolved' }]);
  });

  it('counts in the plans as it does in the vote (invariant 35)', async () => {
    for (const kind of ['rotate', 'offboard', 'reconcile']) {
      const { body } = await installation.app.admin.post('/v1/jobs').send({ kind, clusterId, dryRun: true });
      expect(body.quorum.now, kind).toMatchObject({ qdeviceVotes: 0, nodeLossesSurvived: 0 });
      if (kind === 'rotate') expect(body.quorum.after).toMatchObject({ qdeviceVotes: 1, nodeLossesSurvived: 1 });
    }
  });
});
