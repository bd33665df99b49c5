import { hostFailure } from '../../inventory/hosts/host-session.ts';

/** For `catch`, where it does not matter why work on a host has failed. Anything else is thrown again. */
export const nullIfFailed = (thrown: unknown): null => {
  hostFailure(thrown);
  return null;
};
