import type { Routine } from '../platform/ssh/script.ts';
import { CertutilUsage, DatabaseDirectory, Nickname, TrustFlags } from './qnetd/nss.ts';

/*
 * The scripts that a restricted node runs without a window, each with the only arguments that its gate lets through. A captured server
 * chooses these arguments and the payload, so the script must be harmless with all of them: it may change only the device's certificates
 * and /run/umpire. Each change of such a script costs every operator of restricted nodes a signature.
 *
 * The patterns are for both `grep -E` and JavaScript. Semicolons separate the arguments.
 */

const ID = '[0-9a-f-]{36}';
const NUMBER = '[0-9]{1,5}';
const SECONDS = '[0-9]{1,3}';
const SHA256 = '[0-9a-f]{64}';
const HOST = '[A-Za-z0-9:][A-Za-z0-9:._-]*';
const CLUSTER = '[A-Za-z0-9][A-Za-z0-9_-]*';
const LIVE = DatabaseDirectory.qdevice;
const STAGE = `${LIVE}[.]umpire-${ID}`;
const OWN = Nickname.clusterCert;
const CA = `${Nickname.qnetCa}( ${NUMBER})?`;
const TRUST = TrustFlags.caOnNode;

/** NONCE INSTALLATION, see `report.sh`. */
const READ = `[0-9a-f]{32};(-|${ID})`;
/** SUBJECT FENCE INSTALLATION, see `change.sh`. */
const CHANGE = `(cluster|instance)-${ID};[0-9]{1,15};${ID}`;

const taking = (...patterns: readonly string[]): Routine => ({ arguments: patterns.join(';') });

export const ROUTINE_SCRIPTS: Readonly<Record<string, Routine>> = {
  // Watching and conformance
  'look-node.sh': { arguments: READ, isWatching: true },
  'look-journal.sh': { arguments: `${READ};[0-9a-f]{32};[0-9]{1,10}`, isWatching: true },
  'look-guests.sh': { arguments: READ, isWatching: true },
  'look-login.sh': { arguments: READ, isWatching: true },
  'try-port.sh': taking(HOST, NUMBER),
  'look-conformance-node.sh': taking(READ),
  'look-access.sh': taking(READ),
  'look-tunnel.sh': taking(READ),
  'look-traces.sh': taking(READ),
  'gather-certificates.sh': taking(`${READ}(;${LIVE}(;(${OWN}|${CA}))?)?`),

  // Planning any job
  'gather-node.sh': taking(`${READ}(;${HOST})?`),
  'discover-cluster.sh': taking(`${READ}(;${NUMBER}){0,2}`),
  'prove-membership.sh': taking(READ, `[0-9](;${NUMBER})+`),
  'config-state.sh': taking(READ),
  'look-rejoin.sh': taking(READ),

  // Running any job
  'look-gates.sh': taking(READ),
  'raise-fence.sh': taking(CHANGE),
  'leave.sh': taking(CHANGE),

  // Renewal
  'request-key.sh': taking(CHANGE, STAGE, CLUSTER, LIVE, OWN),
  'build-database.sh': taking(CHANGE, STAGE, LIVE, OWN, CLUSTER, CertutilUsage.client, TRUST, 'root', SHA256, CA),
  'adopt-certificate.sh': taking(CHANGE, STAGE, LIVE, NUMBER, OWN, SHA256),
  'try-certificate.sh': taking(`(${LIVE}|${STAGE})`, HOST, NUMBER, CLUSTER),
  'restart-qdevice.sh': taking(CHANGE, NUMBER, STAGE, SECONDS),
  'give-back-database.sh': taking(CHANGE, STAGE, LIVE),
  'remove-certificates.sh': taking(CHANGE, STAGE, LIVE),
  'delete-old-databases.sh': taking(CHANGE, LIVE),

  // The rollover of a CA
  'trust-ca.sh': taking(CHANGE, `(${LIVE}|${STAGE})`, CA, TRUST, `${SHA256}(;${STAGE})?`),
  'distrust-ca.sh': taking(CHANGE, LIVE, CA, SHA256, NUMBER, STAGE),
  'withdraw-ca.sh': taking(CHANGE, LIVE, CA, SHA256),

  // Revocation
  'end-connection.sh': taking(CHANGE, NUMBER),

  // A reboot lock without a drain
  'look-drain.sh': taking(READ),
  'mark-lock.sh': taking(CHANGE, `${ID}(;${HOST}(;${ID})?)?`),

  // Starting a stopped device, also one that waits for other nodes
  'start-stopped-device.sh': taking(CHANGE, HOST, NUMBER, `(others-are-off;)?${SECONDS}`),
};
