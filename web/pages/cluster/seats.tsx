import { query, setQuery } from '../../frame/address.ts';
import { useGliding } from '../../parts/gliding.ts';
import { Section } from '../../parts/section.tsx';
import type { Cluster, Vote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { countOf } from '../../words/vote-words.ts';
import { Answer, type Question } from './what-if.tsx';

const ARBITER = 'arbiter';

/** A node by its id, or the arbiter. */
type Voter = number | typeof ARBITER;

interface Seat {
  readonly key: string;
  readonly voter: Voter;
  readonly name: string;
  readonly detail: string;
  readonly isAwayNow: boolean;
  readonly isKnown: boolean;
  /** How it is now. */
  readonly note: string;
}

/** What the user has clicked. */
interface Choice {
  readonly from: 'now' | 'healthy';
  readonly failing: readonly Voter[];
}

const NOTHING: Choice = { from: 'now', failing: [] };

const choiceInAddress = (): Choice => {
  const { from, down, arbiter } = query();
  const nodes = down?.match(/\d+/g)?.map(Number) ?? [];
  return { from: from === 'healthy' ? from : 'now', failing: arbiter === 'down' ? [...nodes, ARBITER] : nodes };
};

const questionOf = ({ from, failing }: Choice): Question => ({
  from,
  down: failing
    .filter((voter) => voter !== ARBITER)
    .toSorted((a, b) => a - b)
    .join(),
  arbiter: failing.includes(ARBITER) ? 'down' : 'up',
});

const isEmpty = ({ from, failing }: Choice): boolean => from === 'now' && failing.length === 0;

const choose = (choice: Choice): void =>
  setQuery(isEmpty(choice) ? { from: null, down: null, arbiter: null } : questionOf(choice));

const noteOnNode = ({ online, qdevice }: Vote['nodes'][number]): string => {
  if (online !== true) return online === null ? t('unknown') : t('down');
  return qdevice === 'cast' || qdevice === 'unknown' ? t('votes') : t('lacks the arbiter’s vote');
};

const seatsOf = (cluster: Cluster, vote: Vote): Seat[] => {
  const nodes = vote.nodes.map((state): Seat => {
    const node = cluster.nodes.find(({ nodeId }) => nodeId === state.nodeId);
    return {
      key: `node-${state.nodeId ?? 0}`,
      voter: state.nodeId ?? 0,
      name: node?.name ?? state.name,
      detail: node?.address ?? '',
      isAwayNow: state.online === false,
      isKnown: state.online !== null,
      note: noteOnNode(state),
    };
  });
  const { qdevice } = vote.votes;
  const arbiter = Array.from({ length: cluster.device?.votes ?? 0 }, (_, at): Seat => ({
    key: `arbiter-${at}`,
    voter: ARBITER,
    name: cluster.arbiterName ?? t('Arbiter'),
    detail: t('the arbiter'),
    isAwayNow: qdevice === 0,
    isKnown: qdevice !== null,
    note: qdevice === null ? t('unknown') : qdevice === 0 ? t('does not vote') : t('votes'),
  }));
  return [...nodes, ...arbiter];
};

const isAway = (seat: Seat, { from, failing }: Choice): boolean =>
  failing.includes(seat.voter) || (from === 'now' && seat.isAwayNow);

/** Nobody knows in what state a missing voter would return, so that question starts from a healthy cluster. */
const afterClick = (seat: Seat, seats: readonly Seat[], choice: Choice): Choice => {
  if (!isAway(seat, choice)) return { ...choice, failing: [...choice.failing, seat.voter] };
  const isReturn = choice.from === 'now' && seat.isAwayNow;
  const away = isReturn ? seats.filter((one) => isAway(one, choice)).map(({ voter }) => voter) : choice.failing;
  return { from: isReturn ? 'healthy' : choice.from, failing: away.filter((voter) => voter !== seat.voter) };
};

const noteOn = (seat: Seat, choice: Choice): string => {
  if (isAway(seat, choice) !== seat.isAwayNow) return seat.isAwayNow ? t('if it comes back') : t('if it fails');
  return choice.from === 'healthy' && !seat.isAwayNow ? t('votes') : seat.note;
};

/** The tally, large. Clicking a voter asks the service what would happen without it. */
export const Seats = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const choice = choiceInAddress();
  const all = seatsOf(cluster, vote);
  const { quorum } = vote.votes;
  // The votes that are there come first, and nodes before the arbiter.
  const seats = all
    .toSorted((a, b) => Number(isAway(a, choice)) - Number(isAway(b, choice)))
    .map((seat) => (
      <button
        key={seat.key}
        class={`seat ${seat.voter === ARBITER ? 'a' : ''} ${seat.isKnown ? '' : 'maybe'}`}
        aria-pressed={isAway(seat, choice)}
        onClick={() => choose(afterClick(seat, all, choice))}
      >
        <strong>{seat.name}</strong> <small>{seat.detail}</small> <em>{noteOn(seat, choice)}</em>
      </button>
    ));
  const row = useGliding(seats.map(({ key }) => String(key)).join());
  const line = (
    <div key="quorum" class="quorum">
      <span>{t('{n} needed', { n: quorum })}</span>
    </div>
  );
  return (
    <Section
      title={t('Votes')}
      hint={
        <span class="screen">
          {t('Click a node to see what happens if it fails or returns. This changes nothing.')}
        </span>
      }
    >
      <div class="seats" ref={row}>
        {quorum === null ? seats : seats.toSpliced(quorum, 0, line)}
      </div>
      <div class="answer" role="status">
        {isEmpty(choice) ? (
          <p>
            {countOf(vote.votes)}. {vote.lossesSurvived.withArbiter === 0 && <strong>{t('None to spare.')}</strong>}
          </p>
        ) : (
          <>
            <Answer key={JSON.stringify(choice)} cluster={cluster} question={questionOf(choice)} />
            <button class="end" onClick={() => choose(NOTHING)}>
              {t('Back to now')}
            </button>
          </>
        )}
      </div>
    </Section>
  );
};
