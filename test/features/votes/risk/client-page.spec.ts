import { describe, expect, it } from 'vitest';
import type { QnetdClient } from '../../../../src/corosync/tools/qnetd-tool.ts';
import type { NodeId } from '../../../../src/kernel/names.ts';
import { clientPage } from '../../../../src/votes/serve/risk/risk.schema.ts';
import type { ClientRow } from '../../../../src/votes/serve/risk/arbiter-risk.ts';

const row = (nodeId: number, address: string, port: number): ClientRow => ({
  instanceId: '01a21455-cd82-7020-be38-4604d6e38df8',
  clusterName: 'duo',
  cluster: null,
  client: { nodeId: nodeId as NodeId, address, port } as QnetdClient,
});

describe('a page of clients', () => {
  it('lists two clients with the same node id once each, even across a page boundary', () => {
    const rows = [row(2, '10.66.6.6', 1), row(1, '10.77.1.1', 1), row(2, '10.77.1.2', 1), row(2, '10.77.1.2', 9)];
    const seen: string[] = [];
    let cursor: string | undefined;
    for (let pages = 0; pages < 4; pages += 1) {
      const page = clientPage(rows, 1, cursor);
      seen.push(...page.items.map(({ client }) => `${client.nodeId} ${client.address}:${client.port}`));
      cursor = page.nextCursor ?? undefined;
    }
    expect(seen).toEqual(['1 10.77.1.1:1', '2 10.66.6.6:1', '2 10.77.1.2:1', '2 10.77.1.2:9']);
    expect(cursor).toBeUndefined();
  });
});
