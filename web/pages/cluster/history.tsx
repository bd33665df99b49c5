import { eventText } from '../../../client/history-text.ts';
import { query } from '../../frame/address.ts';
import { sentencesOf } from '../../parts/diagnosis.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Lanes, type Span } from '../../parts/lanes.tsx';
import { windowsOf } from '../../parts/maintenance.tsx';
import { Chips, Section } from '../../parts/section.tsx';
import { useOpenIncidents } from '../../service/fleet.tsx';
import { useLive } from '../../service/live.ts';
import { serviceNow } from '../../service/time.ts';
import {
  firstOf,
  umpire,
  type Availability,
  type Cluster,
  type ClusterEvent,
  type HistoryRow,
  type Vote,
} from '../../service/umpire.ts';
import {
  clock,
  DAY_MS,
  dayAndTime,
  duration,
  HOUR_MS,
  iso,
  number,
  percent,
  shortDay,
  reasonOf,
} from '../../words/format.ts';
import { EVENT_TONES, STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { HistoryList } from './history-list.tsx';

const PERIODS = [
  { key: '1h', ms: HOUR_MS, label: t('1 hour') },
  { key: '6h', ms: 6 * HOUR_MS, label: t('6 hours') },
  { key: '24h', ms: DAY_MS, label: t('24 hours') },
  { key: '7d', ms: 7 * DAY_MS, label: t('7 days') },
  { key: '30d', ms: 30 * DAY_MS, label: t('30 days') },
  { key: '1y', ms: 365 * DAY_MS, label: t('1 year') },
] as const;
type Period = (typeof PERIODS)[number];

const WITHOUT_EVENTS: Period = PERIODS[4];

/** In a larger cluster, only nodes with something to show get a lane. */
const MOST_LANES = 5;

/** The shortest that shows the latest event. */
const periodFor = async (clusterId: string): Promise<Period> => {
  const [latest] = (await umpire.clusterEvents.list({ clusterId, limit: 1 })).items;
  if (!latest) return WITHOUT_EVENTS;
  return PERIODS.find(({ ms }) => serviceNow() - ms < Date.parse(latest.from)) ?? PERIODS[5];
};

const readPast = async (cluster: Cluster, asked: string | undefined) => {
  const period = PERIODS.find(({ key }) => key === asked) ?? (await periodFor(cluster.id));
  const to = serviceNow();
  const from = to - period.ms;
  const inPeriod = { clusterId: cluster.id, from: iso(from) };
  const [{ items: rows }, { items: events }, windows, availability] = await Promise.all([
    firstOf(Infinity, (page) => umpire.history.list({ ...inPeriod, ...page })),
    // The lanes also show the events that have no row.
    firstOf(Infinity, (page) => umpire.clusterEvents.list({ ...inPeriod, ...page })),
    windowsOf(cluster),
    umpire.votes.availability(cluster.id, { from: iso(from), to: iso(to) }),
  ]);
  return { period, from, to, rows, events, windows, availability };
};

const spanOf = (from: string, to: string | null, kind: Span['kind'], what: string): Span => {
  const start = Date.parse(from);
  const end = to === null ? serviceNow() : Date.parse(to);
  return { from: start, to: end, kind, title: `${what} (${dayAndTime(start)}, ${duration(end - start)})` };
};

const spansOf = (events: readonly ClusterEvent[]): Span[] =>
  events.map((event) => spanOf(event.from, event.to, EVENT_TONES[event.kind], eventText(event, t)));

/** An expired certificate, for example, is no event, but its time must not look like one in which all was well. */
const incidentSpans = (rows: readonly HistoryRow[]): Span[] =>
  rows.toReversed().flatMap(({ from, to, event, incident }) => {
    if (event || !incident) return [];
    return spanOf(from, to, STATES[incident.severity][0], sentencesOf(incident.diagnosis).what);
  });

const Figures = ({ of }: { of: Availability }) => {
  const { from, firstCheckAt, until, withoutVoteSeconds, clusterSeconds, incidentCount } = of;
  const since = firstCheckAt ?? from;
  const watchedMs = Date.parse(until) - Date.parse(since) - Math.round(1_000 * withoutVoteSeconds);
  if (watchedMs < 2_000) return null;
  return (
    <p class="soft">
      {t('Known to have run: {share} of the time since {time}. Interruptions: {count}.', {
        share: percent(Math.min(1, Math.round(1_000 * clusterSeconds.ran) / watchedMs)),
        time: dayAndTime(since),
        count: number(incidentCount),
      })}
    </p>
  );
};

export const History = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const asked = query()['period'];
  const incidents = (useOpenIncidents().value ?? []).filter(
    ({ clusterId }) => (clusterId ?? cluster.id) === cluster.id,
  );
  const { value: past, error } = useLive(
    () => readPast(cluster, asked),
    [asked, vote.state, vote.findings.map(({ code }) => code), incidents.map(({ version }) => version)],
  );
  if (!past) return <Waiting error={error} />;
  const { period, from, to, rows, events, windows, availability } = past;
  // Time before the first check must not look like time in which all was well.
  const watched = spanOf(availability.firstCheckAt ?? iso(from), null, 'plain', t('On record'));
  const laneOf = (...kinds: readonly ClusterEvent['kind'][]): Span[] => [
    watched,
    ...spansOf(events.filter((event) => kinds.includes(event.kind) || event.kind === 'unchecked')),
  ];
  const ofNodes = cluster.nodes
    .map(({ name, address }) => {
      const own = events.filter((event) => event.address === address || (name !== null && event.nodeName === name));
      return [name ?? address, spansOf(own)] as const;
    })
    .filter(([, spans]) => cluster.nodes.length <= MOST_LANES || spans.length > 0);
  const others = incidentSpans(rows);
  const options = Object.fromEntries(PERIODS.map(({ key, label }) => [key, label]));
  return (
    <Section title={t('History')} actions={<Chips name="period" options={options} chosen={period.key} />}>
      <Lanes
        from={from}
        to={to}
        tick={period.ms <= DAY_MS ? clock : shortDay}
        lanes={[
          [t('Quorum'), laneOf('no_quorum', 'split_brain')],
          [t('Arbiter’s vote'), laneOf('no_vote')],
          ...ofNodes,
          ...(others.length > 0 ? [[t('Other incidents'), others] as const] : []),
          [t('Maintenance'), windows.map((window) => spanOf(window.from, window.to, 'hatched', reasonOf(window)))],
        ]}
      />
      <Figures of={availability} />
      <HistoryList key={period.key} rows={rows} />
    </Section>
  );
};
