import { PassThrough } from 'node:stream';
import type { Client, ClientChannel } from 'ssh2';
import { expect, it } from 'vitest';
import { SessionChannels } from '../../../../src/platform/ssh/session-channels.ts';

type OnOpen = (refusal: Error | undefined, channel?: unknown) => void;

const openChannel = () =>
  Object.assign(new PassThrough(), {
    stderr: new PassThrough(),
    incoming: { state: 'open' },
    outgoing: { id: 0 },
    _callbacks: [],
  });

/** Answers the requests for channels in order, and refuses all beyond these answers. */
const hostThat = (answers: ('opens' | 'refuses')[]): Client => {
  const add = (onOpen: OnOpen) => {
    const opens = answers.shift() === 'opens';
    const refusal = Object.assign(new Error('open failed'), { reason: 2 });
    setImmediate(() => (opens ? onOpen(undefined, openChannel()) : onOpen(refusal)));
  };
  const _protocol = { session: () => undefined, exec: () => undefined };
  return { _chanMgr: { add }, _protocol, once: () => undefined } as unknown as Client;
};

// A real sshd answers like this only on a busy machine: it frees a closed session between the second request and the third.
it('gives a refused command the channel that was opened ahead in its place', async () => {
  const channels = new SessionChannels(hostThat(['opens', 'refuses', 'opens']), true);
  const first = channels.take(0);
  const second = channels.take(0);
  channels.exec((await first) as ClientChannel, 'true', () => undefined);
  expect(await second).not.toBeInstanceOf(Error);
});
