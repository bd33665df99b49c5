import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { fingerprintOfKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { FINGERPRINT, startJobsApp } from '../changes/jobs-app.ts';
import { addressOf, told } from '../fake-cluster.ts';
import { codesIn, keyOf } from '../records/requests.ts';

const FIRST = addressOf(1);
const SECOND = addressOf(2);
const ELSEWHERE = '192.0.2.12';
const BLOB = btoa('the host key of node 2');
const SECOND_KEY = fingerprintOfKey(BLOB);

describe('discovery of a node whose likeliest address leads elsewhere (invariant 33)', () => {
  const app = forAllTests(startJobsApp);
  beforeAll(() => {
    app.ssh.shown.set(FIRST, FINGERPRINT).set(SECOND, SECOND_KEY);
    app.hosts.printed.set(FIRST, { resolved: told(`${SECOND} ${ELSEWHERE}\n`) });
    app.ssh.answer = (target, options) =>
      target.address === ELSEWHERE
        ? Promise.reject(new SshFailure('ssh_authentication_failed', target.address))
        : app.hosts.connect(target, options);
  });
  beforeEach(() => void app.hosts.ringKeys.set(2, BLOB));

  const discover = async (shownElsewhere: string) => {
    app.ssh.shown.set(ELSEWHERE, shownElsewhere);
    const asked = { customerId: app.customerId, address: FIRST, hostKeys: [FINGERPRINT, SECOND_KEY, shownElsewhere] };
    return (await app.admin.post('/v1/clusters/discovery').send(asked).expect(200)).body;
  };

  it('passes over a stranger, although its key is confirmed', async () => {
    const found = await discover(keyOf('stranger'));
    expect(found.nodes[1].address).toBe(SECOND);
    expect(codesIn(found)).toContain('stranger_at_address');
  });

  it('prefers a host that proves its membership to one that only has the same host key', async () => {
    expect((await discover(SECOND_KEY)).nodes[1].address).toBe(SECOND);
  });

  it('takes no host, and calls none a stranger, if the first node sees no key', async () => {
    app.hosts.ringKeys.clear();
    const found = await discover(keyOf('stranger'));
    expect(found.nodes[1].hostKey).toEqual({ fingerprint: null, status: 'unconfirmed' });
    expect(codesIn(found)).toContain('node_not_vouched');
    expect(codesIn(found)).not.toContain('stranger_at_address');
  });
});
