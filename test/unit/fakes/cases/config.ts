import { RESTORE, SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { FakeCluster, sha256 } from '../../../features/fake-cluster.ts';
import { call, CONFIG, DEGRADED, nodeIsDown, onNode, type Given, type NodeCase } from '../case.ts';

const BEFORE = new FakeCluster(2).config;
const AFTER = BEFORE.replace('config_version: 7', 'config_version: 8');
const RESTORED = BEFORE.replace('config_version: 7', 'config_version: 9');
const EDITED = `${BEFORE}# by hand\n`;
const TIMER = 'umpire-restore-1';
const MASTER = '/etc/pve/corosync.conf';

const has =
  (config: string, runningVersion = '7'): Given =>
  (_, node) =>
    Object.assign(node, { config, runningVersion });

const swapArgs = (path: string) => [path, sha256(BEFORE), sha256(AFTER), 2, 2];

const write = (path: string, role: string) => {
  const texts = [sha256(BEFORE), 7, sha256(AFTER), 8, sha256(RESTORED), 9];
  return call(SCRIPTS.writeConfig, [TIMER, 420, path, role, ...texts, 2, 2, 'stops', ...swapArgs(path)], {
    PAYLOAD_BEFORE: btoa(BEFORE),
    PAYLOAD_RESTORED: btoa(RESTORED),
    PAYLOAD_RESTORE: RESTORE.text,
    PAYLOAD_CONFIG: btoa(AFTER),
  });
};
const WRITE = write(CONFIG, 'reloads');

const reload = (votes: string, nodes: number, timer = '-') =>
  call(SCRIPTS.reload, [sha256(AFTER), 8, votes, nodes, timer]);

const KEEP = call(SCRIPTS.disarmRestore, [TIMER, CONFIG, sha256(AFTER), 8, sha256(RESTORED)], {
  PAYLOAD_KEPT: btoa(AFTER),
});

export const CONFIGURATION: readonly NodeCase[] = [
  ...onNode(call(SCRIPTS.swapConfig, swapArgs(CONFIG), { PAYLOAD_CONFIG: btoa(AFTER) }), {
    'replaces the file': { changes: { config: AFTER } },
    'needs no votes for a local file': { given: DEGRADED, changes: { config: AFTER } },
    'keeps a manual edit': { given: [has(EDITED)], refuses: 'config_changed' },
  }),
  ...onNode(WRITE, {
    'replaces the file': { changes: { config: AFTER } },
    'keeps a manual edit': { given: [has(EDITED)], refuses: 'config_changed' },
    'counts the votes on Proxmox VE': {
      given: DEGRADED,
      call: write(MASTER, 'writes'),
      injected: (host) => host.write(MASTER, BEFORE),
      refuses: 'votes_missing',
    },
  }),
  ...onNode(reload('2', 2), {
    'makes corosync run the file': { earlier: [WRITE], call: reload('2', 2, TIMER), changes: { runningVersion: '8' } },
    'refuses another file': { given: [has(EDITED)], refuses: 'config_changed' },
    'needs no votes if the file runs already': { given: [...DEGRADED, has(AFTER, '8')] },
    'refuses if a node is away': { given: [has(AFTER), nodeIsDown], call: reload('1', 2), refuses: 'votes_missing' },
    'refuses below the quorum': { given: [...DEGRADED, has(AFTER)], call: reload('1', 0), refuses: 'votes_missing' },
    'counts the quorum of a shorter list': {
      given: [...DEGRADED, has(AFTER)],
      call: reload('=1', 1),
      changes: { runningVersion: '8' },
    },
    'refuses below the quorum of a shorter list': {
      given: [...DEGRADED, has(AFTER)],
      call: reload('=2', 1),
      refuses: 'votes_missing',
    },
    'refuses if corosync does': {
      given: [has(AFTER)],
      injected: (host) => host.fails('corosync-cfgtool'),
      refuses: 'reload_failed',
    },
  }),
  ...onNode(call(SCRIPTS.awaitConfig, [sha256(AFTER), 8, 3]), {
    'ends once the file runs': { given: [has(AFTER, '8')] },
    'refuses if it was not reloaded': { given: [has(AFTER)], refuses: 'config_not_running' },
    'refuses another file': { given: [has(EDITED, '8')], refuses: 'config_not_running' },
  }),
  ...onNode(KEEP, {
    'leaves the new file': { earlier: [WRITE] },
    'leaves any file if there is nothing to keep': {
      given: [has(EDITED)],
      call: call(SCRIPTS.disarmRestore, [TIMER, CONFIG, '-', '-', '-']),
    },
    'puts the running file back if the timer has replaced it': {
      given: [has(RESTORED, '8')],
      changes: { config: AFTER },
    },
    'refuses once the node has undone the change': { given: [has(RESTORED, '9')], refuses: 'config_restored' },
    'keeps a manual edit': { given: [has(EDITED, '8')], refuses: 'config_changed' },
  }),
  ...onNode(call(SCRIPTS.awaitPveLock, [130, 10]), { 'ends at once without a lock': {} }),
];
