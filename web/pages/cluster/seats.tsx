import { query, setQuery } from '../../frame/address.ts';
import { Waiting } from '../../parts/findings.tsx';
import { useGliding } from '../../parts/gliding.ts';
import { Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type Cluster, type Vote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { countOf } from '../../words/vote-words.ts';

/** Which voters are missing: now, or in a question. */
interface Absence {
  readonly down: readonly number[];
  readonly isArbiterDown: boolean;
}

interface Seat {
  readonly key: string;
  readonly name: string;
  readonly detail: string;
  readonly isArbiter: boolean;
  readonly isAway: boolean;
  readonly isAwayNow: boolean;
  readonly isKnown: boolean;
  /** The question after a click on it. */
  readonly toggled: Absence;
}

const absenceNow = ({ nodes, votes }: Vote): Absence => ({
  down: nodes.flatMap(({ nodeId, online }) => (online === false && nodeId !== null ? [nodeId] : [])),
  isArbiterDown: votes.qdevice === 0,
});

const absenceInAddress = (): Absence | null => {
  const { down, arbiter } = query();
  return (down ?? arbiter) ? { down: down?.match(/\d+/g)?.map(Number) ?? [], isArbiterDown: arbiter === 'down' } : null;
};

const asQuery = ({ down, isArbiterDown }: Absence) =>
  ({ down: down.toSorted((a, b) => a - b).join(), arbiter: isArbiterDown ? 'down' : 'up' }) as const;

const isSame = (a: Absence, b: Absence): boolean => JSON.stringify(asQuery(a)) === JSON.stringify(asQuery(b));

/** The votes that are there come first, and nodes before the arbiter. */
const seatsOf = (cluster: Cluster, vote: Vote, shown: Absence): Seat[] => {
  const nodes = vote.nodes.map(({ nodeId, name, online }): Seat => {
    const [id, node] = [nodeId ?? 0, cluster.nodes.find((one) => one.nodeId === nodeId)];
    const isAway = shown.down.includes(id);
    const toggled = { ...shown, down: isAway ? shown.down.filter((one) => one !== id) : [...shown.down, id] };
    return {
      key: `node-${id}`,
      name: node?.name ?? name,
      detail: node?.address ?? '',
      isArbiter: false,
      isAway,
      isAwayNow: online === false,
      isKnown: online !== null,
      toggled,
    };
  });
  const arbiter = Array.from({ length: cluster.device?.votes ?? 0 }, (_, at): Seat => ({
    key: `arbiter-${at}`,
    name: cluster.arbiterName ?? t('Arbiter'),
    detail: t('the arbiter'),
    isArbiter: true,
    isAway: shown.isArbiterDown,
    isAwayNow: vote.votes.qdevice === 0,
    isKnown: vote.votes.qdevice !== null,
    toggled: { ...shown, isArbiterDown: !shown.isArbiterDown },
  }));
  return [...nodes, ...arbiter].toSorted((a, b) => Number(a.isAway) - Number(b.isAway));
};

const noteOn = ({ isAway, isAwayNow, isKnown, isArbiter }: Seat): string => {
  if (isAway !== isAwayNow) return isAway ? t('if it fails') : t('if it comes back');
  if (!isKnown) return t('unknown');
  return !isAway ? t('votes') : isArbiter ? t('does not vote') : t('down');
};

const Answer = ({ cluster, asked }: { cluster: Cluster; asked: Absence }) => {
  const { value: answer, error } = useLive(() => umpire.votes.whatIf(cluster, asQuery(asked)), []);
  if (!answer) return <Waiting error={error} />;
  const total = Math.max(0, ...answer.outcomes.map(({ votes }) => votes));
  const count = countOf({ total, expected: answer.expectedVotes, quorum: answer.quorum, qdevice: null });
  const stops = answer.quorate.length === 0;
  return (
    <div>
      <p>
        <State is={stops ? 'lost' : total === answer.quorum ? 'at-risk' : 'running'}>
          {stops ? t('The cluster would stop.') : t('The cluster would keep running.')}
        </State>{' '}
        {count}. {stops && t('Running VMs continue, new ones cannot start, and nodes with HA reset themselves.')}
      </p>
      <details>
        <summary>{t('Why?')}</summary>
        <p lang="en">{answer.reasons.map(({ text }) => text).join(' ')}</p>
      </details>
    </div>
  );
};

/** The tally, large. Clicking a voter asks the service what would happen without it. */
export const Seats = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const [now, asked] = [absenceNow(vote), absenceInAddress()];
  const ask = (absence: Absence): void =>
    setQuery(isSame(absence, now) ? { down: null, arbiter: null } : asQuery(absence));
  const { total, quorum } = vote.votes;
  const seats = seatsOf(cluster, vote, asked ?? now).map((seat) => (
    <button
      key={seat.key}
      class={`seat ${seat.isArbiter ? 'a' : ''} ${seat.isKnown ? '' : 'maybe'}`}
      aria-pressed={seat.isAway}
      onClick={() => ask(seat.toggled)}
    >
      <strong>{seat.name}</strong> <small>{seat.detail}</small> <em>{noteOn(seat)}</em>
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
        {asked ? (
          <>
            <Answer key={JSON.stringify(asked)} cluster={cluster} asked={asked} />
            <button class="end" onClick={() => ask(now)}>
              {t('Back to now')}
            </button>
          </>
        ) : (
          <p>
            {countOf(vote.votes)}. {total !== null && total === quorum && <strong>{t('None to spare.')}</strong>}
          </p>
        )}
      </div>
    </Section>
  );
};
