import { readFileSync, writeFileSync } from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import type Sqlite from 'better-sqlite3';
import type { Row, Value } from '../harness/seed.ts';

/** Proofs run every night, as by default, but half a day from now. */
export const NIGHTLY = { UMPIRE_ARBITER_TESTS_CRON: `17 ${(new Date().getHours() + 12) % 24} * * *` };

/** The tables to which time adds rows. */
export const HISTORY_TABLES = [
  'jobs',
  'job_steps',
  'job_events',
  'transcript_entries',
  'proofs',
  'certificate_authorities',
  'certificates',
  'readings',
  'vote_transitions',
  'cluster_events',
  'incidents',
  'alerts',
  'notices',
  'deliveries',
  'delivery_attempts',
  'audit_events',
];

/** Something that happened once on real hosts. */
export interface Episode {
  readonly begunAt: number;
  /** The rows that it added, by table. */
  readonly rows: Readonly<Record<string, readonly Row[]>>;
  readonly writtenBytes: number;
}

export type EpisodeName =
  | 'preparation'
  | 'onboarding'
  | 'proofJob'
  | 'proof'
  | 'proofSeries'
  | 'renewal'
  | 'expiry'
  | 'serverRenewal'
  | 'fault'
  | 'conformanceCheck'
  | 'certificateScan'
  | 'renewalCheck'
  | 'arbiterCheck'
  | 'arbiterScan'
  | 'archiving';

/** The ids of one two-node cluster and of what it belongs to. */
export interface Subject {
  readonly customerId: string;
  readonly arbiterId: string;
  readonly instanceId: string;
  readonly caId: string;
  readonly clusterId: string;
  readonly firstNodeId: string;
  readonly secondNodeId: string;
}

const SUBJECTS = `
  SELECT cluster.customer_id AS customerId, cluster.arbiter_id AS arbiterId, instance_id AS instanceId, ca_id AS caId, cluster.id AS clusterId,
    min(node.id) AS firstNodeId, max(node.id) AS secondNodeId
  FROM clusters cluster JOIN qnetd_instances instance ON instance.id = instance_id JOIN nodes node ON node.cluster_id = cluster.id
  GROUP BY cluster.id ORDER BY cluster.id`;

export const subjectsIn = (file: Sqlite.Database): Subject[] => file.prepare<[], Subject>(SUBJECTS).all();

/** What the service stored for one real cluster. */
export interface Sample {
  readonly subject: Subject;
  /** The ids of tokens and receivers, which are the same for all clusters. */
  readonly sharedIds: readonly string[];
  readonly conformanceChecks: Value;
  /** What has replaced the events and transcripts of all its jobs. */
  readonly archives: readonly Row[];
  readonly episodes: Readonly<Record<EpisodeName, Episode>>;
}

export const writeSample = (file: string, sample: Sample): void => writeFileSync(file, serialize(sample));
export const readSample = (file: string): Sample => deserialize(readFileSync(file)) as Sample;
