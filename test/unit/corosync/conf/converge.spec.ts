import { readFileSync } from 'node:fs';
import { parse } from '../../../../src/corosync/conf/parse.ts';
import { print } from '../../../../src/corosync/conf/print.ts';
import { describe, expect, it } from 'vitest';
import { withSettingsOf } from '../../../../src/corosync/conf/converge.ts';
import { onlyAllowedDifference } from '../../../../src/corosync/conf/difference.ts';
import type { NetDevice } from '../../../../src/corosync/conf/net-device.ts';
import { readConf } from '../../../../src/corosync/conf/read.ts';
import type { HostAddress } from '../../../../src/kernel/names.ts';
import { valueOf } from './real-files.ts';

const host = '192.0.2.99' as HostAddress;
const WANTED: readonly NetDevice[] = [
  { host, port: 5410, tls: 'required', algorithm: 'ffsplit', votes: 1 },
  { host, port: 5403, tls: 'required', algorithm: 'lms', votes: null },
];

describe.each(['pcs-0.11', 'crmsh-4.4'])('the device that %s wrote', (tool) => {
  const file = new URL(`../../../fixtures/corosync-conf/${tool}-with-device.conf`, import.meta.url);
  const before = valueOf(parse(readFileSync(file, 'latin1')));

  it.each(WANTED)('gets the settings for $algorithm, once, and keeps its others (invariants 10, 13)', (wanted) => {
    const after = valueOf(parse(print(withSettingsOf(before, wanted))));
    const { device } = valueOf(readConf(before)).quorum;
    const { votes, ...net } = wanted;
    expect(valueOf(readConf(after)).quorum).toMatchObject({
      expectedVotes: null,
      device: { ...device, votes, net: { ...device?.net, ...net } },
    });
    expect(onlyAllowedDifference(before, after)).toEqual([]);
    expect(withSettingsOf(after, wanted)).toEqual(after);
  });
});
