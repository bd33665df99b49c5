import 'reflect-metadata';

/* An entry of the bundle, through which tests and benchmarks reach into the service as it is shipped. It is not a released interface. */
export { CertificatesSource } from './alerts/sources/certificates.ts';
export { JobsStore } from './changes/engine/records/jobs.store.ts';
export { RunJob } from './changes/engine/run/run-job.ts';
export { StepWatch } from './changes/engine/run/step-watch.ts';
export { Steps } from './changes/engine/steps.ts';
export { RUN_JOB } from './changes/engine/waking.ts';
export { createApp } from './create-app.ts';
export { QnetdInstance } from './inventory/arbiters/arbiter.entity.ts';
export { Cluster, Node } from './inventory/clusters/cluster.entity.ts';
export { Tunnel } from './inventory/tunnels/tunnel.entity.ts';
export { instant } from './kernel/time.ts';
export { SystemClock } from './platform/clock/clock.ts';
export { Loops } from './platform/clock/loops.ts';
export { readConfig } from './platform/config/config.ts';
export { Database } from './platform/database/database.ts';
export { describeError } from './platform/log/error-line.ts';
export { Mailer } from './platform/mail/mailer.ts';
export { Metrics } from './platform/metrics/metrics.ts';
export { WorkQueue } from './platform/queue/queue.ts';
export { PacedSsh } from './platform/ssh/paced-ssh.ts';
export { DIRECT } from './platform/ssh/route.ts';
export { SshFailure } from './platform/ssh/ssh-failure.ts';
export { Ssh2Connection } from './platform/ssh/ssh2-connection.ts';
export { Ssh2Connector } from './platform/ssh/ssh2-connector.ts';
export { WatchRenewals } from './renewal/watch-renewals.ts';
export { PruneHistory } from './votes/store/prune-history.ts';
