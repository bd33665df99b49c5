import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { ARBITER_ADDRESS } from '../../../features/fake-cluster.ts';
import { arbiterIsDown, call, DEGRADED, deviceIsStopped, ONBOARDED, onNode, STAGE, type NodeCase } from '../case.ts';
import { HELD } from './hand-over.ts';

const UNIT = 'corosync-qdevice.service';
const STOPPED = [...ONBOARDED, deviceIsStopped];
const STARTED = { device: 'stock', startsAtBoot: true };
const HOLD = call(SCRIPTS.holdQdevice);

export const DEVICE: readonly NodeCase[] = [
  ...onNode(call(SCRIPTS.startQdevice, [40]), {
    'starts it, now and at boot': { given: STOPPED, changes: STARTED },
    'does not start a held device': { given: ONBOARDED, earlier: HELD, refuses: 'vote_not_cast' },
    'gets no vote without the arbiter': { given: [...ONBOARDED, arbiterIsDown], refuses: 'vote_not_cast' },
    'starts it, but does not wait if too few votes are online': {
      given: [...DEGRADED, deviceIsStopped],
      call: call(SCRIPTS.startQdevice, [40, 2]),
      refuses: 'votes_missing',
      changes: STARTED,
    },
    'leaves it running if it casts no vote': {
      given: STOPPED,
      injected: (host) => host.fails('corosync-qdevice-tool'),
      refuses: 'vote_not_cast',
      changes: STARTED,
    },
    'leaves it enabled if it does not start': {
      given: STOPPED,
      injected: (host) => host.fails('systemctl', 'start *'),
      refuses: 'qdevice_not_started',
      changes: { startsAtBoot: true },
    },
  }),
  ...onNode(call(SCRIPTS.startStoppedDevice, [ARBITER_ADDRESS, 5403, 40]), {
    'starts it, now and at boot': { given: STOPPED, changes: STARTED },
    'refuses a held device': { given: ONBOARDED, earlier: HELD, refuses: 'device_start_refused' },
    'refuses if it would ask another qnetd': {
      given: STOPPED,
      call: call(SCRIPTS.startStoppedDevice, [ARBITER_ADDRESS, 5410, 40]),
      refuses: 'device_start_refused',
    },
  }),
  ...onNode(call(SCRIPTS.awaitCast, [40]), {
    'ends once the device votes': { given: ONBOARDED },
    'refuses if it does not run': { given: STOPPED, refuses: 'vote_not_cast' },
  }),
  ...onNode(call(SCRIPTS.stopQdevice, [2]), {
    'stops it, now and at boot': { given: ONBOARDED, changes: { device: null, startsAtBoot: false } },
    'can leave it enabled': {
      given: ONBOARDED,
      call: call(SCRIPTS.stopQdevice, [2, 'keep-enabled']),
      changes: { device: null },
    },
    'refuses if quorum needs its vote': { given: DEGRADED, refuses: 'votes_missing' },
    'refuses below the quorum, whatever it is asked for': {
      given: DEGRADED,
      call: call(SCRIPTS.stopQdevice, [1]),
      refuses: 'votes_missing',
    },
    'stops it while three of four nodes are online': {
      nodeCount: 4,
      given: DEGRADED,
      call: call(SCRIPTS.stopQdevice, [3]),
      changes: { device: null, startsAtBoot: false },
    },
    'needs no votes if it does not run': { given: [...DEGRADED, deviceIsStopped] },
    'refuses if it does not stop': {
      given: ONBOARDED,
      injected: (host) => host.fails('systemctl', 'stop *'),
      refuses: 'qdevice_not_stopped',
    },
  }),
  ...onNode(call(SCRIPTS.restartQdevice, [2, STAGE, 40]), {
    'restarts it once for each database': { given: ONBOARDED, changes: { restarts: 1 } },
    'starts one that does not run': { given: STOPPED, changes: { device: 'stock' } },
    'refuses if quorum needs its vote': { given: DEGRADED, refuses: 'votes_missing' },
  }),
  ...onNode(call(SCRIPTS.endConnection, [2]), {
    'restarts it each time': { given: ONBOARDED, changes: { restarts: 1 }, again: { changes: { restarts: 2 } } },
    'does not start one that is stopped': { given: STOPPED },
    'refuses if quorum needs its vote': { given: DEGRADED, refuses: 'votes_missing' },
  }),
  ...onNode(call(SCRIPTS.restoreUnit, [UNIT, '-', 'no', 'no']), {
    'disables it, and leaves it running': { given: ONBOARDED, changes: { startsAtBoot: false } },
    'enables it, and does not start it': {
      call: call(SCRIPTS.restoreUnit, [UNIT, `/lib/systemd/system/${UNIT}`, 'no', 'no']),
      changes: { startsAtBoot: true },
    },
  }),
  ...onNode(HOLD, { 'keeps systemd from restarting it': { given: ONBOARDED, changes: { held: true } } }),
  ...onNode(call(SCRIPTS.releaseQdevice), { 'ends the hold': { earlier: [HOLD], changes: { held: false } } }),
];
