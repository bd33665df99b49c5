import { useState } from 'preact/hooks';
import { eventText, isExplainedBy, lockText } from '../../../client/history-text.ts';
import { sentencesOf } from '../../parts/diagnosis.tsx';
import { When } from '../../parts/section.tsx';
import { Table } from '../../parts/table.tsx';
import type { HistoryRow } from '../../service/umpire.ts';
import { dayAndSecond, exactClock, exactDuration } from '../../words/format.ts';
import { SOURCES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { silenceOf } from '../incidents/incident-state.ts';

const FIRST_ROWS = 5;
const MORE_ROWS = 50;

const lengthOf = ({ from, to, event }: HistoryRow) => {
  if (to === null) return t('ongoing');
  const after = (start: string): string => exactDuration(Date.parse(to) - Date.parse(start));
  const longest = after(from);
  const latest = event?.fromLatest;
  return latest ? (
    t('{shortest} to {longest}', { shortest: after(latest), longest })
  ) : (
    <span class="unbroken">{longest}</span>
  );
};

const Summary = ({ of: row }: { of: HistoryRow }) => {
  const { from, event, incident, rebootLock } = row;
  const isExplained = event && incident && isExplainedBy(event, incident);
  const what = event
    ? eventText(isExplained ? { ...event, reasons: [] } : event, t)
    : rebootLock
      ? lockText(rebootLock, t)
      : incident && sentencesOf(incident.diagnosis).what;
  const messages = incident ? (silenceOf(incident) ?? t('a message was sent')) : event && t('no message was sent');
  return (
    <>
      {incident ? <a href={`/incidents/${incident.id}`}>{what}</a> : what}
      {isExplained && ` ${sentencesOf(incident.diagnosis).what}`}
      <small>
        <When at={from} as={dayAndSecond} />
        {event?.fromLatest && ` – ${exactClock(event.fromLatest)}`}
        {[event && SOURCES[event.source], messages].map((part) => part && ` · ${part}`)}
      </small>
    </>
  );
};

export const HistoryList = ({ rows }: { rows: readonly HistoryRow[] }) => {
  const [count, setCount] = useState(FIRST_ROWS);
  return (
    <div class="stack screen">
      <Table
        items={rows.slice(0, count)}
        empty={t('Nothing happened in this period.')}
        columns={[
          [t('What happened'), (row) => <Summary of={row} />],
          [t('Duration'), lengthOf],
        ]}
      />
      {rows.length > count && (
        <div class="acts">
          <button onClick={() => setCount(count + MORE_ROWS)}>{t('Show more')}</button>
        </div>
      )}
    </div>
  );
};
