import { titleOf, type Guest } from '../../../../guests/rules/evidence/evidence.ts';
import type { Knowledge } from '../../../../guests/rules/prediction/loss.ts';
import { predictDrain, type GuestDeparture } from '../../../../guests/rules/prediction/migration.ts';
import { error, warning, type Finding } from '../../../../kernel/finding.ts';

const MOST_REASONS = 5;

const reasonsOf = ({ guest, obstacles }: Omit<GuestDeparture, 'target'>) => {
  const shown = obstacles.slice(0, MOST_REASONS);
  return { guestId: guest.id, reasons: shown.map(({ code }) => code), detail: shown.map(({ why }) => why).join(' ') };
};

/** Also that of the other nodes: their guests would have no recent copy on the node that comes back. */
const failingReplications = ({ setup: { guests, jobs }, replicas }: Knowledge): Finding[] =>
  replicas.flatMap(({ guestId, node, failures }) => {
    const isEnabled = jobs.some((job) => job.guestId === guestId && job.nodes.includes(node) && !job.isDisabled);
    const guest = guests.find(({ id }) => id === guestId);
    return guest && isEnabled && failures > 0
      ? [error('replication_failing', titleOf(guest), { guestId, target: node })]
      : [];
  });

/**
 * What happens to each running guest of the node, and what speaks against that.
 * @param running the guests that have a process, which is more recent than what pvestatd says
 */
export const decideGuests = (
  knowledge: Knowledge,
  { node, running, mayStop }: { node: string; running: readonly number[]; mayStop: readonly number[] },
): { readonly departures: readonly GuestDeparture[]; readonly findings: readonly Finding[] } => {
  const guests = knowledge.setup.guests.map((guest): Guest => ({ ...guest, isRunning: running.includes(guest.id) }));
  const { departures, stalled } = predictDrain({ ...knowledge, setup: { ...knowledge.setup, guests } }, node, mayStop);
  const stopping = departures.filter(({ target, obstacles }) => target === null || obstacles.length > 0);
  return {
    departures,
    findings: [
      ...stopping.map((one) =>
        mayStop.includes(one.guest.id)
          ? warning('guest_will_stop', titleOf(one.guest), { ...reasonsOf(one), moves: one.target !== null })
          : error('guest_cannot_move', titleOf(one.guest), reasonsOf(one)),
      ),
      ...stalled.map((one) => error('guest_needs_node', titleOf(one.guest), { ...reasonsOf(one), node })),
      ...failingReplications(knowledge),
    ],
  };
};
