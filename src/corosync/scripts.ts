import {
  carrying,
  changing,
  changingQnetd,
  composed,
  digestOf,
  gathering,
  guardingQnetd,
  listing,
  load,
  reading,
  readingQnetd,
} from './compose-scripts.ts';
import { GUEST_FACTS_LIMIT } from './facts/guests.ts';
import { JOURNAL_LIMIT } from './tools/journal.ts';
import { CONNECTIONS_LIMIT } from './tools/ss.ts';
import { OUTPUT_LIMIT } from './tools/strict-tool.ts';
import type { ScriptDigest } from '../kernel/permit.ts';
import { programOf } from '../platform/ssh/script.ts';

/** An arbiter's certificate database in base64. Each certificate that was ever distrusted adds a few kilobytes. */
const MAX_DATABASE_BYTES = 64 * 2 ** 20;

/** A node runs this by itself if a change is not confirmed in time. It is sent as a payload of `writeConfig`. */
export const RESTORE = composed('restore', 'unattended', 'timer', 'pve-lock', 'restore');

/** A node runs this by itself if a job does not arm HA in time. It is sent as a payload of `disarmHa`. */
export const REARM_HA = composed('rearm-ha', 'unattended', 'timer', 'ha-manager', 'rearm-ha');

/** The part of a hand-over that stays on a node. It is sent as a payload of `prepareDevice`. */
export const UMPIRE_DEVICE = composed('umpire-device', 'kill-qdevice', 'swap-link', 'umpire-device');

/** The agent that reports from a node. It is sent as a payload of `installAgent`. */
export const AGENT = composed('agent', 'device-hold', 'agent');

/** The forced command of Umpire's key on a restricted node. */
export const UMPIRE_GATE = load('umpire-gate');

/** An enrolling node gets these: a copy with which a person can remove the tunnel, and a function that reads the settings of sshd. */
export const REMOVE_TUNNEL = load('remove-tunnel');
export const SSHD_SETTINGS = load('sshd-settings');

/** The part of a take-over that starts the votes. It is sent as a payload of `putCopy`. */
export const TAKE_OVER_VOTES = composed(
  'take-over-votes',
  'copy-place',
  'install-file',
  'qnetd-instance',
  'qnetd-settings',
  'boot-guard',
  'port-rules',
  'firewall',
  'redirect',
  'take-over-votes',
);

/** Umpire's own server runs this at each boot. It is sent as a payload of `putAsk`. */
export const ASK_STANDBY = composed('ask-standby', 'duplicate-address', 'ask-standby');

/** Every script that the service runs on hosts. */
export const SCRIPTS = {
  gatherNode: gathering(
    'gather-node',
    'support-state',
    'running-settings',
    'vote-settings',
    'guests',
    'router-guests',
    'sbd-state',
    'proxmox',
    'version-exit',
  ),
  gatherArbiter: listing(gathering('gather-arbiter', 'qnetd-instance')),
  lookNode: carrying(
    'try-certificate',
    reading(
      'look-node',
      'vote-settings',
      'membership-log',
      'device-hold',
      'device-attempt',
      'obstacles',
      'state-directory',
      'version-exit',
      'proxmox',
      'guests',
      'router-guests',
      'sshd-stamp',
    ),
  ),
  lookJournal: { ...reading('look-journal'), maxOutputBytes: JOURNAL_LIMIT },
  lookGuests: {
    ...reading('look-guests', 'pve-facts', 'storage-sources', 'guest-devices', 'guest-needs'),
    maxOutputBytes: GUEST_FACTS_LIMIT,
  },
  lookArbiter: readingQnetd('look-arbiter', 'sshd-stamp', 'missing-rules'),
  lookClients: readingQnetd('look-clients'),
  lookLines: {
    ...reading('look-lines', 'qnetd-instance'),
    maxOutputBytes: CONNECTIONS_LIMIT + OUTPUT_LIMIT.characters,
  },
  lookGates: reading('look-gates', 'signs'),
  lookRejoin: reading('look-rejoin', 'version-exit'),
  lookLogin: reading('look-login'),
  lookTunnel: reading('look-tunnel'),
  lookTraces: reading('look-traces', 'qnetd-instance', 'service-address'),
  historyMark: reading('history-mark'),
  discoverCluster: reading('discover-cluster', 'ring-members', 'proxmox'),
  proveMembership: reading('prove-membership', 'ring-members'),
  lookAccess: reading('look-access', 'service-address', 'key-lines'),
  authorizeKey: changing('authorize-key', 'key-lines'),
  testGate: changing('test-gate'),
  installGate: changing('install-gate', 'install-file', 'test-gate'),
  removeGate: changing('remove-gate', 'service-address', 'key-lines', 'gate-removal'),
  gatherCertificates: reading('gather-certificates'),
  lookConformanceArbiter: reading('look-conformance-arbiter', 'service-address', 'boot-guard', 'rules-timer'),
  lookConformanceInstance: listing(reading('look-conformance-instance', 'qnetd-instance', 'boot-obstacles')),
  lookConformanceNode: reading(
    'look-conformance-node',
    'support-state',
    'running-settings',
    'boot-obstacles',
    'guests',
    'router-guests',
    'sbd-state',
    'proxmox',
  ),
  configState: reading('config-state'),
  awaitConfig: load('await-config'),
  leave: changing('leave'),
  tryCertificate: composed('try-certificate', 'own-arbiter', 'try-certificate'),
  tryPort: composed('try-port', 'own-arbiter', 'try-port'),
  watchPort: reading('watch-port', 'port-rules', 'firewall'),
  checkPackages: changing('check-packages', 'apt'),
  installPackages: changing('install-packages', 'apt'),
  removePackages: changing('remove-packages', 'apt'),
  forgetPackages: changing('forget-packages'),
  requestKey: changing('request-key'),
  installCertificates: changing('install-certificates', 'complete-database'),
  buildDatabase: composed('build-database', 'change', 'complete-database', 'check-inheritance'),
  completeDatabase: changing('complete-database'),
  swapDatabase: changing('swap-database', 'swap-link'),
  adoptCertificate: changing('adopt-certificate', 'swap-link', 'keep-database'),
  giveBackDatabase: changing('give-back-database'),
  deleteOldDatabases: changing('delete-old-databases'),
  removeCertificates: changing('remove-certificates'),
  writeConfig: composed('write-config', 'change', 'timer', 'arm-restore', 'pve-lock', 'swap-config'),
  swapConfig: changing('swap-config', 'pve-lock'),
  awaitPveLock: changing('await-pve-lock', 'pve-lock'),
  disarmRestore: changing('disarm-restore', 'timer'),
  reload: changing('reload'),
  rejoinNode: changing('rejoin-node', 'version-exit'),
  startQdevice: composed('start-qdevice', 'change', 'start-qdevice', 'await-cast'),
  startStoppedDevice: composed('start-stopped-device', 'change', 'check-device-start', 'start-qdevice', 'await-cast'),
  prepareDevice: changing('prepare-device', 'install-file'),
  installSupport: changing('install-support', 'install-file'),
  removeSupport: changing('remove-support'),
  claimDevice: composed('claim-device', 'change', 'order-device'),
  holdDevice: composed('hold-device', 'change', 'hold-device', 'order-device'),
  releaseDevice: composed('release-device', 'change', 'order-device'),
  finishDevice: changing('finish-device'),
  removeDeviceControl: changing('remove-device-control'),
  restartQdevice: composed('restart-qdevice', 'change', 'kill-qdevice', 'restart-qdevice', 'await-cast'),
  stopQdevice: changing('stop-qdevice'),
  awaitCast: changing('await-cast'),
  holdQdevice: changing('hold-qdevice'),
  releaseQdevice: changing('release-qdevice'),
  setAsideDatabase: changing('set-aside-database'),
  putBackDatabase: changing('put-back-database'),
  deleteDatabase: changing('delete-database', 'remove-device-control', 'remove-support'),
  purgePackages: changing('purge-packages', 'apt'),
  distrustCertificate: changingQnetd('distrust-certificate', 'qnetd-settings'),
  trustCertificate: changing('trust-certificate'),
  refuseServers: changing('refuse-servers'),
  readRevocations: { ...changing('read-revocations', 'standing-list'), maxOutputBytes: MAX_DATABASE_BYTES },
  lookRevocations: {
    ...composed('look-revocations', 'without-change', 'standing-list', 'read-revocations'),
    maxOutputBytes: MAX_DATABASE_BYTES,
  },
  lookRefusals: composed('look-refusals', 'without-change', 'standing-list', 'look-refusals'),
  publishRevocations: changing('publish-revocations', 'standing-list'),
  withdrawRevocations: changing('withdraw-revocations', 'standing-list'),
  trustCa: changing('trust-ca', 'standing-ca', 'keep-database'),
  withdrawCa: changing('withdraw-ca', 'standing-ca'),
  distrustCa: changing('distrust-ca', 'standing-ca', 'keep-database'),
  endConnection: changing('end-connection'),
  startQnetd: guardingQnetd('start-qnetd', 'run-qnetd'),
  enableQnetd: guardingQnetd('enable-qnetd', 'enable-unit'),
  enableQdevice: changing('enable-qdevice', 'enable-unit'),
  lookUnit: reading('look-unit'),
  restoreUnit: changing('restore-unit'),
  stopQnetd: guardingQnetd('stop-qnetd'),
  retireStockQnetd: changingQnetd('retire-stock-qnetd'),
  startInstance: guardingQnetd('start-instance', 'quiet-stock', 'run-qnetd'),
  stopInstance: guardingQnetd('stop-instance'),
  renewSettings: guardingQnetd('renew-settings', 'rules-unit', 'firewall', 'redirect'),
  parkInstance: changingQnetd('park-instance', 'test-unit', 'qnetd-settings', 'quiet-stock', 'port-rules', 'redirect'),
  lookStandby: reading('look-standby', 'qnetd-instance'),
  becomeCopy: changing('become-copy', 'copy-place', 'install-file'),
  lookCopy: reading('look-copy', 'copy-place'),
  putCopy: changing(
    'put-copy',
    'copy-place',
    'install-file',
    'service-address',
    'key-lines',
    'host-keys',
    'boot-guard',
  ),
  putBackup: changing('put-backup', 'copy-place', 'install-file'),
  testCopy: changing('test-copy', 'copy-place'),
  putAsk: changing('put-ask', 'copy-place', 'install-file', 'host-keys', 'boot-guard'),
  tryInstance: changingQnetd('try-instance', 'test-unit'),
  stopArbiter: changingQnetd('stop-arbiter', 'qnetd-clients'),
  deleteInstance: changingQnetd('delete-instance', 'port-rules', 'firewall', 'redirect'),
  putFirewall: changingQnetd('put-firewall', 'service-address', 'port-rules', 'firewall'),
  admitNodes: changing('admit-nodes', 'service-address', 'port-rules', 'firewall'),
  dropFirewall: changing('drop-firewall', 'port-rules', 'firewall'),
  lookPort: composed('look-port', 'redirect', 'look-port'),
  setRedirect: changing('set-redirect', 'port-rules', 'redirect'),
  replaceQnetdDatabase: changingQnetd('replace-qnetd-database', 'swap-link', 'qnetd-settings', 'qnetd-clients'),
  restoreQnetdDatabase: changingQnetd('restore-qnetd-database', 'qnetd-settings', 'qnetd-clients'),
  pausePacemaker: changing('pause-pacemaker', 'pacemaker'),
  resumePacemaker: changing('resume-pacemaker', 'pacemaker'),
  setFencingTimeout: changing('set-fencing-timeout', 'pacemaker'),
  setSbdTimeout: changing('set-sbd-timeout', 'pacemaker'),
  refreshSbd: changing('refresh-sbd'),
  disarmHa: changing('disarm-ha', 'timer', 'ha-manager'),
  armHa: changing('arm-ha', 'timer', 'ha-manager'),
  lookDrain: reading('look-drain', 'proxmox'),
  markLock: changing('mark-lock'),
  setMaintenance: changing('set-maintenance'),
  changeGuest: changing('change-guest'),
  raiseFence: changing('raise-fence'),
  installAgent: changing('install-agent'),
  startAgent: changing('start-agent'),
  removeAgent: changing('remove-agent'),
  trustTunnelKeys: changing('trust-tunnel-keys', 'install-file', 'test-call'),
  moveTunnel: changing('move-tunnel', 'install-file', 'test-call'),
  removeTunnel: changing('remove-tunnel', 'service-address', 'key-lines', 'gate-removal', 'remove-unused-gate'),
} as const;

/** The allow-list of this release. */
export const ROUTINE_DIGESTS: readonly ScriptDigest[] = Object.values(SCRIPTS)
  .filter(({ routine }) => routine)
  .map((script) => ({ name: script.name, sha256: digestOf(programOf(script)) }));
