import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { address, isFromHistory } from '../frame/address.ts';
import { isDiscarded } from '../service/session.ts';
import { t } from '../words/translate.ts';

const current = signal<{ title: string; content: ComponentChildren; key: number } | null>(null);
let opened = 0;
/** Once something is entered, only the dialog's buttons close it. */
let hasInput = false;
const isKeptOpen = signal(false);

/** Opens the dialog, or replaces what it shows. */
export const show = (title: string, content: ComponentChildren): void => {
  current.value = { title, content, key: ++opened };
};

export const closeDialog = (): void => {
  current.value = null;
};

const closeUnlessEntered = (cancel?: Event): void => {
  cancel?.preventDefault();
  isKeptOpen.value = hasInput;
  if (!hasInput) closeDialog();
};

address.subscribe(() => (isFromHistory ? closeUnlessEntered() : closeDialog()));
addEventListener('beforeunload', (event) => hasInput && !isDiscarded.value && event.preventDefault());

export const Dialog = () => {
  const dialog = useRef<HTMLDialogElement>(null);
  const shown = current.value;
  useLayoutEffect(() => {
    hasInput = isKeptOpen.value = false;
    dialog.current?.close();
    if (shown) dialog.current?.showModal();
  }, [shown]);
  return (
    <dialog
      ref={dialog}
      class="sheet"
      aria-label={shown?.title}
      onInput={({ target }) => (hasInput ||= (target as HTMLInputElement).type !== 'search')}
      onCancel={closeUnlessEntered}
      // A page cannot stop a browser from closing it on a repeated Esc, so it is opened again.
      onClose={() => current.value && dialog.current?.showModal()}
    >
      {shown && (
        <div key={shown.key} class="stack">
          <h2>{shown.title}</h2>
          {isKeptOpen.value && <p role="alert">{t('This is not saved yet. To discard it, press ×.')}</p>}
          {shown.content}
          <button class="close" aria-label={t('Close')} onClick={closeDialog}>
            ×
          </button>
        </div>
      )}
    </dialog>
  );
};
