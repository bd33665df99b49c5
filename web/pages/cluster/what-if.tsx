import { guestTitle } from '../../../client/guest-title.ts';
import { Findings } from '../../parts/findings.tsx';
import { GuestsHeadline, GuestWarnings, Outcome } from '../../parts/guests.tsx';
import { State } from '../../parts/state.tsx';
import { Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { staleWhatIf } from '../../service/stale.ts';
import { umpire, type Cluster, type Guests, type WhatIf } from '../../service/umpire.ts';
import { listed } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { countOf } from '../../words/vote-words.ts';
import { bestOf } from './seating.ts';

export type Question = {
  readonly from: WhatIf['from'];
  readonly down: string;
  readonly arbiter: 'up' | 'down';
};

const WhatIfVerdict = ({ cluster, answer }: { cluster: Cluster; answer: WhatIf }) => {
  const { verdict, outcomes, lossesSurvived } = answer;
  const count = countOf(bestOf(answer).votes);
  const harm = t('Running VMs continue, new ones cannot start, and nodes with HA reset themselves.');
  const losers = outcomes
    .filter(({ quorate }) => !quorate)
    .map(({ nodeId }) => cluster.nodes.find((node) => node.nodeId === nodeId)?.name ?? String(nodeId));
  switch (verdict) {
    case 'unknown':
      return <State is="unknown">{t('It is unknown whether the cluster would keep running.')}</State>;
    case 'loses-quorum':
      return (
        <>
          <State is="lost">{t('The cluster would stop.')}</State> {count}. {harm}
        </>
      );
    case 'partly':
      return (
        <>
          <State is="lost">
            {t('{nodes} would lose quorum.|{nodes} would lose quorum.', { nodes: listed(losers), n: losers.length })}
          </State>{' '}
          {harm}
        </>
      );
    case 'keeps-quorum':
      return (
        <>
          <State is={lossesSurvived.withArbiter ? 'running' : 'at-risk'}>{t('The cluster would keep running.')}</State>{' '}
          {count}.
        </>
      );
  }
};

const LostGuests = ({ of: answer }: { of: Guests }) => {
  const unprotected = answer.guests.filter(({ isNeeded, isProtected }) => isNeeded && !isProtected);
  return (
    <>
      <p>
        <GuestsHeadline of={answer} />
      </p>
      <GuestWarnings of={answer} />
      {unprotected.length > 0 && (
        <Table
          items={unprotected}
          columns={[
            [t('Guest'), guestTitle],
            [t('Result'), (guest) => <Outcome of={guest} />],
          ]}
        />
      )}
    </>
  );
};

/** The service's answer to a question about a failure, never to an earlier question. It follows the cluster. */
export const useAnswer = (cluster: Cluster, question: Question | null): { answer?: WhatIf; error: unknown } => {
  const key = JSON.stringify(question);
  const { value, error } = useLive(
    async (options) => question && { key, answer: await umpire.votes.whatIf(cluster, question, options) },
    [key],
    {
      clusterId: cluster.id,
      whenStale: (old) => old && { ...old, answer: staleWhatIf(old.answer) },
    },
  );
  return { answer: value?.key === key ? value.answer : undefined, error };
};

export const Answer = ({ cluster, answer }: { cluster: Cluster; answer: WhatIf }) => (
  <div>
    <p>
      {answer.from === 'healthy' && <strong>{t('If everything else were healthy:')} </strong>}
      <WhatIfVerdict cluster={cluster} answer={answer} />
    </p>
    <Findings of={answer.findings} />
    {cluster.kind === 'pve' && <LostGuests of={answer.guests} />}
    {answer.reasons.length > 0 && (
      <details>
        <summary>{t('Why?')}</summary>
        <p lang="en">{answer.reasons.map(({ text }) => text).join(' ')}</p>
      </details>
    )}
  </div>
);
