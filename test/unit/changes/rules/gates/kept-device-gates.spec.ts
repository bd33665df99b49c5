import { expect, it } from 'vitest';
import type { Finding } from '../../../../../src/kernel/finding.ts';
import { decideMove } from '../../../../../src/changes/kinds/move/rules/decide.ts';
import { decideOffboarding } from '../../../../../src/changes/kinds/offboard/rules/decide.ts';
import { decideOnboarding } from '../../../../../src/changes/kinds/onboard/rules/decide.ts';
import { placeOf } from '../../../../../src/corosync/qnetd/instance-place.ts';
import { decideRotation } from '../../../../../src/changes/kinds/rotate/rules/decide.ts';
import { onboarded, onEach, withText } from '../../offboard/rules/situations.ts';
import { healthy, onNodes } from '../../onboard/rules/situations.ts';
import { onNodes as onRotated, whole } from '../../rotate/rules/situations.ts';

const short = { sbd: { watchdogSeconds: 5, isChangedSinceStart: false } };
const errors = (findings: readonly Finding[]) =>
  findings.filter(({ severity }) => severity === 'error').map(({ code, subject }) => `${code} ${subject}`);
const REFUSED = ['sbd_timeout_too_short 10.77.1.1', 'sbd_timeout_too_short 10.77.1.2'];

it('a change that adds or keeps a device is refused where sbd would reset the nodes (invariant 31)', () => {
  const to = { ...healthy().arbiter, port: 5410, place: placeOf({ customerId: 'acme', port: 5410 }) };
  const moving = onEach(() => ({ ...short, database: 'link nssdb.umpire-1' }))(onboarded());
  expect(errors(decideOnboarding(onNodes(short)(healthy())).findings)).toEqual(REFUSED);
  expect(errors(decideRotation(onRotated(short)(whole())).findings)).toEqual(REFUSED);
  expect(errors(decideMove({ ...moving, to, namesThere: [] }).findings)).toEqual(REFUSED);
});

it('a change that removes the device is allowed, since it fixes the problem', () => {
  expect(errors(decideOffboarding(onEach(() => short)(onboarded())).findings)).toEqual([]);
});

it('the refusal names both timeouts and the setting that is long enough', () => {
  const { findings } = decideOnboarding(onNodes(short)(healthy()));
  expect(findings.find(({ code }) => code === 'sbd_timeout_too_short')).toMatchObject({
    message: expect.stringMatching(/5 s.*30 s.*SBD_WATCHDOG_TIMEOUT=35/) as string,
    params: { watchdogSeconds: 5, syncSeconds: 30 },
  });
});

it('settings that were changed after sbd started count only if there is no device yet', () => {
  const changed = { sbd: { watchdogSeconds: 35, isChangedSinceStart: true } };
  const onboarding = decideOnboarding(onNodes(changed)(healthy()));
  expect(errors(onboarding.findings)).toEqual(
    REFUSED.map((one) => one.replace('timeout_too_short', 'settings_not_applied')),
  );
  expect(errors(decideRotation(onRotated(changed)(whole())).findings)).toEqual([]);
});

it('the device’s own sync_timeout counts if corosync.conf has one', () => {
  const withSync = withText((text) => text.replace('model: net', 'model: net\n    sync_timeout: 4000'));
  const rotation = onRotated(short)({ ...whole(), nodes: withSync(onboarded()).nodes });
  expect(errors(decideRotation(rotation).findings).filter((code) => code.startsWith('sbd'))).toEqual([]);
});
