import type Sqlite from 'better-sqlite3';
import type { Subject } from './sample.ts';

const SUBJECTS = `
  SELECT cluster.customer_id AS customerId, cluster.arbiter_id AS arbiterId, instance_id AS instanceId, ca_id AS caId, cluster.id AS clusterId,
    min(node.id) AS firstNodeId, max(node.id) AS secondNodeId
  FROM clusters cluster JOIN qnetd_instances instance ON instance.id = instance_id JOIN nodes node ON node.cluster_id = cluster.id
  GROUP BY cluster.id ORDER BY cluster.id`;

export const subjectsIn = (file: Sqlite.Database): Subject[] => file.prepare<[], Subject>(SUBJECTS).all();
