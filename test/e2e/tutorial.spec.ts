import { afterAll, expect, it } from 'vitest';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';
import { startReceivers, type Receivers } from './manual/receivers.ts';
import { STRICTNESS } from './world.ts';

describeManual('tutorial', 'arbiter', (manual) => {
  let receivers: Receivers | undefined;
  afterAll(() => receivers?.close());
  const follow = (beginning: string, exitCode = 0) => manual.reader.follows('tutorial', beginning, { exitCode });
  const messages = () => receivers?.ntfy.seen.map(({ body }) => body) ?? [];

  it('installs', async () => {
    const { lab, reader } = manual;
    await manual.publishNames({
      'votes.msp.example': lab.arbiter.address,
      'pve-1.acme.example': lab.host('pve-1').address,
    });
    await manual.copyDebianPackage();
    expect(await follow('sudo apt install')).toContain('Signed in as anna');
    expect(await reader.follows('tutorial', 'sudo umpire install')).toMatch(/can open their tunnels[^]*is the arbiter/);
  });

  it('gives the cluster its vote (invariant 1)', async () => {
    const sampler = manual.lab.sampler(['pve']);
    await sampler.start();
    expect(await follow('umpire onboard')).toContain(
      'acme-pve (ACME) has its vote: ■■│ → ■■│◆, survives 1 loss instead of 0.',
    );
    (await sampler.stop()).assertNeverInquorate(STRICTNESS);
    expect(await manual.voteSourceOf('pve')).toBe('votes.msp.example:5410');
  });

  it('looks at it', async () => {
    expect(await follow('umpire vote')).toContain('3 of 3 votes');
    expect(await follow('umpire what-if')).toContain('keeps quorum on pve-1');
    expect(await follow('umpire open')).toMatch(/#link=[^]*ssh -N -L 8750:/);
  });

  it('sends a test', async () => {
    receivers = await startReceivers(manual);
    await manual.reader.types(`${manual.reader.takes('tutorial', 'sudo umpire notify')} --ca-file our-ca.pem`);
    expect(messages()).toHaveLength(1);
  });

  it('says what is broken and what to run, and the incident ends after that', async () => {
    const node = manual.lab.host('pve-2');
    await node.run('systemctl stop corosync-qdevice');
    await expect.poll(() => manual.reader.sees('umpire status'), PATIENTLY).toContain('No message yet');
    expect(messages()).toHaveLength(1);
    await expect.poll(() => messages().join(), PATIENTLY).toContain('The quorum device is not running on pve-2');
    const status = await follow('umpire status', 1);
    await manual.reader.types(/umpire start-device .+/.exec(status)?.[0] ?? 'false');
    await manual.reader.types('umpire wait acme-pve --for ok');
  });

  it('copies the key file', async () => {
    await follow('sudo cp');
    expect((await manual.server.run('stat -c %a /media/usb/umpire-kek')).stdout).toBe('600\n');
  });
});
