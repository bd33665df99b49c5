import type { ToolOutput } from '../../kernel/tool-output.ts';

/** `lasting`: for longer than a hand-over takes. */
export type Hold = 'brief' | 'lasting';

/** Reads what `device_hold` prints (device-hold.sh). @returns null if the device is not held */
export const holdIn = ({ stdout }: ToolOutput): Hold | null =>
  (['brief', 'lasting'] as const).find((hold) => stdout === `${hold}\n`) ?? null;
