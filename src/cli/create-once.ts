import type { Session } from './session.ts';

/** Umpire answers a repeated creation with the first one. Only the status, which the client's methods drop, tells which it was. */
export const createOnce = async <Thing>(
  { umpire }: Session,
  path: string,
  body: object,
): Promise<{ thing: Thing; isNew: boolean }> => {
  const response = await umpire.connection.send('POST', path, { body });
  return { thing: (await response.json()) as Thing, isNew: response.status === 201 };
};
