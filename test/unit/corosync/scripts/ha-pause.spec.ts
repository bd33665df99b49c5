import { mkdir, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { haMaintenanceIn, haPauseIn } from '../../../../src/corosync/facts/ha-pause.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const FUNCTIONS = scriptText('proxmox');
const MEMBERS = `{
"nodename": "a",
"nodelist": {
  "a": { "id": 1, "online": 1, "ip": "10.0.0.1"},
  "b": { "id": 2, "online": 0, "ip": "10.0.0.2"}
  }
}
`;
const RESOURCES =
  'vm: 100\n\nvm: 101\n\tstate started\n\nvm: 102\n\tstate stopped\n\nct: 103\n\tcomment state stopped\n';
const SERVICES = {
  'vm:100': { node: 'a', state: 'freeze', uid: 'x/+' },
  'vm:101': { state: 'freeze', uid: 'x', node: 'b', maintenance_node: 'a' },
  'vm:102': { node: 'b', state: 'freeze' },
  'ct:103': { failed_nodes: ['a'], node: 'b', state: 'freeze' },
  'vm:104': { node: 'b', state: 'fence' },
};

const printedFor = async (status: object, members = MEMBERS) => {
  await using host = await ScriptHost.make();
  await mkdir(`${host.directory}/ha`);
  const files = { 'ha/manager_status': JSON.stringify(status), 'ha/resources.cfg': RESOURCES, '.members': members };
  for (const [name, text] of Object.entries(files)) await writeFile(`${host.directory}/${name}`, text);
  return await host.runAlone(`${FUNCTIONS.replaceAll('/etc/pve', host.directory)}\nha_is_paused && ha_pause`);
};

const pauseFor = async (status: object, members?: string) =>
  haPauseIn(new Map([['haPause', await printedFor(status, members)]]));

describe('the reading of HA on Proxmox VE', () => {
  it('has the frozen guests that should run and whose node is away', async () => {
    expect(await pauseFor({ service_status: SERVICES })).toEqual({
      isDisarmed: false,
      frozenGuests: [
        { id: 'ct:103', node: 'b' },
        { id: 'vm:101', node: 'b' },
      ],
    });
  });

  it('says that HA is disarmed, in either mode', async () => {
    for (const mode of ['freeze', 'ignore'])
      expect(await pauseFor({ disarm: { mode, state: 'disarmed' } })).toEqual({ isDisarmed: true, frozenGuests: [] });
  });

  it('is empty for a healthy cluster, and if the members are unknown', async () => {
    expect(await pauseFor({ service_status: { 'vm:100': { node: 'a', state: 'started' } } })).toBeNull();
    expect(await pauseFor({ service_status: SERVICES }, '')).toBeNull();
  });

  it('does not change with the time or the order of the keys', async () => {
    const reversed = Object.fromEntries(Object.entries(SERVICES).toReversed());
    expect(await printedFor({ timestamp: 1, service_status: reversed })).toEqual(
      await printedFor({ service_status: SERVICES, timestamp: 2 }),
    );
  });

  it('has the nodes whose maintenance an administrator has requested', async () => {
    const nodesFor = async (status: object) => haMaintenanceIn(new Map([['haPause', await printedFor(status)]]));
    const requested = {
      node_request: { a: {}, b: { maintenance: 1 } },
      node_status: { a: 'online', b: 'maintenance' },
    };
    expect(await nodesFor(requested)).toEqual(['b']);
    expect(await pauseFor(requested)).toBeNull();
    expect(await nodesFor({ node_request: { b: { maintenance: 1 }, a: { maintenance: 1 } } })).toEqual(['a', 'b']);
    // A shutdown with the policy `migrate` sets only the state.
    const migrating = { node_request: { b: {} }, node_status: { b: 'maintenance' }, service_status: SERVICES };
    expect(await nodesFor(migrating)).toEqual([]);
  });

  it('takes no id that a shell would interpret', () => {
    const stdout = "online a\nfrozen vm:1';reboot;' b\nfrozen vm:1 $(reboot)\n";
    expect(haPauseIn(new Map([['haPause', { exitCode: 0, stdout, stderr: '' }]]))).toBeNull();
  });
});
