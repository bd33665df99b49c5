import { hostStep, type HostStepWork } from '../../engine/step.ts';
import type { SbdChange, SbdNode } from './rules/sbd-change.ts';
import type { SettingChange } from '../../../corosync/sbd/raised-settings.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { runScript } from '../run-script.ts';

/** The scripts wait 90 s for Pacemaker, and SBD_DELAY_START may hold back a start for even longer. */
const SETTLE_MS = 130_000;
const RESTART_MS = 360_000;

interface PauseInput {
  /** How many nodes run Pacemaker. */
  readonly nodes: number;
  readonly role: 'leads' | 'follows';
}

interface Reversible {
  readonly isReversible: boolean;
}

interface Settings {
  readonly base64: string;
  readonly seconds: number;
}

interface FileInput extends Reversible {
  readonly from: Settings;
  readonly to: Settings;
  /** How many nodes run Pacemaker; 0 if this one does not, and only gets the file. */
  readonly nodes: number;
}

type PropertyInput = SettingChange & Reversible;

/** Pacemaker must never wait less than a watchdog takes, so its timeouts are raised first and lowered last. */
export const sbdStages = ({ members, files, properties, isReversible }: SbdChange, direction: 'raise' | 'lower') => {
  const nodes = members.length;
  const onAll = (step: typeof pausePacemaker) =>
    members.map(({ address, id }, at) => step(address, id, { nodes, role: at === 0 ? 'leads' : 'follows' }));
  const ofPacemaker = properties.map((property) =>
    members.slice(0, 1).map(({ address, id }) => setFencingTimeout(address, id, { ...property, isReversible })),
  );
  const ofSbd = files.map(({ node, text, seconds }) => [
    setSbdTimeout(node.address, node.id, {
      from: { base64: btoa(node.settings), seconds: node.watchdogSeconds },
      to: { base64: btoa(text), seconds },
      nodes: members.includes(node) ? nodes : 0,
      isReversible,
    }),
  ]);
  const changes = direction === 'raise' ? [...ofPacemaker, ...ofSbd] : [...ofSbd, ...ofPacemaker];
  return [onAll(pausePacemaker), ...changes, onAll(resumePacemaker)];
};

const pause = async ({ host, input }: HostStepWork<PauseInput>): Promise<void> => {
  await host().change(SCRIPTS.pausePacemaker, { args: [String(input.nodes), input.role], timeoutMs: SETTLE_MS });
};

const resume = async ({ host, input }: HostStepWork<PauseInput>): Promise<void> => {
  await host().change(SCRIPTS.resumePacemaker, { args: [String(input.nodes)], timeoutMs: SETTLE_MS });
};

/** Makes it safe to restart sbd and Pacemaker: resources stay where they are, and no sbd minds the absence of another. */
const pausePacemaker = hostStep({
  name: 'pause-pacemaker',
  title: 'Put Pacemaker into maintenance mode',
  undoTitle: 'End maintenance mode',
  do: pause,
  undo: resume,
});

const resumePacemaker = hostStep({
  name: 'resume-pacemaker',
  title: 'End maintenance mode',
  undoTitle: 'Begin it again',
  do: resume,
  undo: pause,
});

interface Replaced {
  readonly replaced: true;
}

/** The work of a step that replaces one value by another, unless someone else has changed it. */
const replacing = <Input extends FileInput | PropertyInput>(
  replace: (host: HostSession, input: Input) => Promise<string>,
) => ({
  do: async ({ host, input }: HostStepWork<Input, Replaced>): Promise<Replaced> => {
    await replace(host(), input);
    return { replaced: true };
  },

  undo: async ({ host, input, output }: HostStepWork<Input, Replaced>): Promise<void> => {
    if (!input.isReversible) return;
    try {
      await replace(host(), { ...input, from: input.to, to: input.from });
    } catch (thrown) {
      // An edit that made the step fail stays, and there is nothing to undo.
      const isEdited = thrown instanceof HostRefusal && thrown.finding.code === 'sbd_settings_changed';
      if (!isEdited || output !== null) throw thrown;
    }
  },
});

const setFencingTimeout = hostStep({
  name: 'set-fencing-timeout',
  title: 'Raise the fencing timeout',
  undoTitle: 'Restore it',
  ...replacing((host, { name, from, to }: PropertyInput) =>
    host.change(SCRIPTS.setFencingTimeout, { args: [name, from, to] }),
  ),
});

/** Writes the settings of one node, restarts its sbd and Pacemaker, and waits until it has joined again. */
const setSbdTimeout = hostStep({
  name: 'set-sbd-timeout',
  title: 'Raise the watchdog timeout of sbd',
  undoTitle: 'Restore it',
  ...replacing((host, { from, to, nodes }: FileInput) =>
    host.change(SCRIPTS.setSbdTimeout, {
      args: [String(to.seconds), String(nodes)],
      payload: { PAYLOAD_FROM: from.base64, PAYLOAD_TO: to.base64 },
      timeoutMs: RESTART_MS,
    }),
  ),
});

export const refreshSbd = (nodes: readonly SbdNode[]) =>
  nodes.filter(({ isActive }) => isActive).map(({ address, id }) => refreshSbdStep(address, id, {}));

const refresh = runScript(SCRIPTS.refreshSbd);

/** Tells sbd that two_node is gone, if it is: after a device was added, or after its removal was undone. */
const refreshSbdStep = hostStep({
  name: 'refresh-sbd',
  title: 'Tell sbd about the new corosync.conf',
  undoTitle: 'Tell it again',
  do: refresh,
  undo: refresh,
});
