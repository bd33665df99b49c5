import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { DrainedGuest } from '../../../inventory/reboot-locks/rules/known-lock.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { hostStep, passedOn, StepFailure, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { LockWork, type SoundReading, type Work } from './lock-work.ts';
import {
  guestStays,
  nodesIn,
  notRunning,
  whyBusy,
  whyNotOnline,
  whyNotSettled,
  type ReadNode,
} from './rules/evidence.ts';

/* None of these has an undo: `return-node` brings the guests back, also after a drain that has failed. */

const holderOf = (reading: SoundReading, id: number): ReadNode | undefined =>
  nodesIn(reading).find(({ guests }) => guests.includes(id));

interface Order {
  /** For `change-guest.sh`. */
  readonly args: readonly string[];
  /** What has to end first. An earlier command for this guest always has to. */
  readonly obstacles: (reading: SoundReading) => readonly Finding[];
  /** What is missing on the node that has the guest; null if nothing is. */
  readonly missing: (holder: ReadNode) => Finding | null;
}

/** A guest that somebody has deleted needs nothing. */
const carryOut = async (work: Work & { input: DrainedGuest }, locks: LockWork, order: Order): Promise<void> => {
  const { id, type, isUnderHa } = work.input;
  const commandsIn = (reading: SoundReading): Finding[] =>
    nodesIn(reading).flatMap((node) => (node.commands.includes(id) ? whyBusy(node) : []));
  const before = await locks.until(work, (reading) => [...commandsIn(reading), ...order.obstacles(reading)]);
  const first = holderOf(before, id);
  // HA may have the opposite request, and not have carried it out yet.
  if (!first || (!isUnderHa && !order.missing(first))) return;
  await work.hostOf(first.id).change(SCRIPTS.changeGuest, { args: [type, String(id), ...order.args] });
  await locks.until(work, (reading) => {
    if (commandsIn(reading).length > 0) return commandsIn(reading);
    const holder = holderOf(reading, id) ?? first;
    const missing = order.missing(holder);
    // Only that node's own reading is sure to be later than the end of the command.
    const isStillThere = nodesIn(reading).some((node) => node.id === first.id && node.guests.includes(id));
    if (!missing || isUnderHa || !isStillThere) return missing ? [missing] : [];
    throw new StepFailure(error('guest_command_failed', first.name, { guestId: id, command: order.args.join(' ') }));
  });
};

export const stopGuest = hostStep({
  name: 'stop-guest',
  title: 'Shut the guest down',
  uses: { locks: LockWork },
  do: (work: HostStepWork<DrainedGuest>, { locks }) =>
    carryOut(work, locks, {
      args: work.input.isUnderHa ? ['ha', 'stopped'] : ['shutdown'],
      obstacles: ({ node }) => whyBusy(node),
      missing: ({ name, running }) => (running.includes(work.input.id) ? guestStays(name, work.input.id) : null),
    }),
  undo: null,
});

export const startGuest = hostStep({
  name: 'start-guest',
  title: 'Start the guest',
  uses: { locks: LockWork },
  do: (work: HostStepWork<DrainedGuest>, { locks }) =>
    carryOut(work, locks, {
      args: work.input.isUnderHa ? ['ha', 'started'] : ['start'],
      // In maintenance mode, HA would try to move it. A backup may have locked it.
      obstacles: ({ node }) => [...whyNotOnline(node), ...(node.locked.includes(work.input.id) ? whyBusy(node) : [])],
      missing: ({ name, running }) => (running.includes(work.input.id) ? null : notRunning(name, work.input.id)),
    }),
  undo: null,
});

type Move = DrainedGuest & { readonly to: string };

export const moveGuest = hostStep({
  name: 'move-guest',
  title: 'Migrate the guest to another node',
  uses: { locks: LockWork },
  do(work: HostStepWork<Move>, { locks }) {
    const { id, to } = work.input;
    return carryOut(work, locks, {
      args: ['migrate', to],
      obstacles: ({ node }) => whyBusy(node),
      missing: ({ name, running }) => (name === to && running.includes(id) ? null : notRunning(to, id)),
    });
  },
  undo: null,
});

export const moveGuestBack = hostStep({
  name: 'move-guest-back',
  title: 'Migrate the guest back',
  uses: { locks: LockWork },
  async do(work: HostStepWork<Move, PassedOn>, { locks }): Promise<PassedOn> {
    const { id, to } = work.input;
    try {
      await carryOut(work, locks, {
        args: ['migrate', to],
        // It must not race the migrations of HA.
        obstacles: whyNotSettled,
        missing: ({ name }) => (name === to ? null : notRunning(to, id)),
      });
      return {};
    } catch (thrown) {
      if (!(thrown instanceof StepFailure) || thrown.finding.code !== 'guest_command_failed') throw thrown;
      return passedOn({ ...thrown.finding, severity: 'warning' });
    }
  },
  undo: null,
});
