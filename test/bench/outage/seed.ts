import { DAY_MS } from '../../../src/kernel/time.ts';
import type { HostsPlace } from '../fleet-load/messages.ts';
import { openStored, seed } from '../fleet-load/seed.ts';
import type { Layout } from '../fleet-load/world.ts';
import { FIRST_PORT } from './world.ts';

/** Writes a fleet whose customers each have their own qnetd, all on one arbiter. No daily check is due, as the hosts could not answer it. */
export const seedOneArbiter = async (dataDirectory: string, layout: Layout, hosts: HostsPlace): Promise<void> => {
  await seed(dataDirectory, layout, hosts);
  using file = openStored(dataDirectory);
  const arbiter = '(SELECT min(id) FROM arbiters)';
  const tomorrow = Date.now() + DAY_MS;
  file.exec(`
    UPDATE qnetd_instances AS own SET
      arbiter_id = ${arbiter},
      customer_id = (SELECT customer_id FROM clusters WHERE instance_id = own.id),
      port = ${FIRST_PORT} + (SELECT count(*) FROM qnetd_instances WHERE id < own.id);
    UPDATE clusters SET arbiter_id = ${arbiter};
    UPDATE renewals SET arbiter_id = ${arbiter}, look_at = ${tomorrow};
    UPDATE conformance_results SET arbiter_id = ${arbiter}, next_at = ${tomorrow};
    DELETE FROM arbiters WHERE id <> ${arbiter};
    UPDATE arbiters SET isolation = 'per-customer';
    INSERT INTO conformance_results (subject_id, kind, arbiter_id, state, failed, unseen, checks, checked_at, next_at)
      SELECT id, 'arbiter', id, 'conformant', 0, 0, '[]', ${Date.now()}, ${tomorrow} FROM arbiters;
    INSERT INTO certificate_scans (host_id, scanned_at, seen_at, next_at)
      SELECT id, ${Date.now()}, ${Date.now()}, ${tomorrow} FROM (SELECT id FROM nodes UNION SELECT id FROM arbiters)`);
};
