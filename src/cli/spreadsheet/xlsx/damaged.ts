import { wrongUsage, type Stop } from '../../exit.ts';

export const damaged = (): Stop => wrongUsage('The workbook is damaged. Open it, and save it again.');

/** For a call of a library, which throws if it cannot read what it is given. */
export const orDamaged = <T>(read: () => T): T => {
  try {
    return read();
  } catch {
    throw damaged();
  }
};
