import type { ToolReading } from '../../../../src/corosync/tools/tool.ts';

export const valueOf = <T>(reading: ToolReading<T>): T => {
  if (reading.kind !== 'known') throw new Error(reading.finding.message);
  return reading.value;
};
