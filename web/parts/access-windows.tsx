import { loadRarePages } from '../frame/load-rare-pages.ts';
import { useLive } from '../service/live.ts';
import { isMsp, may } from '../service/session.ts';
import { serviceNow } from '../service/time.ts';
import { umpire, type AccessWindow } from '../service/umpire.ts';
import { dayAndTime } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { Action } from './action.tsx';

/* The page shows access windows and closes them. It never opens one, because that takes a person's own SSH key. */

const forWhom = ({ customerName, closedFor, until }: AccessWindow): string => {
  const time = dayAndTime(until);
  if (customerName) return t('Access window for {name}, open until {time}.', { name: customerName, time });
  if (closedFor.length === 0) return t('Access window for all customers, open until {time}.', { time });
  const names = closedFor.map((customer) => customer.customerName).join(', ');
  return t('Access window for all customers except {names}, open until {time}.', { names, time });
};

const isOpenFor = (window: AccessWindow, customerId: string): boolean =>
  (window.customerId ?? customerId) === customerId && !window.closedFor.some((one) => one.customerId === customerId);

/** @param customerId shows only the windows that cover this customer, and closes them only for it */
export const AccessWindows = ({ customerId }: { customerId?: string }) => {
  const { value: state } = useLive((options) => umpire.restrictions.get(options), []);
  const open = (state?.windows ?? []).filter(
    (window) => Date.parse(window.until) > serviceNow() && (customerId === undefined || isOpenFor(window, customerId)),
  );
  if (open.length === 0) return null;
  return (
    <div class="stack" role="status">
      {open.map((window) => (
        <p class="sheet call busy bar">
          <strong>{forWhom(window)}</strong>
          {window.signerName && `${t('Signed by {name}.', { name: window.signerName })} `}
          {t('Until then, Umpire can run anything on the restricted nodes.')}
          {isMsp() && may('operate') && (
            <Action class="end" run={async () => (await loadRarePages()).askToClose(window, customerId)}>
              {t('Close it')}
            </Action>
          )}
        </p>
      ))}
    </div>
  );
};
