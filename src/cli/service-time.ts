import type { Session } from './session.ts';

/** The present time by the clock of the service, which this machine's may be ahead of. */
export const serviceNow = async ({ umpire }: Session): Promise<number> =>
  Date.parse((await umpire.connection.send('GET', '/healthz')).headers.get('Date') ?? '') || Date.now();
