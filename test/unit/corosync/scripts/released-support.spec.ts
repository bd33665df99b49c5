import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { dueAfter, outcomeOf } from '../../../../src/conformance/rules/due.ts';
import { composed } from '../../../../src/corosync/compose-scripts.ts';
import { SUPPORT_DIGEST, SUPPORT_FILES } from '../../../../src/corosync/node-support.ts';
import { PROJECT } from '../../../machine/build.ts';
import { COMMITS } from '../../../package/released-tree.ts';
import { nodeSeen, ofNode, output } from '../../conformance/rules/seen.ts';
import { Sandbox } from './sandbox/sandbox.ts';

/** The commits that were published with support files. */
const RELEASES = Object.entries(COMMITS).filter(([version]) => version !== '1.0.0');

const UNITS = '/etc/systemd/system';
const VPN_DROP_INS = ['wg-quick', 'openvpn', 'openvpn-client', 'openvpn-server', 'netbird'].map(
  (vpn) => `${UNITS}/${vpn}@.service.d/umpire-vpn-order.conf`,
);
const PATHS: Record<keyof typeof SUPPORT_FILES, readonly string[]> = {
  PAYLOAD_SUPERVISOR: ['/usr/local/sbin/umpire-supervisor'],
  PAYLOAD_UNIT: [`${UNITS}/umpire-supervisor.service`],
  PAYLOAD_DROP_IN: [`${UNITS}/corosync-qdevice.service.d/umpire-supervisor.conf`],
  PAYLOAD_ALONE: ['/usr/local/sbin/umpire-alone'],
  PAYLOAD_STOP_ORDER: [`${UNITS}/umpire-stop-order.service`],
  PAYLOAD_HA_WAIT: [`${UNITS}/umpire-ha-wait.service`, `${UNITS}/pve-ha-crm.service.wants/umpire-ha-wait.service`],
  PAYLOAD_VPN_ORDER: [`${UNITS}/umpire-vpn-order.service`],
  PAYLOAD_VPN_DROP_IN: VPN_DROP_INS,
};

interface Support {
  readonly SUPPORT_FILES: Partial<Record<keyof typeof PATHS, string>>;
  readonly SUPPORT_DIGEST: string;
}

/** Asks the code of that commit. */
const supportOf = (commit: string): Support => {
  const tree = mkdtempSync(join(tmpdir(), 'umpire-released-'));
  try {
    execFileSync('sh', ['-c', 'git archive "$0" src package.json | tar -x -C "$1"', commit, tree], { cwd: PROJECT });
    const print = "console.log(JSON.stringify({ ...(await import('./src/corosync/node-support.ts')) }))";
    return JSON.parse(execFileSync(process.execPath, ['-e', print], { cwd: tree, encoding: 'utf8' })) as Support;
  } finally {
    rmSync(tree, { recursive: true });
  }
};

const nodeWith = (files: Support['SUPPORT_FILES']): Sandbox => {
  const host = new Sandbox();
  for (const [name, text] of Object.entries(files))
    for (const path of PATHS[name as keyof typeof PATHS]) host.write(path, `${text}\n`);
  return host;
};

const stateOf = async (host: Sandbox): Promise<string> =>
  (await host.shell(`${composed('state', 'support-state').text}\nsupport_state`)).stdout;

/** What the check of the files counts as, when this version's script reads them. */
const outcomeOn = async (host: Sandbox, acceptedFiles?: string): Promise<string[]> => {
  return ofNode({ ...nodeSeen({ support: output(await stateOf(host)) }), supportDigest: SUPPORT_DIGEST })
    .filter(({ code }) => code === 'support_files_current')
    .map((check) => outcomeOf({ ...check, ...dueAfter(check, { acceptedFiles }) }));
};

describe('the support files of a release', () => {
  it.each(RELEASES)('%s are current or only due, until somebody changes them', async (_, commit) => {
    const released = supportOf(commit);
    using host = nodeWith(released.SUPPORT_FILES);
    const outcome = released.SUPPORT_DIGEST === SUPPORT_DIGEST ? 'met' : 'due';
    // That release has not checked the node, has checked it before it installed the files, or afterwards.
    for (const accepted of [undefined, 'none', released.SUPPORT_DIGEST])
      expect(await outcomeOn(host, accepted), accepted).toEqual([outcome]);
    host.write('/usr/local/sbin/umpire-alone', 'edited\n');
    for (const accepted of [undefined, released.SUPPORT_DIGEST])
      expect(await outcomeOn(host, accepted), accepted).toEqual(['failed']);
  });

  it('are tested for each earlier version of the changelog', () => {
    const read = (file: string) => readFileSync(join(PROJECT, file), 'utf8');
    const { version: current } = JSON.parse(read('package.json')) as { version: string };
    const versions = read('CHANGELOG.md').match(/(?<=^## )[1-9]\d*\.\d+\.\d+/gm) ?? [];
    expect(versions.filter((version) => version !== current && !(version in COMMITS))).toEqual([]);
  });
});

it('the digest of this version’s support files changes if that of any VPN is removed', async () => {
  for (const removed of [[], ...VPN_DROP_INS.map((path) => [path]), VPN_DROP_INS, PATHS.PAYLOAD_VPN_ORDER]) {
    using host = nodeWith(SUPPORT_FILES);
    for (const path of removed) host.remove(path);
    expect((await stateOf(host)).includes(SUPPORT_DIGEST), String(removed)).toBe(removed.length === 0);
  }
});
