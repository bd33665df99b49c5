import type { VotesSetByHand } from '../../kernel/findings/forced-votes.ts';
import type { QuorumStatus } from '../tools/quorumtool.ts';
import type { ToolReading } from '../tools/tool.ts';
import { listing, section, type Sections } from './sections.ts';

/** How a person has overridden the votes of a running corosync: with `umpire-alone`, or with corosync's own tools. */
export type ForcedVotes = 'alone' | VotesSetByHand;

/** The keys of cmap, and the two that `vote_settings` adds (vote-settings.sh). */
type Settings = ReadonlyMap<string, string>;

const settingsIn = (text: string): Settings =>
  new Map(Array.from(text.matchAll(/^(\S+) \(\w+\) = (.+)$/gm), ([, key = '', value = '']) => [key, value]));

const numberAt = (settings: Settings, key: string): number | undefined =>
  /^\d{1,10}$/.test(settings.get(key) ?? '') ? Number(settings.get(key)) : undefined;

const votesOfNode = (settings: Settings, position: string): number =>
  numberAt(settings, `nodelist.node.${position}.quorum_votes`) ?? 1;

/** With these, corosync changes the expected votes by itself (votequorum(5)). */
const MOVING_EXPECTATION = ['quorum.last_man_standing', 'quorum.allow_downscale', 'quorum.expected_votes_tracking'];

/**
 * corosync starts from the votes of the nodelist, and adds those of the device at once only if it has calculated them itself. Otherwise
 * it adds them as the nodes join (`exec/votequorum.c`: `votequorum_readconfig`, `recalculate_quorum`).
 */
const isExpectedByConfiguration = (settings: Settings, { expectedVotes, device }: QuorumStatus): boolean => {
  const positions = [...settings.keys()].flatMap((key) => /^nodelist\.node\.(\d+)\.ring0_addr$/.exec(key)?.[1] ?? []);
  if (positions.length === 0 || MOVING_EXPECTATION.some((key) => numberAt(settings, key))) return true;
  const ofNodes = positions.reduce((sum, position) => sum + votesOfNode(settings, position), 0);
  const given = settings.has('quorum.device.model') ? numberAt(settings, 'quorum.device.votes') : 0;
  const ofAll = ofNodes + Math.max(given ?? ofNodes - 1, device?.configuredVotes ?? 0);
  const lowest = numberAt(settings, 'quorum.expected_votes') || (given === undefined ? ofAll : ofNodes);
  return expectedVotes >= lowest && expectedVotes <= Math.max(lowest, ofAll);
};

/** The usual value is not suspicious even if the file has another: the file may just have been edited. */
const deviceVotesSetByHand = (settings: Settings): number | undefined => {
  const votes = numberAt(settings, 'quorum.device.votes');
  const isUsual = votes === 1 || votes === numberAt(settings, 'file.votes');
  return settings.has('quorum.device.model') && !isUsual ? votes : undefined;
};

const nodeVotesSetByHand = (settings: Settings, status: QuorumStatus): number | undefined => {
  const position = settings.get('nodelist.local_node_pos');
  const votes = status.members.find(({ nodeId }) => nodeId === status.nodeId)?.votes;
  return position === undefined || votes === votesOfNode(settings, position) ? undefined : votes;
};

/** @returns undefined if the votes are as configured, or could not be read */
export const forcedVotesOf = (sections: Sections, quorum: ToolReading<QuorumStatus>): ForcedVotes | undefined => {
  if (quorum.kind !== 'known') return undefined;
  const settings = settingsIn(listing(sections, 'voteSettings'));
  if (settings.has('alone')) return 'alone';
  if (section(sections, 'voteSettings').exitCode !== 0) return undefined;
  const status = quorum.value;
  const nodeVotes = nodeVotesSetByHand(settings, status);
  const deviceVotes = deviceVotesSetByHand(settings);
  const byHand: VotesSetByHand = {
    ...(nodeVotes !== undefined && { nodeVotes }),
    ...(deviceVotes !== undefined && { deviceVotes }),
    ...(!isExpectedByConfiguration(settings, status) && { expectedVotes: status.expectedVotes }),
  };
  return Object.keys(byHand).length > 0 ? byHand : undefined;
};
