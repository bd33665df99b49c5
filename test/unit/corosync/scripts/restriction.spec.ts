import { describe, expect, it } from 'vitest';
import { accessFacts } from '../../../../src/corosync/facts/access.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS, UMPIRE_GATE } from '../../../../src/corosync/scripts.ts';
import { NONCE } from '../facts/frames.ts';
import { GATE, GATED, keyLines, KEYS, OWN_GATE, ROOT } from './refusals/gate.ts';
import { ENROL, ENROLLING } from './refusals/logins.ts';
import { all, change, command, file, link, prints, type Step } from './refusals/table.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const [OWN, NEXT] = ['ssh-ed25519 AAAAown umpire', 'ssh-ed25519 AAAAnext umpire'];
const TUNNEL = 'restrict,from="127.0.0.1"';

const hostWith = async (...steps: readonly Step[]): Promise<Sandbox> => {
  const host = new Sandbox();
  await all(ROOT, ...steps)(host);
  return host;
};
const linesOn = (host: Sandbox): string[] => host.read(KEYS)?.split('\n').slice(0, -1) ?? [];
const authorize = (action: string) =>
  change(SCRIPTS.authorizeKey, [action, 'root'], { PAYLOAD_OWN: OWN, PAYLOAD_KEY: `${OWN}\n${NEXT}` });
const factsOf = async (host: Sandbox) => {
  const { stdout } = await host.run(SCRIPTS.lookAccess, [NONCE, '-']);
  return { stdout, ...accessFacts(readSections(stdout, NONCE), (key) => key) };
};

describe('authorize-key.sh', () => {
  it('restricts each line of each key after its own options, and lifts exactly that', async () => {
    const others = [`# ${OWN}`, '', 'command="backup" ssh-ed25519 AAAAother AAAAown'];
    const options = [TUNNEL, 'restrict', 'pty,environment="A=b c, \\"command=d\\""'];
    const before = [...others, `${NEXT}\r`, ...options.map((one) => `  ${one} ${OWN}`)];
    using host = await hostWith(OWN_GATE, keyLines(...before));
    await authorize('restrict')(host);
    expect(linesOn(host)).toEqual([
      ...others,
      `${GATED} ${NEXT}\r`,
      ...options.map((one) => `  ${one},${GATED} ${OWN}`),
    ]);
    await authorize('lift')(host);
    expect(linesOn(host)).toEqual(before);
  });

  it('closes what somebody has allowed behind the gate', async () => {
    using host = await hostWith(OWN_GATE, keyLines(`${GATED},port-forwarding ${OWN}`, `command="${GATE}" ${NEXT}`));
    await authorize('restrict')(host);
    expect(linesOn(host)).toEqual([`port-forwarding,${GATED} ${OWN}`, `${GATED} ${NEXT}`]);
  });

  it('does not write a file that is right already, which Proxmox VE cannot without quorum', async () => {
    using host = await hostWith(OWN_GATE, keyLines(`${GATED} ${OWN}`));
    host.fails('mktemp');
    expect(await authorize('restrict')(host)).toMatchObject({ exitCode: 0 });
  });
});

describe('look-access.sh', () => {
  it('tells the state of each line, but not its options', async () => {
    const states = {
      [`${TUNNEL},${GATED}`]: 'gated',
      [`${GATED},from="192.0.2.1"`]: 'gated',
      [`${GATED},X11-forwarding`]: 'loose',
      [`command="${GATE}"`]: 'loose',
      [`no-restrict,command="${GATE}"`]: 'loose',
      [`command="login --password secret",${GATED}`]: 'forced',
      [`command="${GATE}2"`]: 'forced',
      'environment="PASSWORD=secret,command=x"': 'open',
    };
    using host = await hostWith(keyLines(...Object.keys(states).map((options) => `${options} ${OWN}`), `#${OWN}`));
    const { lines, stdout } = await factsOf(host);
    expect(lines).toEqual(
      Object.values(states).map((state) => ({ user: 'root', file: KEYS, fingerprint: 'AAAAown', state })),
    );
    expect(stdout).not.toContain('secret');
  });

  it('does not take a stopped pve-cluster for a file without keys', async () => {
    using host = await hostWith(link(KEYS, '/etc/pve/priv/authorized_keys'));
    expect((await factsOf(host)).lines).toBeNull();
  });

  it.each([
    ['permittunnel no\nforcecommand none\nacceptenv LANG\nacceptenv LC_*\nacceptenv NO_COLOR\nport 22', []],
    ['permittunnel yes\nacceptenv *\nacceptenv L*', ['permittunnel yes', 'acceptenv *', 'acceptenv L*']],
    ['forcecommand /usr/bin/record --token secret', ['forcecommand /usr/bin/record']],
  ])('names the settings of sshd that the gate cannot cover: %j', async (settings, unsafe) => {
    using host = await hostWith(prints('sshd', '-T *', settings));
    expect((await factsOf(host)).unsafeSettings).toEqual(unsafe);
  });
});

describe('test-gate.sh', () => {
  it('can move all files of the real gate to its copy', () => {
    const code = UMPIRE_GATE.text.split('\n').filter((line) => !line.startsWith('#'));
    expect(code.filter((line) => line.includes('/umpire-gate'))).toEqual([
      'config=/etc/umpire-gate',
      'state=/var/lib/umpire-gate',
      'counts=/run/umpire-gate',
    ]);
  });
});

describe('removing the gate', () => {
  const tunnel = file('/etc/umpire-tunnel/id');

  it('leaves the veto of the owner', async () => {
    using host = await hostWith(OWN_GATE, file('/etc/umpire-gate/no-windows'), file('/run/umpire-gate/look-node.sh'));
    await change(SCRIPTS.removeGate)(host);
    expect([...host.files().keys()].filter((path) => path.includes('umpire-gate'))).toEqual([
      '/etc/umpire-gate/no-windows',
    ]);
  });

  it.each([SCRIPTS.removeGate, SCRIPTS.removeTunnel])('leaves that of another installation: $name', async (script) => {
    using host = await hostWith(OWN_GATE, file('/etc/umpire-gate/identity', 'theirs\ncustomer\n'));
    expect(await change(script)(host)).toMatchObject({ exitCode: 0, stdout: '' });
    expect(host.exists(GATE)).toBe(true);
  });

  it('happens in the same call as removing the tunnel', async () => {
    using host = await hostWith(OWN_GATE, tunnel);
    expect(await change(SCRIPTS.removeTunnel)(host)).toMatchObject({ exitCode: 0, stdout: '' });
    expect([GATE, '/etc/umpire-gate', '/etc/umpire-tunnel'].filter((path) => host.exists(path))).toEqual([]);
  });

  it('does not hold up the removal of the tunnel', async () => {
    using host = await hostWith(OWN_GATE, tunnel, keyLines(`${GATED} ${OWN}`));
    expect(await change(SCRIPTS.removeTunnel)(host)).toMatchObject({ exitCode: 0, stdout: 'the gate stays\n' });
    expect([GATE, '/etc/umpire-tunnel'].filter((path) => host.exists(path))).toEqual([GATE]);
  });
});

describe('enrol.sh', () => {
  const restricted = `${TUNNEL},${GATED} ${OWN}`;

  it.each([
    ['no line', [], all(), [`${TUNNEL} ${OWN}`], 'can now log in to it as root'],
    ['a restricted line', [restricted], OWN_GATE, [restricted], 'can now run on it what'],
    ['the restricted line of another node', [restricted], all(), [restricted], 'cannot use this node yet'],
    ['a restricted line for direct logins', [`${GATED} ${OWN}`], OWN_GATE, [`${GATED} ${OWN}`, restricted], 'allows'],
  ])('never undoes a restriction, and says what Umpire can do: %s', async (_, before, gate, after, says) => {
    using host = await hostWith(ENROLLING, gate, keyLines(...before));
    expect((await command(ENROL)(host)).stdout).toContain(says);
    expect(linesOn(host)).toEqual(after);
  });
});
