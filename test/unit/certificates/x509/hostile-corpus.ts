import { refusedEncodings } from './hostile-encodings.ts';
import { refusedKeys } from './hostile-keys.ts';
import { lyingRequests, refusedRequests } from './hostile-requests.ts';
import { moreLies } from './lying-requests.ts';

/** Requests that lie about everything but the key. They are accepted, and their claims are ignored. */
export const LIES: readonly (readonly [string, () => Buffer])[] = [...lyingRequests, ...moreLies];

/** Requests that are refused: what is wrong, the code of the finding, and the request. */
export const REFUSED: readonly (readonly [string, string, () => Buffer | string])[] = [
  ...refusedRequests,
  ...refusedEncodings,
  ...refusedKeys,
];
