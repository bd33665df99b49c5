import { wrongUsage, type Stop } from '../../exit.ts';

export const damaged = (): Stop => wrongUsage('The workbook is damaged. Open it, and save it again.');
