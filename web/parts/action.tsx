import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { may, type Scope } from '../service/session.ts';
import { t } from '../words/translate.ts';
import { ignoresPresses, press, useAttempt } from './attempt.ts';
import { show } from './dialog.tsx';
import { Failure } from './findings.tsx';

type ActionProps = {
  /** Without this scope it is not offered. */
  readonly needs?: Scope;
  readonly class?: string;
  readonly children: ComponentChildren;
} & ({ readonly run: () => unknown } | { readonly opens: () => void } | { readonly to: string });

/** A button that changes something at once (`run`), opens a dialog (`opens`), or leads to a page (`to`). */
export const Action = ({ needs, children, class: kind = '', ...action }: ActionProps) => {
  const { isBusy, error, run } = useAttempt();
  useEffect(() => {
    if (error !== undefined) show(t('That did not work'), <Failure error={error} />);
  }, [error]);
  if (needs && !may(needs)) return null;
  return 'to' in action ? (
    <a class={`button ${kind}`} href={action.to}>
      {children}
    </a>
  ) : (
    <button
      type="button"
      class={kind}
      aria-busy={isBusy}
      aria-disabled={ignoresPresses}
      onClick={() => ('run' in action ? run(action.run) : press(action.opens))}
    >
      {children}
    </button>
  );
};
