import { query } from '../../frame/address.ts';
import { Waiting } from '../../parts/findings.tsx';
import { Lanes, type Span } from '../../parts/lanes.tsx';
import { windowsOf } from '../../parts/maintenance.tsx';
import { Chips, Section } from '../../parts/section.tsx';
import { List } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { serviceNow } from '../../service/time.ts';
import { umpire, type Cluster, type Node, type Vote, type VoteChange } from '../../service/umpire.ts';
import { clock, DAY_MS, dayAndTime, duration, iso, percent, shortDay } from '../../words/format.ts';
import { STATES, type StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { incidentColumns } from '../incidents/incident-columns.tsx';

const PERIODS = { '': t('24 hours'), '30d': t('30 days') };

const PRESENCE = { present: 'ok', degraded: 'degraded', absent: 'lost', unknown: 'unknown' } as const;

/** In a larger cluster, only nodes with something to show get a lane. */
const MOST_LANES = 5;

const spanOf = (from: string, to: string | null, kind: Span['kind'], what: string): Span => {
  const start = Date.parse(from);
  const end = to === null ? serviceNow() : Date.parse(to);
  return { from: start, to: end, kind, title: `${what}: ${dayAndTime(start)}, ${duration(end - start)}` };
};

const readPast = async (cluster: Cluster, days: number) => {
  const { id } = cluster;
  const to = serviceNow();
  const from = to - days * DAY_MS;
  const [recent, before, { items: outages }, windows] = await Promise.all([
    umpire.votes.history(id, { from: iso(from), limit: 500 }),
    umpire.votes.history(id, { to: iso(from), limit: 1 }),
    umpire.votes.outages(id, { from: iso(from), limit: 500 }),
    windowsOf(cluster),
  ]);
  const isCut = recent.nextCursor !== null;
  const changes = [...recent.items, ...(isCut ? [] : before.items)];
  // Time before the first record, or beyond the limit, must not look like time in which all was well.
  const knownFrom = Math.max(from, Date.parse(changes.at(-1)?.at ?? iso(to)));
  const availability =
    knownFrom < to - 2_000 ? await umpire.votes.availability(id, { from: iso(knownFrom), to: iso(to) }) : null;
  return { from, to, knownFrom, changes, outages, windows, availability };
};

export const History = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const days = query()['period'] === '30d' ? 30 : 1;
  const { value: past, error } = useLive(
    () => readPast(cluster, days),
    [days, vote.state, vote.findings.map(({ code }) => code)],
    { everyMs: 60_000 },
  );
  if (!past) return <Waiting error={error} />;
  const { from, to, knownFrom, changes, outages, windows, availability } = past;
  const lane = (stateOf: (change: VoteChange) => StateName): Span[] =>
    changes.map((change, at) => {
      const [tone, word] = STATES[stateOf(change)];
      return spanOf(change.at, changes[at - 1]?.at ?? null, tone === 'ok' ? 'plain' : tone, word);
    });
  const laneOf = ({ name, address }: Node) => {
    const own = outages.filter((outage) => outage.address === address || outage.address === name);
    return [name ?? address, own.map((outage) => spanOf(outage.from, outage.to, 'risk', t('down')))] as const;
  };
  const ofNodes = cluster.nodes
    .map(laneOf)
    .filter(([, spans]) => cluster.nodes.length <= MOST_LANES || spans.length > 0);
  const seconds = Object.values(availability?.seconds ?? {}).reduce((sum, part) => sum + part, 0);
  return (
    <Section title={t('History')} actions={<Chips name="period" options={PERIODS} />}>
      <Lanes
        from={from}
        to={to}
        tick={days === 1 ? clock : shortDay}
        lanes={[
          [t('Cluster'), lane((change) => change.to)],
          [t('Arbiter’s vote'), lane((change) => PRESENCE[change.presence])],
          ...ofNodes,
          [t('Maintenance'), windows.map((window) => spanOf(window.from, window.to, 'hatched', window.reason))],
        ]}
      />
      {availability && seconds > 0 && (
        <p class="soft">
          {t('Every node had the arbiter’s vote {share} of the time since {time}.', {
            share: percent(availability.seconds.present / seconds),
            time: dayAndTime(knownFrom),
          })}
        </p>
      )}
      <div class="stack screen">
        <List
          read={(page) => umpire.incidents.list({ clusterId: cluster.id, ...page })}
          step={3}
          on={['incident']}
          empty={t('There has been no incident.')}
          columns={incidentColumns(true)}
        />
      </div>
    </Section>
  );
};
