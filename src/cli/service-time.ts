import type { Session } from './session.ts';

/** The present time by the clock of the service, which this machine's may be ahead of. */
export const serviceNow = async ({ umpire }: Session): Promise<number> => {
  const answer = await umpire.connection.send('GET', '/healthz');
  // An unread answer would keep its connection, and so the command running.
  await answer.text();
  return Date.parse(answer.headers.get('Date') ?? '') || Date.now();
};
