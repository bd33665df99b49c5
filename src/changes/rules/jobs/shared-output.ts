/**
 * The condition on `transcript_entries` for output that may name the clusters of other customers. qnetd lists the node addresses of every
 * cluster that it serves, and jobs for an arbiter contact the nodes of all clusters. Such a list is also recognised by its text, because
 * the arbiter may since have been deleted or given another address.
 */
export const HAS_SHARED_OUTPUT = `(host IN (SELECT address FROM arbiters) OR stdout LIKE '%Client address:%'
  OR EXISTS (SELECT 1 FROM jobs WHERE id = transcript_entries.job_id AND customer_id IS NULL))`;
