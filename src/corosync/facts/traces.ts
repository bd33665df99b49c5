import { builderOf, QNETD_PORT } from '../qnetd/nss.ts';
import { answer, type Sections } from './sections.ts';

/** An instance that starts at boot, with a database that a job has built. */
export interface InstanceTrace {
  readonly isShared: boolean;
  readonly port: number;
  readonly jobId: string;
}

/** The output of look-traces.sh. */
export interface Traces {
  /** The highest fencing number that the host has seen since it booted, by the subject of the lease. */
  readonly fences: ReadonlyMap<string, number>;
  /** null if they could not be read. */
  readonly instances: readonly InstanceTrace[] | null;
}

const FENCE = /^\/run\/umpire\/([a-z]+-[0-9a-f-]{36})\.fence:(\d{1,15})$/gm;
const INSTANCE = /^(stock|\d{4,5}) (.*)$/gm;

export const tracesOf = (sections: Sections): Traces => {
  const fences = [...(answer(sections, 'fences') ?? '').matchAll(FENCE)];
  const listed = answer(sections, 'instances');
  const instances = [...(listed ?? '').matchAll(INSTANCE)].flatMap(([, key, database = '']) => {
    const jobId = builderOf(database);
    return jobId === null
      ? []
      : [{ isShared: key === 'stock', port: key === 'stock' ? QNETD_PORT : Number(key), jobId }];
  });
  return {
    fences: new Map(fences.map(([, subject = '', fence]) => [subject, Number(fence)])),
    instances: listed === null ? null : instances,
  };
};
