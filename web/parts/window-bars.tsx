import { umpire, type MaintenanceWindow } from '../service/umpire.ts';
import { dayAndTime, reasonOf } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { Action } from './action.tsx';
import { Said } from './findings.tsx';
import { ask } from './form.tsx';
import { ArbiterLink } from './links.tsx';
import { hasBegun, type WindowsProps } from './maintenance.tsx';

const headlineOf = (window: MaintenanceWindow): string => {
  const words = { from: dayAndTime(window.from), time: dayAndTime(window.to), reason: reasonOf(window) };
  return hasBegun(window)
    ? t('Maintenance until {time}: {reason}.', words)
    : t('Maintenance is planned from {from} until {time}: {reason}.', words);
};

/** One that has not begun leaves no trace, so cancelling it asks first. */
export const EndWindow = ({ of: window }: { of: MaintenanceWindow }) => {
  const remove = () => umpire.maintenanceWindows.delete(window);
  const label = hasBegun(window) ? t('End it') : t('Cancel the maintenance');
  const place = window.clusterName ?? window.arbiterName ?? window.customerName;
  const opens = (): void => ask(place ?? label, { intro: headlineOf(window), button: label, submit: remove });
  return (
    <Action needs="operate" class="end" {...(hasBegun(window) ? { run: remove } : { opens })}>
      {label}
    </Action>
  );
};

export const WindowBars = ({ of: windows, subjectId }: WindowsProps) =>
  windows
    .toSorted((a, b) => a.from.localeCompare(b.from))
    .map((window) => (
      <p key={window.id} class="sheet call busy bar">
        {window.arbiterId && window.arbiterId !== subjectId && (
          <span>
            {t('Arbiter')} <ArbiterLink of={window} />
          </span>
        )}
        <strong>{headlineOf(window)}</strong>
        {(window.clusterId ?? window.arbiterId) === subjectId && <EndWindow of={window} />}
        {hasBegun(window) && <Said text={window.effect} />}
      </p>
    ));
