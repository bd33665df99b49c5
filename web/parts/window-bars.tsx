import { umpire, type MaintenanceWindow } from '../service/umpire.ts';
import { dayAndTime, reasonOf } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { Action } from './action.tsx';
import { Said } from './findings.tsx';
import { hasBegun, type WindowsProps } from './maintenance.tsx';

const headlineOf = (window: MaintenanceWindow): string => {
  const words = { from: dayAndTime(window.from), time: dayAndTime(window.to), reason: reasonOf(window) };
  return hasBegun(window)
    ? t('Maintenance until {time}: {reason}.', words)
    : t('Maintenance is planned from {from} until {time}: {reason}.', words);
};

export const WindowBars = ({ of: windows, subjectId }: WindowsProps) => (
  <>
    {windows
      .toSorted((a, b) => a.from.localeCompare(b.from))
      .map((window) => (
        <p key={window.id} class="sheet call busy bar">
          <strong>{headlineOf(window)}</strong>
          {(window.clusterId ?? window.arbiterId) === subjectId && (
            <Action needs="operate" class="end" run={() => umpire.maintenanceWindows.delete(window)}>
              {t('End it')}
            </Action>
          )}
          {hasBegun(window) && <Said text={window.effect} />}
        </p>
      ))}
  </>
);
