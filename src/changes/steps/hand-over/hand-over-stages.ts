import { basename } from 'node:path';
import type { ConfigChange } from '../../engine/config/config-change.ts';
import { deviceStateOf } from '../../rules/gates/own-device.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { awaitConfig, guardConfig, writeConfig } from '../config/corosync-config.ts';
import { reloadConfig } from '../config/reload-config.ts';
import type { ConfigEdit } from '../device/rules/device-work.ts';
import { handOverDevices } from './hand-over-devices.ts';
import type { HandedNode } from './node-orders.ts';
import { finishDevice, prepareDevice } from './prepare-device.ts';
import { kindOfReload } from './rules/protocol.ts';
import { changesQnetd, hasStoredSide, type Sides } from './rules/sides.ts';

export interface HandOverPlan {
  readonly cluster: string;
  /** How many nodes run corosync, and how many of their votes are needed. */
  readonly members: number;
  readonly votes: number;
  /** The nodes that get a new device, and those of them that have a new database at `stage`. */
  readonly nodes: readonly SeenNode[];
  readonly certified: readonly SeenNode[];
  readonly stage: string;
  readonly sides: Sides;
  /** null if corosync.conf stays as it is. */
  readonly config: { readonly change: ConfigChange; readonly how: ConfigEdit['how'] } | null;
  /** Follows as late as possible, but before the first device connects to the next qnetd. */
  readonly beforeRelease: Stage;
}

/** The stages that replace the devices of a cluster, and change corosync.conf at the moment when that is safe. */
export const handOverStages = (plan: HandOverPlan): Stage[] => {
  const { cluster, nodes, sides, config } = plan;
  const inputs = nodes.map((node) => ({ node: handed(plan, node), sides, hadSide: hasStoredSide(node) }));
  const changingFile = (how: ConfigEdit['how']): Stage[] =>
    config?.how === how
      ? [
          [guardConfig(cluster, config.change)],
          writeConfig(config.change),
          reloadConfig(config.change),
          awaitConfig(config.change),
        ]
      : [];
  return [
    inputs.map((input) => prepareDevice(input.node.subject, input.node.hostId, input)),
    // With dead nodes on the list, quorum may depend on the devices, so the shorter list is reloaded while they run.
    ...changingFile('shorten'),
    plan.beforeRelease,
    ...handOvers(plan),
    ...changingFile('follow'),
    inputs.map((input) => finishDevice(input.node.subject, input.node.hostId, input)),
  ];
};

/** Another qnetd and another algorithm take a hand-over each, so that the way to the qnetd never waits for corosync.conf. */
const handOvers = (plan: HandOverPlan): Stage[] => {
  const { cluster, members, sides, config } = plan;
  const nodes = plan.nodes.map((node) => handed(plan, node));
  const reload = config?.how === 'in-gap' ? { change: config.change, kind: kindOfReload(members) } : null;
  if (!changesQnetd(sides)) return [[handOverDevices(cluster, { nodes, sides, reload })]];
  // Going back makes sense only to a qnetd that was giving the vote.
  const lasting = sides.previous === null || nodes.every(({ was }) => was !== 'voting');
  const moved = nodes.map((node): HandedNode => ({ ...node, stage: null, was: 'voting' }));
  return [
    [{ ...handOverDevices(cluster, { nodes, sides, reload: null }), lasting }],
    reload ? [handOverDevices(cluster, { nodes: moved, sides: { ...sides, previous: sides.next }, reload })] : [],
  ];
};

const handed = ({ members, votes, certified, stage }: HandOverPlan, node: SeenNode): HandedNode => ({
  hostId: node.id,
  subject: node.address,
  members,
  votes,
  stage: certified.includes(node) ? basename(stage) : null,
  // A device goes on voting when its database is deleted, but would not start again.
  was: node.facts.database === 'absent' ? 'stopped' : deviceStateOf(node),
});
