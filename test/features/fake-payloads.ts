import { readRevocationList } from '../../src/certificates/rules/revocation-list-reading.ts';
import type { Payload } from '../../src/platform/ssh/script.ts';
import type { FakeCluster } from './fake-cluster.ts';

/** What a fake script gets. The arguments are its own, without those of change.sh. */
export interface ScriptRun {
  readonly cluster: FakeCluster;
  readonly args: readonly string[];
  readonly payload: Payload;
}

export const textOf = (value: Payload[`PAYLOAD_${string}`] | undefined): string =>
  typeof value === 'string' ? value : (value?.reveal() ?? '');

export const listIn = (payload: Payload): NonNullable<FakeCluster['revocations']> => {
  const der = Buffer.from(textOf(payload['PAYLOAD_CRL']), 'base64');
  const read = readRevocationList(der, 'list');
  if (!read.ok) throw new Error('the arbiter was given an invalid list');
  return { ...read.value, der };
};
