import { describe, expect, it } from 'vitest';
import { AUDIT_KINDS } from '../../../src/audit/rules/event.ts';
import {
  backupsToDelete,
  DECISIONS_TO_BACK_UP,
  extraDueAt,
  type StoredBackup,
} from '../../../src/backups/rules/schedule.ts';
import { DAY_MS, HOUR_MS, instant, MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';

const backupAt = (ms: number, isExtra = false): StoredBackup => ({ name: String(ms), at: instant(ms), isExtra });

describe('extra backups', () => {
  it('follow an import of 300 clusters every 15 minutes and at its end, and delete no regular one', () => {
    const regular = Array.from({ length: 13 }, (_, day) => backupAt(day * DAY_MS));
    const begin = 12 * DAY_MS + HOUR_MS;
    const end = begin + 300 * 20 * SECOND_MS;
    const minutes: number[] = [];
    let stored = regular;
    for (let now = begin; now < end + HOUR_MS; now += MINUTE_MS) {
      if ((extraDueAt(stored, instant(Math.min(now, end))) ?? Infinity) > now) continue;
      minutes.push((now - begin) / MINUTE_MS);
      stored = [...stored, backupAt(now + SECOND_MS, true)];
      const deleted = backupsToDelete(stored, 14, instant(now + SECOND_MS));
      stored = stored.filter((one) => !deleted.includes(one));
    }
    expect(minutes).toEqual([0, 16, 32, 48, 64, 80, 96, 101]);
    expect(stored.slice(0, -3)).toEqual(regular);
  });

  it('follow a change that may have been committed just after the last backup had begun', () => {
    expect(extraDueAt([backupAt(DAY_MS)], instant(DAY_MS - SECOND_MS))).not.toBeNull();
    expect(extraDueAt([backupAt(DAY_MS)], instant(DAY_MS - MINUTE_MS))).toBeNull();
  });

  it('follow every kind of event that takes something away, or changes maintenance', () => {
    const taking = AUDIT_KINDS.filter((kind) =>
      /^maintenance\.|[.-](revoked|deleted|removed|erased|refused|rejected|withdrawn|closed|distrusted|rotated)$/.test(
        kind,
      ),
    );
    // These take no access away.
    expect(taking.filter((kind) => !DECISIONS_TO_BACK_UP.includes(kind)).toSorted()).toEqual([
      'approval.refused',
      'ca.issuing-withdrawn',
      'certificate.revocation-withdrawn',
      'cluster.device-removed',
      'node.key-removed',
      'report.deleted',
      'request.refused',
      'rotation-schedule.deleted',
    ]);
  });

  it('are not pushed out by those that were made while the clock was ahead', () => {
    const stored = [1, 30, 31, 32].map((day) => backupAt(day * DAY_MS, true));
    expect(backupsToDelete(stored, 14, instant(2 * DAY_MS))).toEqual([]);
  });
});
