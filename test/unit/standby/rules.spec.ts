import { describe, expect, it } from 'vitest';
import { copyStatusOf } from '../../../src/failover/rules/copy-status.ts';
import { testedOn } from '../../../src/failover/rules/test-result.ts';
import { error, warning } from '../../../src/kernel/finding.ts';
import { DAY_MS, HOUR_MS, instant } from '../../../src/kernel/time.ts';
import { backupChanges, isTestDue } from '../../../src/standby/rules/due.ts';
import { filesNamedIn, mergeSettings } from '../../../src/standby/rules/settings.ts';

const NOW = instant(100 * DAY_MS);
const ago = (hours: number) => instant(NOW - hours * HOUR_MS);
const backup = (hours: number, isExtra = false) => ({ name: String(hours), at: ago(hours), isExtra });

describe('the backups of a standby', () => {
  const changes = (here: number[], there: number[], requested = 1000, isExtra = false) => {
    const of = (hours: number[]) => hours.map((one) => backup(one, isExtra));
    const { send, remove } = backupChanges({
      here: of(here),
      there: of(there),
      requestedAt: ago(requested),
      installedAt: ago(2000),
      days: 14,
      now: NOW,
    });
    return { send: send.map(({ name }) => name), remove: remove.map(({ name }) => name) };
  };

  it('are all those that it lacks, oldest first', () => {
    expect(changes([1, 49, 25, 73], [49, 73])).toEqual({ send: ['25', '1'], remove: [] });
  });

  it('leave out those from before it was added, which do not know it', () => {
    expect(changes([1, 25], [], 1).send).toEqual(['1']);
  });

  it('age as on the first server, and stay if that has lost its own', () => {
    expect(changes([1], [25, 49, 400])).toEqual({ send: ['1'], remove: ['400'] });
    expect(changes([1, 2, 3, 4], [5], 1000, true)).toEqual({ send: ['3', '2', '1'], remove: ['5'] });
  });

  it('include the newest three of any age, and those of an earlier installation (invariant 49)', () => {
    expect(changes([1], [400, 424, 448, 2100])).toEqual({ send: ['1'], remove: ['448'] });
  });

  it('are not held up by one from a clock that was ahead', () => {
    expect(changes([1], [-500, 25]).send).toEqual(['1']);
  });
});

describe('the test of the copy', () => {
  const passed = { tested: 'a', testedAt: ago(2), finding: null };
  const nightly = (hours: number) => ({ next: () => ago(hours) }) as never;

  it('is due after a change, in the night, and an hour after a failure', () => {
    const failed = { ...passed, finding: error('standby_copy_failed', 'second', { detail: '' }) };
    expect(isTestDue(passed, 'a', nightly(-1), NOW)).toBe(false);
    expect(isTestDue(passed, 'b', null, NOW)).toBe(true);
    expect(isTestDue(passed, 'a', nightly(1), NOW)).toBe(true);
    expect(isTestDue(failed, 'a', null, NOW)).toBe(true);
    expect(isTestDue({ ...failed, testedAt: ago(0.5) }, 'a', null, NOW)).toBe(false);
  });
});

describe('a standby', () => {
  const copy = { backupAt: NOW, testedAt: NOW, hasKey: false, finding: null };
  const passed = { jobId: null, finding: null, tested: testedOn('id', 'digest'), at: NOW };
  const failure = error('standby_copy_failed', 'second', { detail: '' });
  const stateOf = (change: object, tests: Parameters<typeof copyStatusOf>[0]['tests']) =>
    copyStatusOf({ standby: { id: 'id', name: 'second' }, copy: { ...copy, ...change }, tests }).state;

  it('is ready only when its copy of Umpire and every qnetd have passed there', () => {
    expect(stateOf({}, [passed, passed])).toBe('ready');
    expect(stateOf({ finding: warning('standby_cannot_check', 'second', { reason: 'to-standby' }) }, [passed])).toBe(
      'ready',
    );
    expect(stateOf({ testedAt: null }, [passed])).toBe('copying');
    expect(stateOf({}, [passed, null])).toBe('copying');
    expect(stateOf({}, [{ ...passed, tested: testedOn('other', 'digest') }])).toBe('copying');
    expect(stateOf({ finding: failure }, [passed])).toBe('failing');
    expect(stateOf({}, [passed, { ...passed, finding: failure }])).toBe('failing');
  });
});

describe('the settings after a take-over', () => {
  const OWN = 'UMPIRE_LISTEN=127.0.0.1:8750\nUMPIRE_ADMIN_TOKEN=second\nUMPIRE_KEK_FILE=/etc/umpire-kek\n';
  const FIRST = [
    '# Ours',
    'export UMPIRE_ADMIN_TOKEN="first"',
    'UMPIRE_KEK_FILE=/srv/key',
    'DATABASE_URL=postgres://db/umpire',
    'UMPIRE_LISTEN=192.0.2.1:8750',
    'UMPIRE_TLS_LISTEN=[2001:db8::2]:8443',
    'UMPIRE_TUNNEL_LISTEN=0.0.0.0:443',
    'UMPIRE_TLS_CERT_FILE=/etc/umpire-tls.pem',
    'UMPIRE_TLS_KEY_FILE=/etc/umpire-tls.pem',
    "NODE_EXTRA_CA_CERTS='/etc/umpire/our cas.pem'",
  ];

  it.each(['\n', '\r\n'])(
    'are those of the first server, except for where the data is and foreign addresses',
    (end) => {
      const merged = mergeSettings(FIRST.join(end), OWN, ['2001:db8::2']);
      const own = ['UMPIRE_LISTEN=127.0.0.1:8750', 'UMPIRE_KEK_FILE=/etc/umpire-kek', ''];
      expect(merged).toEqual({ text: [...FIRST.toSpliced(2, 3), ...own].join('\n'), leftOut: ['UMPIRE_LISTEN'] });
      expect(mergeSettings(FIRST.join(end), merged.text, ['2001:db8::2'])).toEqual(merged);
    },
  );

  it('keep the admin token of the standby if the first server has none', () => {
    expect(mergeSettings('TZ=UTC', OWN, []).text).toContain('UMPIRE_ADMIN_TOKEN=second');
  });

  it('bring their files, but never the key file', () => {
    const text = [...FIRST, 'UMPIRE_SMTP_PASSWORD_FILE=/srv/key'].join('\n');
    expect(filesNamedIn(text)).toEqual(['/etc/umpire-tls.pem', '/etc/umpire/our cas.pem']);
  });
});
