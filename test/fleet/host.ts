import { X509Certificate } from 'node:crypto';
import { basename } from 'node:path';
import { MINUTE_MS } from '../../src/kernel/time.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import type { ScriptOptions, SshConnection, SshTarget } from '../../src/platform/ssh/ssh.ts';
import { IMITATED, refusing, type FakeHosts } from '../features/fake-hosts.ts';
import { textOf } from '../features/fake-payloads.ts';

/* What simulated nodes and arbiters have in common. */

export type ScriptCall = Parameters<SshConnection['script']>;
export type Sections = Record<string, ToolOutput>;

export interface SimulatedHost {
  readonly address: string;
  run(...call: ScriptCall): Promise<ToolOutput>;
}

const NOT_SIMULATED = refusing('not_simulated', 'The simulated hosts cannot do this. Those of the lab can.');

/** A script that the fake host does not know is refused, so that its job is undone and says why. */
export const runOnFake = async (
  fakes: FakeHosts,
  role: 'node' | 'arbiter',
  address: string,
  ...call: ScriptCall
): Promise<ToolOutput> => {
  if (![...IMITATED[role], ...IMITATED.either].includes(call[0].name)) return NOT_SIMULATED;
  await using connection = await fakes.connect({ address } as SshTarget, { deadlineMs: MINUTE_MS });
  // Nobody reads these records, and they would grow for as long as the fleet runs.
  for (const record of [fakes.calls, fakes.logins]) record.length = 0;
  return await connection.script(...call);
};

/** The certificates that jobs have put on one host. The fake hosts store only the names of the databases. */
export class NssDatabases {
  readonly #byName = new Map<string, { readonly nickname: string; readonly certificate: X509Certificate }>();

  /** @param args of any script, beginning with those of change.sh */
  store([, , , stage = '', , nickname = '']: readonly string[], { payload = {} }: ScriptOptions): void {
    const pem = textOf(payload['PAYLOAD_CERTIFICATE']);
    if (pem && payload['PAYLOAD_CA'])
      this.#byName.set(basename(stage), { nickname, certificate: new X509Certificate(pem) });
  }

  serialIn(database: string | null): string | undefined {
    return this.#byName.get(database ?? '')?.certificate.serialNumber;
  }

  /** What `gather-certificates.sh` prints. */
  listOf(database: string | null): string {
    const own = this.#byName.get(database ?? '');
    return own ? `${btoa(own.nickname)} u,u,u ${own.certificate.raw.toString('base64')}\n` : '';
  }
}
