import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import type { Payload } from '../../src/platform/ssh/script.ts';
import { DONE, refusing } from './fake-cluster.ts';
import { textOf } from './fake-payloads.ts';

/** What `authorize-key.sh` does to the lines of a fake host's `authorized_keys`, if it stores them. */
export const authorizeKey = (keys: Set<string> | undefined, action = '', payload: Payload = {}): ToolOutput => {
  if (!keys) return DONE;
  const key = textOf(payload['PAYLOAD_KEY']);
  if (action === 'remove') for (const line of key.split('\n')) keys.delete(line);
  else if (keys.has(textOf(payload['PAYLOAD_OWN']))) keys.add(key);
  return action === 'remove' || keys.has(key) ? DONE : refusing('authorized_key_not_found');
};
