import { MINUTE_MS } from '../../../src/kernel/time.ts';
import type { FinishedCommand, SshConnection, SshTarget } from '../../../src/platform/ssh/ssh.ts';
import { IMITATED, refusing, type FakeHosts } from '../fake-hosts.ts';

export type ScriptCall = Parameters<SshConnection['script']>;

/** Each site answers these itself. */
export const HA_SCRIPTS = ['disarm-ha.sh', 'arm-ha.sh'];

const NOT_SIMULATED = refusing('not_simulated', 'The simulated hosts cannot do this. Those of the lab can.');

/** A script that the fake host does not know is refused, so that its job is undone and says why. */
export const runOnFake = async (
  hosts: FakeHosts,
  role: 'node' | 'arbiter',
  address: string,
  ...call: ScriptCall
): Promise<FinishedCommand> => {
  const [{ name }] = call;
  if (![...IMITATED[role], ...IMITATED.either, ...HA_SCRIPTS].includes(name)) hosts.before(name, () => NOT_SIMULATED);
  await using connection = await hosts.connect({ address } as SshTarget, { deadlineMs: MINUTE_MS });
  return await connection.script(...call);
};
