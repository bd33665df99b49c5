import { Injectable } from '@nestjs/common';
import type { SettingChange } from '../../../corosync/sbd/raised-settings.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import type { SbdChange, SbdNode } from './rules/sbd-change.ts';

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
  const onAll = (name: string) =>
    members.map(({ address, id }, at) =>
      planned<PauseInput>(name, address, id, { nodes, role: at === 0 ? 'leads' : 'follows' }),
    );
  const ofPacemaker = properties.map((property) =>
    members
      .slice(0, 1)
      .map(({ address, id }) => planned('set-fencing-timeout', address, id, { ...property, isReversible })),
  );
  const ofSbd = files.map(({ node, text, seconds }) => [
    planned<FileInput>('set-sbd-timeout', node.address, node.id, {
      from: { base64: btoa(node.settings), seconds: node.watchdogSeconds },
      to: { base64: btoa(text), seconds },
      nodes: members.includes(node) ? nodes : 0,
      isReversible,
    }),
  ]);
  const changes = direction === 'raise' ? [...ofPacemaker, ...ofSbd] : [...ofSbd, ...ofPacemaker];
  return [onAll('pause-pacemaker'), ...changes, onAll('resume-pacemaker')];
};

const pause = async ({ host, input }: StepWork<PauseInput>): Promise<void> => {
  await host().change(SCRIPTS.pausePacemaker, { args: [String(input.nodes), input.role], timeoutMs: SETTLE_MS });
};

const resume = async ({ host, input }: StepWork<PauseInput>): Promise<void> => {
  await host().change(SCRIPTS.resumePacemaker, { args: [String(input.nodes)], timeoutMs: SETTLE_MS });
};

/** Makes it safe to restart sbd and Pacemaker: resources stay where they are, and no sbd minds the absence of another. */
@Injectable()
export class PausePacemaker implements Step<PauseInput> {
  readonly name = 'pause-pacemaker';
  readonly do = pause;
  readonly undo = resume;
}

@Injectable()
export class ResumePacemaker implements Step<PauseInput> {
  readonly name = 'resume-pacemaker';
  readonly do = resume;
  readonly undo = pause;
}

/** A step that replaces one value by another, unless someone else has changed it. */
abstract class Replacement<Input extends FileInput | PropertyInput> {
  protected abstract replace(host: HostSession, input: Input): Promise<string>;

  async do({ host, input }: StepWork<Input>): Promise<object> {
    await this.replace(host(), input);
    return { replaced: true };
  }

  async undo({ host, input, output }: StepWork<Input>): Promise<void> {
    if (!input.isReversible) return;
    try {
      await this.replace(host(), { ...input, from: input.to, to: input.from });
    } catch (thrown) {
      // An edit that made the step fail stays, and there is nothing to undo.
      const isEdited = thrown instanceof HostRefusal && thrown.finding.code === 'sbd_settings_changed';
      if (!isEdited || output !== null) throw thrown;
    }
  }
}

@Injectable()
export class SetFencingTimeout extends Replacement<PropertyInput> implements Step<PropertyInput> {
  readonly name = 'set-fencing-timeout';

  protected replace(host: HostSession, { name, from, to }: PropertyInput): Promise<string> {
    return host.change(SCRIPTS.setFencingTimeout, { args: [name, from, to] });
  }
}

/** Writes the settings of one node, restarts its sbd and Pacemaker, and waits until it has joined again. */
@Injectable()
export class SetSbdTimeout extends Replacement<FileInput> implements Step<FileInput> {
  readonly name = 'set-sbd-timeout';

  protected replace(host: HostSession, { from, to, nodes }: FileInput): Promise<string> {
    return host.change(SCRIPTS.setSbdTimeout, {
      args: [String(to.seconds), String(nodes)],
      payload: { PAYLOAD_FROM: from.base64, PAYLOAD_TO: to.base64 },
      timeoutMs: RESTART_MS,
    });
  }
}

export const refreshSbd = (nodes: readonly SbdNode[]) =>
  nodes.filter(({ isActive }) => isActive).map(({ address, id }) => planned('refresh-sbd', address, id, {}));

const refresh = async ({ host }: StepWork<object>): Promise<void> => {
  await host().change(SCRIPTS.refreshSbd);
};

/** Tells sbd that two_node is gone, if it is: after a device was added, or after its removal was undone. */
@Injectable()
export class RefreshSbd implements Step<object> {
  readonly name = 'refresh-sbd';
  readonly do = refresh;
  readonly undo = refresh;
}
