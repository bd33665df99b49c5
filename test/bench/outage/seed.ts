import { EVERY_MS as CONFORMANCE_MS } from '../../../src/conformance/rules/judge.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import type { HostsPlace } from '../fleet-load/messages.ts';
import { openStored, seed } from '../fleet-load/seed.ts';
import type { Layout } from '../fleet-load/world.ts';
import { FIRST_PORT, OutageWorld } from './world.ts';

/** Writes a fleet whose customers each have their own qnetd, all on one arbiter. No check or renewal is due, as the hosts could not answer it. */
export const seedOneArbiter = async (dataDirectory: string, layout: Layout, hosts: HostsPlace): Promise<void> => {
  const world = new OutageWorld(layout);
  await seed(dataDirectory, layout, hosts, (cluster) => world.qnetdOf(cluster));
  using file = openStored(dataDirectory);
  const arbiter = '(SELECT min(id) FROM arbiters)';
  // The service takes a later time for the result of a wrong clock, and then checks everything at once.
  const later = Date.now() + CONFORMANCE_MS;
  file.exec(`
    UPDATE qnetd_instances AS own SET
      arbiter_id = ${arbiter},
      customer_id = (SELECT customer_id FROM clusters WHERE instance_id = own.id),
      port = ${FIRST_PORT} + (SELECT count(*) FROM qnetd_instances WHERE id < own.id);
    UPDATE clusters SET arbiter_id = ${arbiter};
    UPDATE renewals SET arbiter_id = ${arbiter}, look_at = ${later};
    UPDATE conformance_results SET arbiter_id = ${arbiter}, next_at = ${later};
    INSERT INTO renewals (id, kind, arbiter_id, state, serials, due_count, rank, window_ms, look_at, failures, version, updated_at)
      SELECT id, 'instance', arbiter_id, 'resting', '[]', 0, 2, ${DAY_MS}, ${later}, 0, 1, 0 FROM qnetd_instances;
    DELETE FROM arbiters WHERE id <> ${arbiter};
    UPDATE arbiters SET isolation = 'per-customer';
    INSERT INTO conformance_results (subject_id, kind, arbiter_id, state, failed, unseen, checks, checked_at, next_at)
      SELECT id, 'arbiter', id, 'conformant', 0, 0, '[]', ${Date.now()}, ${later} FROM arbiters;
    INSERT INTO certificate_scans (host_id, scanned_at, seen_at, next_at)
      SELECT id, ${Date.now()}, ${Date.now()}, ${later} FROM (SELECT id FROM nodes UNION SELECT id FROM arbiters)`);
};
