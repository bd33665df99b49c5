import { jobRequest, onHosts, umpireCommand, type Action } from '../action.ts';
import { isForbiddenByOwner, NO_WINDOWS_FILE } from '../permit.ts';

/** A finding, and where it is reported. */
export interface Circumstances {
  readonly subject: string;
  readonly clusterId: string | null;
  readonly arbiterId: string | null;
  readonly jobId: string | null;
  /** Whether the subject is a node of that cluster. */
  readonly isAboutNode: boolean;
  readonly params?: Readonly<Record<string, unknown>>;
}

/** Returns null if a value is missing. Commands name things by their ids, which become names when they are shown. */
export type ActionMaker = (circumstances: Circumstances) => Action | null;

type ClusterJobKind = 'onboard' | 'reconcile' | 'rotate' | 'offboard' | 'start-device' | 'restrict';

export const clusterJob = (kind: ClusterJobKind, clusterId: string): Action =>
  umpireCommand([kind, clusterId], jobRequest(kind, { clusterId }));

const QNETD_COMMANDS = {
  'prepare-arbiter': 'prepare',
  rotate: 'rotate',
  firewall: 'firewall',
  redirect: 'redirect',
  'prove-arbiter': 'test-arbiter',
  'sync-standby': 'test-standby',
} as const;

/** @returns undefined if this kind of job has no command about a qnetd */
export const qnetdCommandOf = (kind: string): string | undefined =>
  Object.entries(QNETD_COMMANDS).find(([one]) => one === kind)?.[1];

/** @param customerId whose qnetd is meant; null for the shared one */
export const qnetdJob = (kind: keyof typeof QNETD_COMMANDS, arbiterId: string, customerId: string | null): Action =>
  customerId === null
    ? umpireCommand([QNETD_COMMANDS[kind], arbiterId], jobRequest(kind, { arbiterId }))
    : umpireCommand(
        [QNETD_COMMANDS[kind], arbiterId, '--customer', customerId],
        jobRequest(kind, { arbiterId, options: { customerId } }),
      );

interface Named {
  readonly id: string;
  readonly name?: string;
}

/** Loads a recorded redirect again. One that is ending must not be switched on by that. */
export const reloadRedirect = (arbiter: Named, customer: Named, isEnding: boolean): Action =>
  umpireCommand(
    [
      'redirect',
      arbiter.name ?? arbiter.id,
      '--customer',
      customer.name ?? customer.id,
      ...(isEnding ? ['--off'] : []),
    ],
    jobRequest('redirect', { arbiterId: arbiter.id, options: { customerId: customer.id, on: !isEnding } }),
  );

export const onCluster =
  (kind: ClusterJobKind): ActionMaker =>
  ({ clusterId }) =>
    clusterId === null ? null : clusterJob(kind, clusterId);

/** The same with one flag of the command, which is this option of the job. */
export const onClusterWith =
  (kind: ClusterJobKind, flag: string, option: string): ActionMaker =>
  ({ clusterId }) =>
    clusterId === null
      ? null
      : umpireCommand([kind, clusterId, flag], jobRequest(kind, { clusterId, options: { [option]: true } }));

export const reconcile = onCluster('reconcile');

export const inviteNode: ActionMaker = ({ clusterId }) =>
  clusterId === null ? null : umpireCommand(['invite', '--cluster', clusterId]);

export const onJob =
  (verb: 'retry' | 'abandon'): ActionMaker =>
  ({ jobId }) =>
    jobId === null
      ? null
      : umpireCommand([verb, jobId], { method: 'POST', path: `/v1/jobs/${jobId}/${verb}`, body: {} });

/** What `umpire window` opens by default, and how long a person may take between signing and confirming. */
const USUAL_WINDOW_MINUTES = 120;
const SPARE_MINUTES = 30;

/** @param customer null for all */
export const windowCommand = (customer: string | null, minutes = 0): Action => {
  const wanted = minutes + SPARE_MINUTES;
  const length = wanted > USUAL_WINDOW_MINUTES ? ['--for', `${Math.ceil(wanted / 60)}h`] : [];
  return umpireCommand(['window', ...(customer === null ? ['--all'] : ['--customer', customer]), ...length]);
};

/** A gate's own refusal names no customer, and so has no action. */
export const openWindow: ActionMaker = ({ params: { customerId, customerIds, minutes = 0 } = {} }) => {
  if (typeof customerId === 'string') return windowCommand(customerId, Number(minutes));
  return customerIds === undefined ? null : windowCommand(null, Number(minutes));
};

export const SIGN_SCRIPTS: Action = umpireCommand(['restrict', '--sign']);

export const allowWindows = (node: string): Action => onHosts([node], `rm ${NO_WINDOWS_FILE}`);

/** A job that waits for a permit needs only that. */
export const continueJob: ActionMaker = (circumstances) => {
  const { cause, permits, refusal } = circumstances.params ?? {};
  if (permits === undefined) return onJob('retry')(circumstances);
  if (isForbiddenByOwner(refusal)) return allowWindows(circumstances.subject);
  return cause === 'signature_needed' ? SIGN_SCRIPTS : openWindow(circumstances);
};

export const onNode =
  (command: string): ActionMaker =>
  ({ subject, isAboutNode }) =>
    isAboutNode ? onHosts([subject], command) : null;

/** For a command that the finding brings along, because its host may no longer be on record. */
export const commandInParams: ActionMaker = ({ subject, params }) =>
  typeof params?.['command'] === 'string' ? onHosts([subject], params['command']) : null;

export const command =
  (...words: readonly string[]): ActionMaker =>
  () =>
    umpireCommand(words);

export const post =
  (path: string): ActionMaker =>
  () =>
    umpireCommand(['api', 'POST', path], { method: 'POST', path: `/v1/${path}`, body: {} });

/** The user pastes the fingerprints, because they must come from the host itself. */
export const confirmHostKey: ActionMaker = ({ clusterId, arbiterId, isAboutNode }) => {
  const owner = clusterId === null ? arbiterId : isAboutNode ? clusterId : null;
  return owner === null ? null : umpireCommand(['keys', 'confirm', owner, '--from', '-']);
};
