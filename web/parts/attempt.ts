import { useState } from 'preact/hooks';
import { go } from '../frame/address.ts';
import { readAgain } from '../service/changes.ts';
import { AwaitsApproval } from '../service/umpire.ts';

export interface Attempt {
  readonly isBusy: boolean;
  readonly error: unknown;
  readonly run: (work: () => unknown) => void;
}

/** A change that the user asks for. Afterwards the page is read again, whether it succeeded or not. */
export const useAttempt = (): Attempt => {
  const [state, setState] = useState<{ isBusy: boolean; error: unknown }>({ isBusy: false, error: undefined });
  const attempt = async (work: () => unknown): Promise<void> => {
    setState({ isBusy: true, error: undefined });
    try {
      await work();
      setState({ isBusy: false, error: undefined });
    } catch (error) {
      if (error instanceof AwaitsApproval) go(`/approvals/${error.approval.id}`);
      setState({ isBusy: false, error });
    }
    readAgain();
  };
  return { ...state, run: (work) => void (state.isBusy || attempt(work)) };
};
