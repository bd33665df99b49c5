import type Sqlite from 'better-sqlite3';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { generateEd25519 } from '../../../src/platform/crypto/ed25519.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { seal, type Keyring } from '../../../src/platform/crypto/sealing.ts';
import { openStored } from '../harness/measured-service.ts';
import { inserterOf, keyringIn, type Row } from '../harness/seed.ts';
import { AgedLog } from './aged-log.ts';
import { calendarOf } from './calendar.ts';
import { copier } from './copy-rows.ts';
import { subjectsIn, type Episode, type Sample } from './sample.ts';

/** The default retentions. The service would delete any older row. */
const KEPT_DAYS: Readonly<Record<string, number>> = {
  readings: 7,
  notices: 30,
  deliveries: 30,
  delivery_attempts: 30,
  vote_transitions: 1826,
  cluster_events: 1826,
  alerts: 1826,
  incidents: 1826,
};

const ARCHIVED_AFTER_DAYS = 30;

/** What is left of an episode at that age. */
const rowsAfter = (days: number, { rows }: Episode, { archives }: Sample): [table: string, rows: readonly Row[]][] => {
  const archived = archives.filter((archive) => rows['jobs']?.some((job) => job['id'] === archive['job_id']));
  const replaced = days < ARCHIVED_AFTER_DAYS ? {} : { job_events: [], transcript_entries: [], job_archives: archived };
  return Object.entries({ ...rows, ...replaced }).filter(([table]) => days < (KEPT_DAYS[table] ?? Infinity));
};

/** The service checks that it can open its secrets. Nothing is signed with this key. */
const withOwnKey = (authority: Row, keyring: Keyring): Row => {
  const place = { table: 'certificate_authorities', column: 'sealed_private_key', id: String(authority['id']) };
  return { ...authority, sealed_private_key: seal(generateEd25519().privateKeyPem, place, keyring) };
};

/** Each copied certificate was `installed` when it was new. */
const supersedeCertificates = (file: Sqlite.Database, now: number): void => {
  file.exec(`
    UPDATE certificates SET state = 'superseded'
      WHERE state = 'installed' AND id NOT IN (SELECT max(id) FROM certificates WHERE state = 'installed' GROUP BY ca_id, node_id);
    UPDATE certificates SET expired_at = not_after WHERE not_after < ${now}`);
};

/**
 * Gives a seeded fleet its history, by copying what the service stored for one real cluster.
 * @returns the size of the database in bytes
 */
export const ageDatabase = (dataDirectory: string, sample: Sample, years: number): number => {
  using file = openStored(dataDirectory);
  const keyring = keyringIn(dataDirectory);
  const insert = inserterOf(file);
  const now = Date.now();
  file.function('new_id', () => randomUUIDv7());
  file.exec('PRAGMA foreign_keys = OFF; PRAGMA journal_mode = OFF; PRAGMA cache_size = -500000; BEGIN');
  file.exec('UPDATE qnetd_instances SET ca_id = new_id()');
  file.prepare("UPDATE conformance_results SET checks = ? WHERE kind = 'cluster'").run(sample.conformanceChecks);
  const log = new AgedLog(insert, keyring);
  const store = (table: string, row: Row): void => {
    if (table === 'audit_events') log.append(row);
    else insert(table, table === 'certificate_authorities' ? withOwnKey(row, keyring) : row);
  };
  for (const { name, subject, at } of calendarOf(subjectsIn(file), years, now)) {
    const episode = sample.episodes[name];
    const copy = copier(sample, episode, subject, at);
    for (const [table, rows] of rowsAfter((now - at) / DAY_MS, episode, sample))
      for (const row of rows) store(table, copy(row));
  }
  supersedeCertificates(file, now);
  file.exec(`UPDATE audit_tree SET size = ${log.size}; COMMIT`);
  return file.prepare('SELECT page_count * page_size FROM pragma_page_count, pragma_page_size').pluck().get() as number;
};
