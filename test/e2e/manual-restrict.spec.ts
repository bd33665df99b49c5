import { expect, it } from 'vitest';
import { describeManual, PATIENTLY } from './manual/describe-manual.ts';
import { PACKAGE } from './unpacked-package.ts';

describeManual('manual-restrict', 'server', (manual) => {
  const onNodes = (command: string): Promise<string[]> =>
    Promise.all(manual.lab.cluster('pve').nodes.map(async (node) => (await node.run(command)).stdout));
  const signersOnNodes = (): Promise<string[]> => onNodes("cut -d' ' -f4- /etc/umpire-gate/signers | xargs");
  const newKey = (file: string, name: string): Promise<string> =>
    manual.reader.types(`ssh-keygen -q -t ed25519 -N '' -C ${name} -f ${file}`);

  it('restricts a cluster', async () => {
    const { lab, reader } = manual;
    await manual.linkCommand();
    await reader.types('sudo umpire install');
    await manual.addArbiter();
    await reader.types(`umpire onboard --customer ACME root@${lab.host('pve-1').address}`);
    await newKey('.ssh/anna', 'anna');
    expect(await reader.follows('restrict', 'umpire restrict acme-pve')).toMatch(
      /first signer[^]*Restricted Umpire's access/,
    );
    expect(await reader.follows('restrict', 'umpire restrict')).toMatch(/acme-pve[^]*anna[^]*only one signer/);
    expect(await signersOnNodes()).toEqual(['anna\n', 'anna\n']);
  });

  it('opens and closes a window', async () => {
    const { reader } = manual;
    expect(await reader.follows('restrict', 'umpire window --customer')).toMatch(/For 1 h[^]* ACME\n[^]*is open/);
    expect(await reader.follows('restrict', 'umpire window')).toMatch(/^ACME .* anna$/m);
    expect(await reader.follows('restrict', 'umpire window --customer')).toContain('Confirmed by 2 nodes.');
  });

  it('asks for a signature after an upgrade that changes a routine script, and signs only its own', async () => {
    const { reader, server } = manual;
    await server.run(`sed -i '1a # A later version.' ${PACKAGE}/dist/src/corosync/scripts/look-node.sh`);
    expect(await reader.types('sudo umpire install')).toContain('umpire restrict --sign');
    expect(await reader.types('umpire restrict --sign', { exitCode: 1 })).toContain('allow-list differs');
    await expect.poll(() => reader.sees('umpire vote acme-pve'), PATIENTLY).toMatch(/[●*] ok/);
    expect(await reader.types('sudo umpire install --rollback')).not.toContain('signature');
    expect(await reader.follows('restrict', 'umpire restrict --sign')).toContain('The allow-list is signed');
  });

  it('adds and removes a signer', async () => {
    const { reader } = manual;
    await newKey('ben', 'ben');
    expect(await reader.follows('restrict', 'umpire restrict --add-signer')).toContain('Sign this access window?');
    expect(await signersOnNodes()).toEqual(['anna ben\n', 'anna ben\n']);
    await reader.follows('restrict', 'umpire restrict --remove-signer');
    expect(await signersOnNodes()).toEqual(['anna\n', 'anna\n']);
    expect(await reader.follows('restrict', 'umpire restrict --update')).toContain('No restricted cluster needs');
    await reader.types('umpire window --all --close');
  });

  it('replaces the only key after it was lost', async () => {
    const { reader } = manual;
    await reader.types('rm .ssh/anna .ssh/anna.pub');
    await newKey('.ssh/new', 'new');
    const publicKey = (await reader.types('cat .ssh/new.pub')).trim();
    await onNodes(reader.takes('restrict', 'echo').replace('ssh-ed25519 AAAA…', publicKey));
    await reader.types('umpire restrict --add-signer .ssh/new.pub');
    await reader.types('umpire restrict --remove-signer anna');
    expect(await signersOnNodes()).toEqual(['new\n', 'new\n']);
  });

  it('ends all windows, and lifts the restriction in a new one', async () => {
    const { reader } = manual;
    await reader.follows('restrict', 'umpire window --all --for');
    expect(await reader.follows('restrict', 'umpire window --all --close')).toContain('Confirmed by 2 nodes.');
    expect(await reader.follows('restrict', 'umpire restrict acme-pve --lift')).toContain('Sign this access window?');
    expect((await onNodes('cat /root/.ssh/authorized_keys')).join()).not.toContain('umpire-gate');
  });
});
