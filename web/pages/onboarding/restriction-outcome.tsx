import { Action } from '../../parts/action.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { Section } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

/** The job that restricts the nodes follows the one that the page shows, and can fail by itself. */
export const RestrictionOutcome = ({ onboardingId: id }: { onboardingId: string }) => {
  const { value: onboarding, error } = useLive((options) => umpire.onboardings.get(id, options), [id], {
    isUnlogged: true,
  });
  if (!onboarding) return <Waiting error={error} />;
  const { stage, findings } = onboarding;
  if (stage === 'done') return <Section title={t('The nodes are restricted')} tone="ok" />;
  if (stage === 'running') return <Section title={t('Umpire is restricting the nodes')} tone="busy" />;
  return (
    <Section title={t('The nodes are not restricted yet')} tone="risk">
      <Findings of={findings} />
      <div class="acts">
        <Action run={() => umpire.onboardings.continue(id, {})}>{t('Restrict them')}</Action>
      </div>
    </Section>
  );
};
