import { query, setQuery } from '../../frame/address.ts';
import { Waiting } from '../../parts/findings.tsx';
import { useGliding } from '../../parts/gliding.ts';
import { Section } from '../../parts/section.tsx';
import type { Cluster, Vote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { countOf } from '../../words/vote-words.ts';
import { ARBITER, isAway, isAwayNow, isEmpty, seatsOf, type Choice, type Note, type Voter } from './seating.ts';
import { Answer, useAnswer, type Question } from './what-if.tsx';

const NOTHING: Choice = { from: 'now', failing: [] };

const NOTES: Readonly<Record<Note, string>> = {
  votes: t('votes'),
  'lacks-vote': t('lacks the arbiter’s vote'),
  'votes-for-some': t('does not reach every node'),
  'cut-off': t('runs, but is cut off'),
  down: t('down'),
  missing: t('missing'),
  'no-vote': t('does not vote'),
  'would-not-count': t('its vote would not count'),
  'if-fails': t('if it fails'),
  'if-returns': t('if it comes back'),
  unknown: t('unknown'),
};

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

const choose = (choice: Choice): void =>
  setQuery(isEmpty(choice) ? { from: null, down: null, arbiter: null } : questionOf(choice));

/** Nobody knows in what state a missing voter would return, so that question starts from a healthy cluster. */
const afterClick = (vote: Vote, choice: Choice, voter: Voter): Choice => {
  if (!isAway(vote, choice, voter)) return { ...choice, failing: [...choice.failing, voter] };
  const isReturn = choice.from === 'now' && isAwayNow(vote, voter);
  const all: Voter[] = [...vote.nodes.map(({ nodeId }) => nodeId ?? 0), ARBITER];
  const away = isReturn ? all.filter((one) => isAway(vote, choice, one)) : choice.failing;
  return { from: isReturn ? 'healthy' : choice.from, failing: away.filter((one) => one !== voter) };
};

/** @param nth among the seats of this voter, which all nodes with an unknown id share */
const labelsOf = (
  cluster: Cluster,
  vote: Vote,
  voter: Voter | null,
  nth: number,
): readonly [name: string, detail: string] => {
  if (voter === ARBITER) return [cluster.arbiterName ?? t('Arbiter'), t('the arbiter')];
  const node = cluster.nodes.find(({ nodeId }) => nodeId !== null && nodeId === voter);
  const seen = vote.nodes.filter(({ nodeId }) => (nodeId ?? 0) === voter)[nth];
  return [node?.name ?? seen?.name ?? t('Another node'), node?.address ?? ''];
};

/** A long DNS name would otherwise be broken within a word. */
const withBreaksAtDots = (name: string) => name.split(/(?<=\.)/).flatMap((label) => [label, <wbr />]);

/** The tally, large. Clicking a voter asks the service what would happen without it. */
export const Seats = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const choice = choiceInAddress();
  const { answer, error } = useAnswer(cluster, isEmpty(choice) ? null : questionOf(choice));
  const quorum = answer?.quorum ?? vote.votes.quorum;
  const seats = seatsOf(vote, cluster.device?.votes ?? 0, choice, answer).map(({ voter, look, note }, at, all) => {
    const nth = all.slice(0, at).filter((other) => other.voter === voter).length;
    const [name, detail] = labelsOf(cluster, vote, voter, nth);
    return (
      <button
        key={`${voter}-${nth}`}
        class={`seat ${voter === ARBITER ? ARBITER : 'node'} ${look}`}
        disabled={voter === null}
        aria-pressed={voter !== null && isAway(vote, choice, voter)}
        onClick={() => voter !== null && choose(afterClick(vote, choice, voter))}
      >
        <strong>{withBreaksAtDots(name)}</strong> <small>{detail}</small> <em>{NOTES[note]}</em>
      </button>
    );
  });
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
            {answer ? <Answer cluster={cluster} answer={answer} /> : <Waiting error={error} />}
            <button class="end" onClick={() => choose(NOTHING)}>
              {t('Back to now')}
            </button>
          </>
        )}
      </div>
    </Section>
  );
};
