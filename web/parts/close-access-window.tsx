import { umpire, type AccessWindow, type ClosedWindows } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import { Findings } from './findings.tsx';
import { ask } from './form.tsx';

const Closed = ({ of: { findings, unconfirmed } }: { of: ClosedWindows }) => (
  <>
    <p>
      {unconfirmed.length === 0
        ? t('Closed.')
        : t('Closed, but these nodes have not confirmed it. Each is told again with its next reading.')}
    </p>
    <Findings of={[...findings, ...unconfirmed.map(({ finding }) => finding)]} />
  </>
);

export const askToClose = (window: AccessWindow, onlyFor: string | undefined): void => {
  const customerId = onlyFor ?? window.customerId ?? undefined;
  const staysOpenForOthers = onlyFor !== undefined && window.customerId === null;
  ask(t('Close the access window'), {
    intro: (
      <>
        {staysOpenForOthers && <p>{t('This closes it only for this customer. Close it for all on the page “Now”.')}</p>}
        <p>{t('A job that is running in it pauses, and continues when the next access window is opened.')}</p>
      </>
    ),
    button: t('Close the access window'),
    submit: async () => <Closed of={await umpire.restrictions.closeWindows({ customerId })} />,
  });
};
