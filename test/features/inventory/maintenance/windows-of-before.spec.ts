import { expect, it } from 'vitest';
import { WhatWindowsAllow1764000140000 } from '../../../../migrations/1764000140000-what-windows-allow.ts';
import { HOUR_MS } from '../../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { onEachEarlierDatabase } from '../../access/earlier-data.ts';

const NOW = 1_000 * HOUR_MS;
const [clusterId, customerId] = [randomUUIDv7(), randomUUIDv7()];
const LAST_STORED = [
  [
    'audit_events',
    { id: randomUUIDv7(), at: NOW, kind: 'backup.requested', actor: '{}', data: '{}', seq: 1_000, leaf_hash: '' },
  ],
  ['vote_states', { cluster_id: clusterId, customer_id: customerId, state: 'ok', since: 0, judged_at: NOW }],
] as const;

onEachEarlierDatabase('maintenance windows of an earlier release', (upgrade) => {
  it.each(LAST_STORED)('go on excusing a stop only if %s shows that they have begun', async (table, row) => {
    const app = await upgrade(WhatWindowsAllow1764000140000, async (insert) => {
      await insert(table, row);
      for (const [reason, hours] of Object.entries({ over: -5, open: -1, planned: 5 })) {
        const from = NOW + hours * HOUR_MS;
        const times = { from_at: from, to_at: from + 2 * HOUR_MS, created_at: 0 };
        await insert('maintenance_windows', { id: randomUUIDv7(), ...times, reason, version: 1 });
      }
    });
    try {
      expect((await app.admin.get('/v1/maintenance-windows').expect(200)).body.items).toMatchObject([
        { reason: 'planned', stopsCluster: false, allowsRenewals: false },
        { reason: 'open', stopsCluster: true, allowsRenewals: false },
        { reason: 'over', stopsCluster: true, allowsRenewals: false },
      ]);
    } finally {
      await app.close();
    }
  });
});
