import { isDeepStrictEqual } from 'node:util';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { voteAddressOf, type Redirect } from '../../../inventory/arbiters/rules/vote-address.ts';

export interface RedirectChange {
  readonly before: Redirect | null;
  readonly after: Redirect | null;
}

interface OnHost extends RedirectChange {
  readonly address: string;
  readonly port: number;
}

export const setRedirect = (host: Arbiter, { port, redirect: before }: QnetdInstance, after: Redirect | null) =>
  setRedirectStep(host.name, host.id, { address: voteAddressOf(host), port, before, after });

const apply = async ({ host, input }: HostStepWork<OnHost>, redirect: Redirect | null): Promise<void> => {
  await host().change(SCRIPTS.setRedirect, {
    args: [String(input.port), input.address, redirect ? String(redirect.port) : ''],
    payload: { PAYLOAD_SOURCES: redirect?.sources.join('\n') ?? '' },
  });
};

/** Loads or removes the redirect of a qnetd, now and at boot. */
const setRedirectStep = hostStep({
  name: 'set-redirect',
  title: 'Set the redirect of the port',
  undoTitle: 'Restore the previous rules',

  do: (work: HostStepWork<OnHost>) => apply(work, work.input.after),

  /** Rules that were only loaded again stay: whatever has made the step fail would make its undo fail too. */
  async undo(work: HostStepWork<OnHost>): Promise<void> {
    const { before, after } = work.input;
    if (!isDeepStrictEqual(before, after)) await apply(work, before);
  },
});
