import { expect, it } from 'vitest';
import { describeManual } from './manual/describe-manual.ts';
import { pastingOn } from './two-servers.ts';

describeManual('manual-routers', 'server', (manual) => {
  it('lets nodes call in', async () => {
    const { lab, reader, server } = manual;
    await manual.publishNames({
      'umpire.msp.example': server.address,
      'votes.new.example': server.address,
      'bastion.bank.example': await lab.site('bank').outsideAddress(),
    });
    await manual.linkCommand();
    expect(await reader.follows('routers', 'sudo umpire install')).toContain('Nodes can open their tunnels');
    await manual.addArbiter();
    expect(
      await reader.follows('routers', 'umpire invite', { meanwhile: pastingOn(lab.cluster('dental').nodes) }),
    ).toContain('dental-pve (Dental) has its vote');
    expect((await reader.follows('routers', 'umpire tunnels')).match(/connected/g)).toHaveLength(2);
  });

  it('revokes a line', async () => {
    const { reader } = manual;
    await reader.types('umpire invite --customer Dental --no-wait');
    expect(await reader.follows('routers', 'umpire invitations')).toMatch(/^Dental +open +2 /m);
    expect(await reader.follows('routers', 'umpire invitations revoke')).toContain('Revoked 1 invitation of Dental.');
    await reader.types('umpire invite --customer Dental --cancel');
  });

  it('changes the name of the tunnel server', async () => {
    const { lab, reader } = manual;
    const moving = await reader.follows('routers', 'sudo umpire install --tunnel-address votes.new.example');
    expect(moving).toContain('Warning: nodes that have a tunnel still use umpire.msp.example');
    expect(await reader.follows('routers', 'umpire tunnels move')).toContain(
      'Every node connects to votes.new.example:443',
    );
    for (const node of lab.cluster('dental').nodes)
      expect(await node.readFile('/etc/umpire-tunnel/ssh_config')).toContain('HostName votes.new.example');
  });

  it('replaces the keys of the tunnel server', async () => {
    expect(await manual.reader.follows('routers', 'umpire tunnels replace-keys')).toContain(
      'Every node trusts only the current ones',
    );
  });

  it('uses a jump host', async () => {
    await manual.reader.follows('routers', 'umpire onboard');
    expect(await manual.voteSourceOf('bank')).toBe(`${manual.lab.arbiter.address}:5411`);
  });

  it('redirects the vote to port 443', async () => {
    const { lab, reader } = manual;
    await reader.follows('routers', 'umpire redirect', {
      replace: ['203.0.113.7', await lab.site('dental').outsideAddress()],
    });
    await reader.follows('routers', 'umpire reconcile');
    expect(await manual.voteSourceOf('dental')).toBe(`${lab.arbiter.address}:443`);
  });
});
