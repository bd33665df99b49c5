import { readFileSync } from 'node:fs';
import { User } from '../cli/user.ts';
import { startApp, ADMIN_TOKEN } from '../features/app.ts';
import { inserterOf } from './harness/seed.ts';
import { randomUUIDv7 } from '../../src/platform/crypto/random.ts';
import { optionsOf, record, secondsOf } from './harness/bench.ts';
import { openStored, processorMsIn } from './harness/measured-service.ts';

/*
 * The processor time of exporting a fleet, and of applying that file unchanged. Each customer has one cluster and a key of its own. The
 * service runs in this process, with its loops off.
 */
const options = optionsOf({ clusters: [30, 3_000] });
const GOAL_SECONDS = 3;

const seed = (dataDirectory: string, clusters: number): void => {
  using file = openStored(dataDirectory);
  const insert = inserterOf(file);
  const add = (table: string, row: Record<string, string | number | null>): string => {
    const id = randomUUIDv7();
    insert(table, { id, ...row });
    return id;
  };
  const created = { version: 1, created_at: 0 };
  const named = (name: string) => ({ name, folded_name: name, updated_at: 0, ...created });
  const noKey = { login_user: 'root', sealed_private_key: '', public_key: '', fingerprint: '', ...created };
  const host = (address: string, customer_id: string | null, credential_id: string) => {
    const key = { address, port: 22, customer_id, fingerprint: `SHA256:${'A'.repeat(43)}`, status: 'confirmed' };
    return { address, ssh_port: 22, credential_id, host_key_id: add('host_keys', { ...key, ...created }) };
  };
  file.transaction(() => {
    const login = host('arbiter.example', null, add('ssh_credentials', { name: 'arbiters', ...noKey }));
    const arbiter_id = add('arbiters', { name: 'north', isolation: 'shared', ...login, ...created });
    const instance_id = add('qnetd_instances', { arbiter_id, name: 'qnetd', port: 5403, state: 'prepared' });
    for (let at = 0; at < clusters; at++) {
      const customer_id = add('customers', named(`customer ${at}`));
      add('customer_refs', { customer_id, system: 'psa', ref: String(at) });
      const credentialId = add('ssh_credentials', { name: `umpire (root) for customer ${at}`, customer_id, ...noKey });
      const fields = { customer_id, arbiter_id, instance_id, kind: 'pve', state: 'onboarded' };
      const cluster_id = add('clusters', { ...named(`pve-${at}`), ...fields });
      for (const position of [0, 1])
        add('nodes', {
          cluster_id,
          customer_id,
          position,
          ...host(`n${position}.c${at}.example`, customer_id, credentialId),
        });
    }
  })();
};

const spentOn = async (user: User, ...args: string[]) => {
  const before = processorMsIn(readFileSync('/proc/self/stat', 'utf8'));
  const { exitCode, out, err } = await user.run(...args);
  if (exitCode !== 0) throw new Error(err);
  const after = processorMsIn(readFileSync('/proc/self/stat', 'utf8'));
  return {
    out,
    seconds: { service: secondsOf(after.own - before.own), command: secondsOf(after.children - before.children) },
  };
};

for (const clusters of options.clusters) {
  const app = await startApp();
  try {
    seed(app.config.dataDirectory, clusters);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const exported = await spentOn(user, 'export');
    const applied = await spentOn(user, 'apply', user.file('fleet.yaml', exported.out), '--yes');
    record({ clusters, bytes: exported.out.length, export: exported.seconds, apply: applied.seconds }, [
      applied.out !== 'Nothing to change.\n' && 'applying the export changed something',
      applied.seconds.service + applied.seconds.command > GOAL_SECONDS && 'applying took too long',
    ]);
  } finally {
    await app.close();
  }
}
