import { hostStep, type HostStepWork } from '../engine/step.ts';
import type { SeenNode } from '../rules/gates/situation.ts';
import type { Stage } from '../rules/jobs/plan.ts';
import { answer } from '../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { runScript } from './run-script.ts';

interface Input {
  readonly unit: string;
}

interface Links {
  /** The target of the link that starts it at boot; null if there is none. */
  readonly wanted: string | null;
  readonly isMasked: boolean;
  readonly isMaskedUntilBoot: boolean;
}

const MASK = '/dev/null';

/**
 * Comes before the steps that enable, unmask or disable a unit. Their undos leave it as it is on a sound host, so a plan needs this step
 * only where it finds the unit in another state.
 */
export const noteUnit = hostStep({
  name: 'note-unit',
  title: 'Note whether the daemon starts at boot',
  undoTitle: 'Restore that setting',

  async do({ host, input }: HostStepWork<Input, Links>): Promise<Links> {
    const sections = await host().read(SCRIPTS.lookUnit, { args: [input.unit] });
    return {
      wanted: answer(sections, 'wanted'),
      isMasked: answer(sections, 'mask') === MASK,
      isMaskedUntilBoot: answer(sections, 'runtimeMask') === MASK,
    };
  },

  async undo({ host, input, output }: HostStepWork<Input, Links>): Promise<void> {
    if (output === null) return;
    const masks = [output.isMasked, output.isMaskedUntilBoot].map((isSet) => (isSet ? 'yes' : 'no'));
    await host().change(SCRIPTS.restoreUnit, { args: [input.unit, output.wanted ?? '-', ...masks] });
  },
});

const DEVICE = 'corosync-qdevice.service';
/** Without the package, systemd 252 prints nothing. */
const OFF: readonly string[] = ['disabled', 'not-found', ''];

export const noteDevice = ({ address, id }: SeenNode) => noteUnit(address, id, { unit: DEVICE });

/** @param hasDevice whether corosync.conf has one, so that it should start at boot */
export const hasUnusualUnit = ({ facts }: SeenNode, hasDevice: boolean): boolean => {
  const state = facts.units.get(DEVICE)?.enabled ?? '';
  return hasDevice ? state !== 'enabled' : !OFF.includes(state);
};

export const noteDevices = (nodes: readonly SeenNode[], hasDevice: boolean): Stage =>
  nodes.filter((node) => hasUnusualUnit(node, hasDevice)).map(noteDevice);

interface QnetdInput {
  /** What the nodes have as `host:`. */
  readonly address: string;
}

/** Makes a qnetd start at boot, without touching its process. */
export const enableQnetd = hostStep({
  name: 'enable-qnetd',
  title: 'Make qnetd start at boot',

  do: runScript<QnetdInput>(SCRIPTS.enableQnetd, ({ qnetd, input }) => [qnetd.key, input.address]),

  /** See `note-unit`. */
  undo: null,
});

/** Makes a node's device start at boot, without touching its process. */
export const enableQdevice = hostStep({
  name: 'enable-qdevice',
  title: 'Make corosync-qdevice start at boot',

  do: runScript(SCRIPTS.enableQdevice),

  /** See `note-unit`. */
  undo: null,
});
