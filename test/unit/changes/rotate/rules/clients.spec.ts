import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { QnetdCluster } from '../../../../../src/corosync/tools/qnetd-tool.ts';
import {
  clientLines,
  isLostToItsCluster,
  missingClients,
  nodesWithoutVote,
  notedClients,
} from '../../../../../src/changes/steps/qnetd/rules/clients.ts';
import type { GlancedNode } from '../../../../../src/changes/rules/gates/step-gates.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import { printQnetdList } from '../../../corosync/tools/print-qnetd-tool.ts';
import { faults, withClient, withClients, world, type Fault } from '../../../votes/rules/worlds.ts';

const listed = (...changes: readonly Fault[]): readonly QnetdCluster[] => {
  const { arbiter } = faults(...changes)(world({ nodeCount: 2 }));
  if (arbiter?.reading.kind !== 'known') throw new Error('no arbiter in this world');
  return arbiter.reading.value;
};

const NOTED = notedClients(listed());

const glancedIn = (options: Parameters<typeof world>[0]): GlancedNode[] =>
  world(options).nodes.map((view, index) => ({
    id: view.id,
    address: `10.77.1.${index + 1}`,
    found:
      'quorum' in view
        ? { facts: { quorum: view.quorum, config: null, signs: [] } }
        : { unreachable: view.unreachable as never },
  }));

describe('clients that were connected before a restart', () => {
  it('are each recorded with whether they had the vote', () => {
    expect(NOTED).toEqual([
      { cluster: 'c1', nodeId: 1, hadVote: true },
      { cluster: 'c1', nodeId: 2, hadVote: true },
    ]);
  });

  it('are back when each of them is connected with the vote that it had', () => {
    expect(missingClients(NOTED, listed())).toEqual([]);
  });

  it.each([
    ['one is not connected', withClients((clients) => clients.slice(1)), [1]],
    ['one has no answer yet', withClient(2, { vote: { sent: 'waitForReply', stands: null } }), [2]],
    ['one is refused the vote', withClient(2, { vote: { sent: 'nack', stands: 'nack' } }), [2]],
    ['nobody is', withClients(() => []), [1, 2]],
  ])('are not back while %s', (_, change, missing) => {
    expect(missingClients(NOTED, listed(change)).map(({ nodeId }) => nodeId)).toEqual(missing);
  });

  it('need not regain a vote that they did not have', () => {
    const before = notedClients(listed(withClient(2, { vote: { sent: 'nack', stands: 'nack' } })));
    expect(missingClients(before, listed(withClient(2, { vote: null })))).toEqual([]);
  });

  it('are not back while corosync does not count the vote, whatever qnetd says', () => {
    const without = nodesWithoutVote(NOTED, [{ name: 'c1', nodes: glancedIn({ nodeCount: 2, arbiter: 'down' }) }]);
    expect(without.map(({ nodeId }) => nodeId)).toEqual([1, 2]);
    expect(nodesWithoutVote(NOTED, [{ name: 'c1', nodes: null }])).toEqual([]);
  });
});

describe('a client that its own cluster has lost', () => {
  const lost = (nodes: GlancedNode[] | null) =>
    NOTED.filter((client) => isLostToItsCluster(client, [{ name: 'c1', nodes }])).map(({ nodeId }) => nodeId);

  it('is one that no reachable node sees', () => {
    expect(lost(glancedIn({ nodeCount: 2, down: [2] }))).toEqual([2]);
    expect(lost(glancedIn({ nodeCount: 2 }))).toEqual([]);
  });

  it('is not one that sees itself, nor one whose state is unknown', () => {
    const [alone] = glancedIn({ nodeCount: 2, down: [2] });
    const [, other] = glancedIn({ nodeCount: 2, down: [1] });
    expect(lost([alone, other].filter((node) => node !== undefined))).toEqual([]);
    expect(lost([])).toEqual([]);
    expect(lost(null)).toEqual([]);
  });
});

describe('the digest of connected clients', () => {
  const text = printQnetdList(listed());

  it('matches the one that the host script computes', () => {
    const script = readFileSync(
      new URL('../../../../../src/corosync/scripts/qnetd-clients.sh', import.meta.url),
      'utf8',
    );
    const host = `refuse() { exit 70; }\ntimeout() { printf '%s\\n' "$LISTED"; }\n${script}\nclients_digest`;
    const env = { PATH: process.env['PATH'] ?? '', LISTED: text.replace(/\n$/, '') };
    expect(execFileSync('sh', ['-c', host], { env, encoding: 'utf8' }).trim()).toBe(sha256(clientLines(text)));
  });

  it('ignores times, ports and votes, and changes when a member is lost', () => {
    expect(clientLines(text.replace(/:\d+$/gm, ':1'))).toBe(clientLines(text));
    expect(clientLines(text.replace(/Membership node list:.*/, 'Membership node list:\t1'))).not.toBe(
      clientLines(text),
    );
    expect(clientLines(text)).toContain('Cluster "c1"');
  });
});
