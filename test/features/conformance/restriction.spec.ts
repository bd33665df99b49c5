import { beforeAll, expect, it } from 'vitest';
import { inSeconds } from '../../../src/kernel/permit.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ANNA, NODES, prepareRestriction, BEN, type Restrictable } from '../changes/restrictable.ts';
import { onEachDatabase } from '../each-database.ts';
import { told } from '../fake-cluster.ts';
import { shown } from '../records/requests.ts';
import { startConformanceApp } from './conformance-app.ts';

const [, SECOND] = NODES;
const CODES = ['key_opens_no_shell', 'gate_as_recorded', 'sshd_respects_gate'];

onEachDatabase('conformance of a restricted cluster', (start) => {
  let cluster: Restrictable;

  const checks = async () => (await app.checkNow('clusters')).checks.filter(({ code }) => CODES.includes(code));
  const unmet = async () => (await checks()).filter(({ result }) => result !== 'met');
  const BY_RESTRICTING = { result: 'failed', mend: expect.stringContaining('umpire restrict ') };

  const app = forAllTests(() => startConformanceApp(start));
  beforeAll(async () => {
    cluster = await prepareRestriction(app);
  });

  it('is checked only once the cluster is restricted, and without a window', async () => {
    expect(await checks()).toEqual([]);
    await cluster.run();
    expect((await checks()).map(({ result }) => result)).toEqual(Array.from({ length: 6 }, () => 'met'));
  });

  it('fails if another key of Umpire opens a shell, but not for the key of a person', async () => {
    const { publicKey, fingerprint } = await shown(app.admin, `/v1/ssh-credentials/${app.credentialId}`);
    const keys = app.hosts.authorizedKeys
      .get(SECOND)
      ?.add(BEN.publicKey)
      .add(publicKey.replace(/ umpire.*/, ' old'));
    expect(await unmet()).toMatchObject([{ code: 'key_opens_no_shell', mend: expect.stringContaining(fingerprint) }]);
    keys?.delete(publicKey.replace(/ umpire.*/, ' old'));
    expect(await unmet()).toEqual([]);
  });

  it('fails for a setting of sshd that bypasses the gate, and is unknown if the keys cannot be read', async () => {
    const usual = app.hosts.printed.get(SECOND) ?? {};
    app.hosts.printed.set(SECOND, {
      ...usual,
      settings: told('acceptenv *\n'),
      keys: told('unread root /keys\nend\n'),
    });
    expect(await unmet()).toMatchObject([
      { code: 'key_opens_no_shell', result: 'unknown' },
      { code: 'sshd_respects_gate', result: 'failed' },
    ]);
    app.hosts.printed.set(SECOND, usual);
    expect(await unmet()).toEqual([]);
  });

  it('fails for a signer that somebody has added on a node', async () => {
    const gate = app.hosts.gates.get(SECOND);
    if (gate) gate.settings = { ...gate.settings, signers: [...gate.settings.signers, BEN.publicKey] };
    expect(await unmet()).toMatchObject([{ code: 'gate_as_recorded', ...BY_RESTRICTING }]);
    await cluster.openWindow();
    await cluster.run();
    expect(await unmet()).toEqual([]);
  });

  it('prints the line for root if a node knows no signer, because no job could repair that', async () => {
    const gate = app.hosts.gates.get(SECOND) ?? expect.fail();
    const { settings, routine } = gate;
    const key = ANNA.publicKey.split(' ', 2).join(' ');
    const command = `echo 'umpire ${key}' >>/etc/umpire-gate/signers`;
    // As after a restore of the node, from a time when only Ben could sign.
    gate.settings = { ...settings, signers: [BEN.publicKey] };
    gate.routine = BEN.sign(routine?.text ?? '');
    app.clock.advance(2 * HOUR_MS);
    expect(await unmet()).toMatchObject([{ code: 'gate_as_recorded', action: { command, hosts: [SECOND] } }]);
    gate.routine = undefined;
    expect(await unmet()).toContainEqual(
      expect.objectContaining({ result: 'failed', mend: expect.stringContaining(command) }),
    );
    Object.assign(gate, { settings, routine });
  });

  it.each([
    ['that lists the script of the check', (text: string) => text],
    ['that does not', (text: string) => text.replace('look-access.sh', 'other.sh')],
  ])('fails for a node that ignores the routine permit for a later one %s', async (_, change) => {
    const gate = app.hosts.gates.get(SECOND) ?? expect.fail();
    app.clock.advance(2 * HOUR_MS);
    gate.routine = ANNA.sign(
      change(gate.routine?.text ?? '').replace(/issued \d+/, `issued ${inSeconds(app.clock.now())}`),
    );
    expect((await unmet()).filter(({ result }) => result === 'failed')).toMatchObject([
      { code: 'gate_as_recorded', action: { command: 'umpire restrict --sign' } },
    ]);
    await cluster.signScripts();
    expect(await unmet()).toEqual([]);
  });

  it('fails for a node without the gate, which reconcile names too', async () => {
    await cluster.openWindow();
    app.hosts.gates.delete(SECOND);
    expect(await unmet()).toMatchObject(CODES.slice(0, 2).map((code) => ({ code, ...BY_RESTRICTING })));
    const unrestricted = async () =>
      (await cluster.plan({}, 'reconcile')).findings.filter(({ code }) => code === 'node_not_restricted');
    expect(await unrestricted()).toMatchObject([
      { subject: SECOND, action: { command: expect.stringMatching(/^umpire restrict /) } },
    ]);
    await cluster.run();
    expect([await unmet(), await unrestricted()]).toEqual([[], []]);
  });
});
