import { useEffect, useState } from 'preact/hooks';
import { serviceNow } from '../../service/time.ts';
import { umpire, type FleetDays, type VoteState } from '../../service/umpire.ts';
import { DAY_MS, HOUR_MS, shortDay } from '../../words/format.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

const MOST_IDS = 100;
/** Rows that appear within this time share a request. */
const GATHER_MS = 200;

let gathering: { readonly ids: string[]; readonly answer: Promise<FleetDays> } | null = null;

const gather = () => {
  const ids: string[] = [];
  const answer = new Promise((resolve) => setTimeout(resolve, GATHER_MS)).then(() => {
    if (gathering?.ids === ids) gathering = null;
    return umpire.fleet.days({ clusterIds: ids.join() });
  });
  return { ids, answer };
};

const pastOf = async (id: string) => {
  if (!gathering || gathering.ids.length === MOST_IDS) gathering = gather();
  gathering.ids.push(id);
  const { from, clusters } = await gathering.answer;
  return { from: Date.parse(from), days: clusters.find((one) => one.id === id)?.days ?? [] };
};

/** A mark for each of the last 30 days on which the cluster was not ok, on a strip in which the days on record are darker. */
export const Days = ({ id, state }: { id: string; state: VoteState }) => {
  const [past, setPast] = useState<Awaited<ReturnType<typeof pastOf>> | null>();
  useEffect(() => void pastOf(id).then(setPast, () => setPast(null)), [id, state, Math.floor(serviceNow() / HOUR_MS)]);
  if (!past) return <span class="days" aria-busy={past === undefined} />;
  const { from, days } = past;
  const marks = days.flatMap((worst, at) => (worst === null || worst === 'ok' ? [] : [{ worst, at }]));
  return (
    <span
      class="days"
      role="img"
      aria-label={t('{n} day with trouble|{n} days with trouble', { n: marks.length })}
      style={{ '--known': days.filter(Boolean).length }}
    >
      {marks.map(({ worst, at }) => (
        <b
          class={STATES[worst][0]}
          title={`${shortDay(from + (at + 1) * DAY_MS)}: ${STATES[worst][1]}`}
          style={{ '--at': at }}
        />
      ))}
    </span>
  );
};
