import { describe, expect, it } from 'vitest';
import {
  afterReplacement,
  awaitsNewHost,
  type HostedInstance,
} from '../../../../../src/inventory/arbiters/rules/former-host.ts';

const FIRST: HostedInstance = { serverCertificateId: 'a1', formerHosts: [] };

const replaced = (
  instance: HostedInstance,
  [from = '', to = '']: string,
  { isReturn = false, isNeededThere = false } = {},
): HostedInstance => {
  const replacement = { old: { address: from, hostKey: from }, newAddress: to, isReturn };
  return {
    ...instance,
    formerHosts: afterReplacement(instance, replacement, { caIds: [], isNeededThere }).formerHosts,
  };
};
const serving = (instance: HostedInstance, serverCertificateId: string): HostedInstance => ({
  ...instance,
  serverCertificateId,
});
const hostsOf = ({ formerHosts }: HostedInstance): string[] =>
  formerHosts.map(({ address, kind, certificateId }) => `${address} ${kind} ${certificateId}`);

describe('the former hosts of an instance', () => {
  const atB = serving(replaced(FIRST, 'AB'), 'b1');

  it('have the certificates that they served with', () => {
    expect(hostsOf(replaced(atB, 'BC'))).toEqual(['A left a1', 'B left b1']);
    expect(hostsOf(replaced(atB, 'BB'))).toEqual(['A left a1', 'B taken-over b1']);
  });

  it('show whether the new host serves yet', () => {
    expect([FIRST, replaced(FIRST, 'AB'), atB].map(awaitsNewHost)).toEqual([false, true, false]);
  });

  it('do not include a host that never served', () => {
    expect(hostsOf(replaced(replaced(FIRST, 'AB'), 'BC'))).toEqual(['A left a1']);
    expect(hostsOf(replaced(replaced(FIRST, 'AB'), 'BA', { isReturn: true, isNeededThere: true }))).toEqual([]);
  });

  it('keep the certificate of a host that returns while a cluster needs it, even if it is replaced again at once', () => {
    const back = replaced(atB, 'BA', { isReturn: true, isNeededThere: true });
    expect(hostsOf(back)).toEqual(['A returning a1', 'B left b1']);
    expect([back, serving(back, 'a1')].map(awaitsNewHost)).toEqual([true, false]);
    expect(hostsOf(replaced(back, 'AC'))).toEqual(['B left b1', 'A left a1']);
  });

  it('count another machine at the address of a cluster that was left behind as a takeover', () => {
    expect(hostsOf(replaced(atB, 'BA', { isNeededThere: true }))).toEqual(['A taken-over a1', 'B left b1']);
  });
});
