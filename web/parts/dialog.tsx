import { effect, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { address } from '../frame/address.ts';
import { t } from '../words/translate.ts';

const current = signal<{ title: string; content: ComponentChildren; key: number } | null>(null);
let opened = 0;

/** Opens the dialog, or replaces what it shows. */
export const show = (title: string, content: ComponentChildren): void => {
  current.value = { title, content, key: ++opened };
};

export const closeDialog = (): void => {
  current.value = null;
};

effect(() => {
  if (address.value) closeDialog();
});

export const Dialog = () => {
  const dialog = useRef<HTMLDialogElement>(null);
  const shown = current.value;
  useLayoutEffect(() => {
    dialog.current?.close();
    if (shown) dialog.current?.showModal();
  }, [shown]);
  return (
    <dialog ref={dialog} class="sheet" aria-label={shown?.title} onCancel={closeDialog}>
      {shown && (
        <div key={shown.key} class="stack">
          <h2>{shown.title}</h2>
          {shown.content}
          <button class="close" aria-label={t('Close')} onClick={closeDialog}>
            ×
          </button>
        </div>
      )}
    </dialog>
  );
};
