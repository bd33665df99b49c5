import { UNSET, type SettingChange } from './raised-settings.ts';
import { secondsOf } from './watchdog-timeout.ts';

/** Pacemaker's cluster properties by name. */
export type Properties = Readonly<Record<string, string>>;

const DEFAULT_FENCING_SECONDS = 60;

/** Newer versions of Pacemaker call the `stonith-` properties `fencing-`, and still accept the old names. */
const propertyOf = (properties: Properties, suffix: string) => {
  const name = `fencing-${suffix}` in properties ? `fencing-${suffix}` : `stonith-${suffix}`;
  return { name, from: properties[name] ?? UNSET };
};

/** A negative value makes each node use twice its own timeout, which is safe only while all have the same. */
const isAutomatic = (value: string): boolean => value.trim().startsWith('-');

/** Whether Pacemaker waits long enough for lost nodes with these watchdog timeouts. If not, it exits, and sbd resets its node. */
export const waitsFor = (properties: Properties, watchdogs: readonly number[]): boolean => {
  const { from } = propertyOf(properties, 'watchdog-timeout');
  if (isAutomatic(from)) return new Set(watchdogs).size === 1;
  return secondsOf(from) === 0 || secondsOf(from) >= Math.max(...watchdogs);
};

/** What Pacemaker needs for a watchdog timeout, in a safe order, by the formulas of crmsh. Fencing by watchdog is never switched on. */
export const fencingTimeoutsFor = (properties: Properties, watchdogSeconds: number): SettingChange[] => {
  const wait = propertyOf(properties, 'watchdog-timeout');
  if (secondsOf(wait.from) === 0 && !isAutomatic(wait.from)) return [];
  const limit = propertyOf(properties, 'timeout');
  const waitSeconds = 2 * watchdogSeconds;
  const limitSeconds = Math.ceil(1.2 * waitSeconds);
  return [
    ...((secondsOf(limit.from) || DEFAULT_FENCING_SECONDS) < limitSeconds ? [{ ...limit, to: `${limitSeconds}` }] : []),
    ...(secondsOf(wait.from) < waitSeconds ? [{ ...wait, to: `${waitSeconds}` }] : []),
  ];
};
