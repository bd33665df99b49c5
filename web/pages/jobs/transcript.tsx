import { useState } from 'preact/hooks';
import { Action } from '../../parts/action.tsx';
import { save } from '../../parts/save.ts';
import { Section } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { firstOf, umpire, type Cluster, type Command, type Job } from '../../service/umpire.ts';
import { exactClock } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { hostName } from '../../words/vote-words.ts';

const LATEST = 6;

const Line = ({
  command: { host, step, command, exitCode, stdout, stderr, failure, startedAt },
  nodes,
}: {
  command: Command;
  nodes: Cluster['nodes'];
}) => (
  <details>
    <summary>
      <span class="soft wide">{exactClock(startedAt)}</span>
      <span>{hostName({ nodes }, host)}</span>
      <span>{step ?? command}</span>
      <span class={exitCode === 0 ? 'soft' : 'state lost'}>{failure ?? `exit ${exitCode}`}</span>
    </summary>
    <pre>{[command, stdout, stderr].filter(Boolean).join('\n')}</pre>
  </details>
);

/** The commands that a job ran, each with its output. */
export const Transcript = ({ job, nodes, isRunning }: { job: Job; nodes: Cluster['nodes']; isRunning: boolean }) => {
  const [isWhole, setWhole] = useState(false);
  const { value: page } = useLive(() => firstOf(Infinity, (asked) => umpire.jobs.transcript(job, asked)), [job.state], {
    isUnlogged: isRunning,
  });
  const commands = page?.items.toSorted((a, b) => a.startedAt.localeCompare(b.startedAt)) ?? [];
  const more = (
    <>
      {!isWhole && commands.length > LATEST && <button onClick={() => setWhole(true)}>{t('Show all')}</button>}
      <Action run={async () => save(`evidence-${job.id}.json`, await umpire.jobs.evidence(job))}>
        {t('Download the evidence')}
      </Action>
    </>
  );
  return (
    <Section title={t('On the hosts')} actions={more}>
      <div class="log mono">
        {commands.slice(isWhole ? 0 : -LATEST).map((command) => (
          <Line key={command.id} command={command} nodes={nodes} />
        ))}
      </div>
    </Section>
  );
};
