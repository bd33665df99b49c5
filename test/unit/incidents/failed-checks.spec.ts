import { describe, expect, it } from 'vitest';
import { conformanceSymptom } from '../../../src/alerts/rules/conformance-symptoms.ts';
import type { StoredCheck } from '../../../src/conformance/rules/judge.ts';
import { CORRECT_FIRST } from '../../../src/conformance/rules/pending-file.ts';
import { diagnosisOf, type Reader } from '../../../src/diagnosis/rules/diagnosis.ts';
import { assessAlert, type MemberAlert, type Subject } from '../../../src/incidents/rules/alert-cause.ts';
import { umpireCommand } from '../../../src/kernel/action.ts';
import { CONFORMANCE, type CheckCode } from '../../../src/kernel/findings/conformance.ts';
import { describeDifferences, DEVICE_NOT_IN_FILE } from '../../../src/kernel/findings/node-obstacles.ts';
import { instant } from '../../../src/kernel/time.ts';

const since = instant(0);
const CLUSTER: Subject = { id: 'C', name: 'duo', customer: { id: 'A', name: 'ACME' }, nodes: [] };
const ARBITER: Subject = { id: 'N', name: 'north', customer: null, nodes: [] };

const failed = (code: CheckCode, more: Partial<StoredCheck> = {}): StoredCheck => {
  const { title } = CONFORMANCE[code];
  const history = { since, known: null, unjudged: 0 };
  return { code, title, result: 'failed', subject: 'a', evidence: {}, mend: '', action: null, ...history, ...more };
};

const diagnosisFor = (checks: readonly StoredCheck[], subject = CLUSTER, reader: Reader = 'provider') => {
  const symptom = conformanceSymptom({ owner: subject.name, checks, checkedAt: since });
  return diagnosisOf(assessAlert(symptom as unknown as MemberAlert, subject, 'key'), reader);
};

describe('an incident about conformance', () => {
  it('names three checks, each once, and begins with the one whose command it offers', () => {
    const action = umpireCommand(['rotate', 'ACME/duo']);
    const checks = [
      failed('clock_right'),
      failed('clock_right', { subject: 'b' }),
      failed('no_foreign_ca'),
      failed('key_file_private'),
      failed('client_certificate_valid', { action }),
    ];
    expect(diagnosisFor(checks)).toMatchObject({
      what: 'Cluster duo is no longer configured as it must be. Failed checks: “The node’s certificate was issued by Umpire and is valid”, “The clock is right”, “The node’s NSS database contains no other CA”, and 1 more.',
      next: 'Renew the certificates.',
      action,
    });
  });

  it('warns of a reload while corosync.conf is not what runs', () => {
    const { next, action, translations } = diagnosisFor([
      failed('clock_right'),
      failed('tls_in_config', { mend: CORRECT_FIRST }),
    ]);
    expect(next).toMatch(/^Do not reload or restart corosync yet/);
    expect(translations.de.next).toMatch(/^Laden oder starten Sie corosync noch nicht neu/);
    expect(action?.command).toBe('umpire conformance ACME/duo');
  });

  it('says that a tool has replaced corosync.conf, and offers the job only if that would run', () => {
    const action = umpireCommand(['reconcile', 'ACME/duo']);
    const what = expect.stringContaining('replaced by a file without the running quorum device') as string;
    expect(diagnosisFor([failed('tls_in_config', { mend: DEVICE_NOT_IN_FILE, action })])).toMatchObject({
      what,
      next: expect.stringMatching(/^Do not reload.*writes the device back/) as string,
      action,
    });
    expect(diagnosisFor([failed('tls_in_config', { mend: describeDifferences(['totem.token']) })])).toMatchObject({
      what,
      next: expect.stringMatching(/^Do not reload.*Undo the other changes/) as string,
      action: { command: 'umpire conformance ACME/duo' },
    });
  });

  it('does not call a check failed that can no longer be judged', () => {
    const hidden = failed('clock_right', { result: 'unknown', known: { result: 'met', since }, unjudged: 2 });
    expect(diagnosisFor([hidden])).toMatchObject({
      what: expect.stringMatching(/must be\. Can no longer be checked: “The clock is right”\.$/) as string,
      next: 'Find out what prevents the check, and correct that.',
    });
  });

  it('names the checks of an arbiter only to the provider', () => {
    const checks = [failed('no_customer_key')];
    expect(diagnosisFor(checks, ARBITER)).toMatchObject({
      what: expect.stringContaining('No customer’s key') as string,
      action: { command: 'umpire conformance north' },
    });
    expect(JSON.stringify(diagnosisFor(checks, ARBITER, 'customer'))).not.toMatch(/Failed|authorized_keys|north/);
  });
});
