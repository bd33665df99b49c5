import { describe, expect, it } from 'vitest';
import type { RefusedClient } from '../../../../../src/certificates/rules/refusal.ts';
import { refusedFindings } from '../../../../../src/changes/kinds/rotate/rules/refused.ts';
import { instant } from '../../../../../src/kernel/time.ts';

const NOON = instant(Date.parse('2026-03-01T12:00:00Z'));
const refused = (cluster: string, nodeId: number, change: Partial<RefusedClient> = {}): RefusedClient => ({
  cluster,
  nodeId,
  hostId: `${cluster}-${nodeId}`,
  address: `10.77.1.${nodeId}`,
  cause: 'ended',
  since: NOON,
  ...change,
});
const told = (...clients: RefusedClient[]) =>
  refusedFindings(clients).map(({ code, severity, subject, params }) => [code, severity, subject, params['address']]);

describe('Before a restart of qnetd', () => {
  it('each cluster with a connected node that would lose its vote is reported once, with the node (invariant 17)', () => {
    expect(told(refused('duo', 2), refused('duo', 1), refused('trio', 1, { cause: 'ca_not_trusted' }))).toEqual([
      ['client_certificate_ended', 'error', 'duo', '10.77.1.2'],
      ['client_certificate_ended', 'error', 'trio', '10.77.1.1'],
    ]);
  });

  it('each node with a revoked certificate is reported but does not block the restart', () => {
    expect(told(refused('duo', 1, { cause: 'revoked' }), refused('duo', 2, { cause: 'revoked' }))).toEqual([
      ['revoked_client_connected', 'warning', 'duo', '10.77.1.1'],
      ['revoked_client_connected', 'warning', 'duo', '10.77.1.2'],
    ]);
  });

  it('manually removed trust is not reported, because the new database restores it', () => {
    expect(told(refused('duo', 1, { cause: 'ca_not_trusted', since: null }))).toEqual([]);
  });
});
