import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { call, ONBOARDED, onNode, type Given, type NodeCase } from '../case.ts';

const [OWN, NEXT, OTHER] = ['ssh-ed25519 AAAAown a', 'ssh-ed25519 AAAAnext b', 'ssh-ed25519 AAAAother c'];
const hasKeys =
  (...keys: readonly string[]): Given =>
  (hosts, { address }) =>
    hosts.authorizedKeys.set(address, new Set(keys));
const authorize = (action: string, ...keys: readonly string[]) =>
  call(SCRIPTS.authorizeKey, [action, 'root'], { PAYLOAD_OWN: OWN, PAYLOAD_KEY: keys.join('\n') });

const TAKEN_OVER = { ...call(SCRIPTS.raiseFence), fence: 9 };

export const ANY_HOST: readonly NodeCase[] = [
  ...onNode(call(SCRIPTS.raiseFence), {
    'changes nothing else': {},
    'refuses a lower number': { earlier: [TAKEN_OVER], refuses: 'fenced' },
  }),
  ...onNode(call(SCRIPTS.stopQdevice, [2]), {
    'does nothing for a runner that was taken over': { given: ONBOARDED, earlier: [TAKEN_OVER], refuses: 'fenced' },
  }),
  ...onNode(call(SCRIPTS.leave), {
    'changes nothing else': {},
    'refuses while another job has the lock': {
      injected: (host) => host.fails('flock'),
      refuses: 'change_in_progress',
    },
  }),
  ...onNode(call(SCRIPTS.deleteDatabase), {
    'does nothing if /run is full': {
      given: ONBOARDED,
      injected: (host) => host.fails('mv', '*/umpire/new *'),
      refuses: 'run_not_written',
    },
  }),
  ...onNode(authorize('add', NEXT), {
    'adds a key': { given: [hasKeys(OTHER, OWN)], changes: { authorizedKeys: [OTHER, OWN, NEXT] } },
    'refuses if the own key is not in the file': { given: [hasKeys(OTHER)], refuses: 'authorized_key_not_found' },
    'removes several keys, and no others': {
      given: [hasKeys(OWN, OTHER, NEXT)],
      call: authorize('remove', OWN, NEXT),
      changes: { authorizedKeys: [OTHER] },
    },
  }),
];
