import { signal } from '@preact/signals';
import { useRef, useState } from 'preact/hooks';
import { go } from '../frame/address.ts';
import { readAgain } from '../service/changes.ts';
import { AwaitsApproval } from '../service/umpire.ts';

export interface Attempt {
  readonly isBusy: boolean;
  readonly error: unknown;
  readonly run: (work: () => unknown) => void;
}

/** The longest that a double click takes. */
const DOUBLE_PRESS_MS = 500;

/** For all buttons, because the second half of a double press can land on another: "Release" after "Take it", or a dialog's "Delete". */
export const ignoresPresses = signal(false);
let timer: ReturnType<typeof setTimeout> | undefined;

const ignorePresses = (): void => {
  ignoresPresses.value = true;
  clearTimeout(timer);
  timer = setTimeout(() => (ignoresPresses.value = false), DOUBLE_PRESS_MS);
};

// A press that follows typing is deliberate.
addEventListener('input', () => (ignoresPresses.value = false));

/** Does what a button does, unless this is the second half of a double press. */
export const press = (act: () => void): void => {
  if (ignoresPresses.value) return;
  ignorePresses();
  act();
};

/** A change that the user asks for. Afterwards the page is read again, whether it succeeded or not. */
export const useAttempt = (): Attempt => {
  const [state, setState] = useState<{ isBusy: boolean; error: unknown }>({ isBusy: false, error: undefined });
  const isRunning = useRef(false);
  const attempt = async (work: () => unknown): Promise<void> => {
    isRunning.current = true;
    setState({ isBusy: true, error: undefined });
    try {
      await work();
      setState({ isBusy: false, error: undefined });
    } catch (error) {
      if (error instanceof AwaitsApproval) go(`/approvals/${error.approval.id}`);
      setState({ isBusy: false, error });
    }
    isRunning.current = false;
    ignorePresses();
    readAgain();
  };
  return { ...state, run: (work) => press(() => void (isRunning.current || attempt(work))) };
};
