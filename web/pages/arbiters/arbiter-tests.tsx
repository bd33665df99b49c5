import { Findings } from '../../parts/findings.tsx';
import { Facts, Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const OUTCOMES = { passed: 'met', failed: 'failed', unfinished: 'unknown' } as const;

const History = ({ id }: { id: string }) => (
  <details>
    <summary>{t('All tests')}</summary>
    <List
      read={(page) => umpire.arbiters.proofs(id, page)}
      step={10}
      isUnlogged
      empty="–"
      columns={[
        [t('State'), ({ outcome }) => <State is={OUTCOMES[outcome]} />],
        [t('Where'), ({ kind }) => (kind === 'sync-standby' ? t('Standby') : t('qnetd'))],
        [
          t('When'),
          ({ at, jobId }) =>
            jobId === null ? (
              <When at={at} />
            ) : (
              <a href={`/jobs/${jobId}`}>
                <When at={at} />
              </a>
            ),
        ],
      ]}
    />
  </details>
);

export const Tests = ({ id }: { id: string }) => {
  const { value: tests } = useLive(() => umpire.arbiters.tests(id), [], { isUnlogged: true });
  const proofs = tests?.instances.flatMap(({ proof }) => proof ?? []) ?? [];
  const year = tests?.proofs;
  const standby = tests?.standby;
  return (
    <Section title={t('Tests')}>
      <Facts
        rows={[
          [
            t('Last test'),
            proofs.length > 0 ? <State is={proofs.every(({ passed }) => passed) ? 'met' : 'failed'} /> : '–',
          ],
          [
            t('Last 365 days'),
            year?.total ? t('{passed} of {n} passed', { passed: year.passedCount, n: year.total }) : '–',
          ],
          [
            t('Standby'),
            standby ? (
              <a href={`/arbiters/${standby.id}`}>
                <State is={standby.ready ? 'met' : 'failed'}>{standby.name}</State>
              </a>
            ) : (
              '–'
            ),
          ],
        ]}
      />
      <Findings
        of={tests?.instances.flatMap((one) => [one.proof?.finding ?? null, one.standby?.finding ?? null]) ?? []}
      />
      {proofs.length > 0 && <History id={id} />}
    </Section>
  );
};
