import { deviceObstacles } from '../../../../corosync/conf/check.ts';
import type { ReadConfig } from '../../../rules/gates/config-gates.ts';
import type { Gate } from '../../../rules/gates/gate.ts';
import { deviceFor } from '../../../../votes/rules/arithmetic.ts';
import type { OnboardingSituation } from './situation.ts';

/** Conditions for adding a device to corosync.conf, in addition to the gates of every change. */
export const CONFIG_RULES: readonly Gate<[config: ReadConfig, situation: OnboardingSituation]>[] = [
  {
    because:
      'some options of corosync rule out a device, and for some of them corosync reports this only after a restart',
    check: ({ conf }, { nodes }) => deviceObstacles(conf, { algorithm: deviceFor(nodes.length).algorithm }),
  },
];
