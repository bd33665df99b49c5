import { Steps } from '../../../src/changes/engine/steps.ts';
import { RoutineVoteProof } from '../../../src/changes/proofs/routine-vote-proof.ts';
import { DIRECT } from '../../../src/platform/ssh/route.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';

const SPLIT = { winner: 1 };
/** The steps in which the service itself connects to qnetd, with their results. */
const OVER_THE_VOTE_PORT = new Map<string, unknown>([
  ['probe-qnetd', null],
  ['prove-vote', SPLIT],
]);

/**
 * The simulated arbiter has no port, and its address may belong to a real machine. So until the result is disposed of, no service in
 * this process connects to a host, and the steps that would do so succeed.
 */
export const simulateVotePort = (): Disposable => {
  const originals = new DisposableStack();
  const replace = <Owner, Key extends keyof Owner>(owner: Owner, key: Key, value: Owner[Key]): void => {
    const original = owner[key];
    originals.defer(() => void (owner[key] = original));
    owner[key] = value;
  };
  const find = Reflect.get(Steps.prototype, 'find');
  replace(DIRECT, 'open', (address) => Promise.reject(new SshFailure('ssh_unreachable', address)));
  replace(Steps.prototype, 'find', function (this: Steps, name) {
    const step = find.call(this, name);
    const result = OVER_THE_VOTE_PORT.get(name);
    return step && result !== undefined ? { ...step, do: () => Promise.resolve(result) } : step;
  });
  replace(RoutineVoteProof.prototype, 'withSerial', () => ({
    name: 'prove-vote',
    do: () => Promise.resolve(SPLIT),
    undo: null,
  }));
  return originals;
};
