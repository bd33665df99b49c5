import { describe, expect, it } from 'vitest';
import { isHostLost } from '../../../src/backups/rules/serving-host.ts';

describe('after a restore, the host of an arbiter', () => {
  it.each([
    ['is a new server whose nodes cannot be read', 'host_key_mismatch', true, null],
    ['was reinstalled', 'host_key_mismatch', false, false],
    ['was reinstalled with its host keys', 'ssh_authentication_failed', true, false],
  ])('is lost if it %s', (_, failure, isLocal, hasClients) =>
    expect(isHostLost({ failure, isLocal, hasClients })).toBe(true),
  );

  it.each([
    ['was rebuilt since the backup', 'host_key_mismatch', true, true],
    ['has another key, and its nodes cannot be read', 'host_key_mismatch', false, null],
    ['refuses the login like all hosts after the key file was lost', 'ssh_authentication_failed', true, null],
    ['does not answer', 'ssh_connect_timeout', false, false],
  ])('is not called lost if it %s', (_, failure, isLocal, hasClients) =>
    expect(isHostLost({ failure, isLocal, hasClients })).toBe(false),
  );
});
