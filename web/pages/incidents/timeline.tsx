import { entryText, firstSentenceOf, type TimelineWords } from '../../../client/history-text.ts';
import { Message, Waiting } from '../../parts/findings.tsx';
import { ClusterLink } from '../../parts/links.tsx';
import { Section, When } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { isMsp } from '../../service/session.ts';
import { umpire, type Incident, type TimelineEntry } from '../../service/umpire.ts';
import { day, dayAndTime, exactClock, nameOf } from '../../words/format.ts';
import { ALERT_TITLES, EVENT_TONES, JOB_KINDS, SOURCES, STATES, type Tone } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

const WORDS: TimelineWords = {
  t,
  actor: nameOf,
  time: dayAndTime,
  alert: ({ rule }) => `${ALERT_TITLES[rule]}.`,
  job: ({ kind, state }) => ({ job: JOB_KINDS[kind], state: STATES[state][1] }),
};

const toneOf = ({ kind, event, message }: TimelineEntry): Tone | undefined => {
  if (event && kind === 'event.began') return EVENT_TONES[event.kind];
  if (kind === 'alert.began') return 'risk';
  if (message?.state === 'failed') return 'serious';
  return kind === 'event.ended' || kind === 'alert.ended' || kind === 'vote.ok' ? 'ok' : undefined;
};

const Entry = ({ of: entry, namesCluster }: { of: TimelineEntry; namesCluster: boolean }) => {
  const { at, kind, source, event, job, findings = [] } = entry;
  const text = entryText(entry, WORDS);
  const latest = kind === 'event.began' && event?.fromLatest;
  const tone = toneOf(entry);
  return (
    <li>
      <When at={at} as={exactClock} />
      <span class={tone && `state ${tone}`} />
      <div>
        {namesCluster && entry.clusterName && (
          <>
            <ClusterLink of={entry} />
            {': '}
          </>
        )}
        {job ? <a href={`/jobs/${job.id}`}>{text}</a> : text}
        {findings.map((finding) => (
          <small>
            <Message code={finding.code} message={firstSentenceOf(finding)} />
          </small>
        ))}
        {event && source !== 'umpire' && (
          <small>
            {latest && `${t('between {from} and {to}', { from: exactClock(at), to: exactClock(latest) })} · `}
            {SOURCES[source]}
          </small>
        )}
      </div>
    </li>
  );
};

export const Timeline = ({ of: incident }: { of: Incident }) => {
  const { id, version, clusterId, notified } = incident;
  const { value, error } = useLive((options) => umpire.incidents.timeline(id, options), [id, version], {
    clusterId: clusterId ?? undefined,
  });
  if (!value) return <Waiting error={error} />;
  const { items, complete } = value;
  return (
    <Section title={t('Timeline')}>
      {[...Map.groupBy(items, ({ at }) => day(at))].map(([date, entries]) => (
        <>
          <h3 class="soft">{date}</h3>
          <ol class="entries">
            {entries.map((entry) => (
              <Entry of={entry} namesCluster={clusterId === null} />
            ))}
          </ol>
        </>
      ))}
      {notified && isMsp() && !items.some(({ message }) => message) && (
        <p class="soft">{t('No message is on record: there was no receiver for it, or it is older than 30 days.')}</p>
      )}
      {!complete && <p class="soft">{t('There are too many entries, so some are left out.')}</p>}
    </Section>
  );
};
