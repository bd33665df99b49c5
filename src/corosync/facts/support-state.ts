import { isDnsName } from '../../kernel/names.ts';
import { answer, type Sections } from './sections.ts';

/** What a node has of the support files (corosync/node-support.ts). */
export interface SupportState {
  /** The SHA-256 of the files; null if it has none of them. */
  readonly digest: string | null;
  readonly isSupervised: boolean;
  readonly canRunAlone: boolean;
  /** The names whose addresses the supervisor has stored, in lower case. */
  readonly storedNames: readonly string[];
}

const MAX_LINES = 1_000;

/** The output of `support_state`; null if it is not understood. */
export const supportState = (sections: Sections): SupportState | null => {
  const [first = '', ...lines] = (answer(sections, 'support') ?? '').trimEnd().split('\n', MAX_LINES);
  const files = /^files ([0-9a-f]{64}|none)$/.exec(first)?.[1];
  if (files === undefined) return null;
  return {
    digest: files === 'none' ? null : files,
    isSupervised: lines.includes('supervisor'),
    canRunAlone: lines.includes('alone'),
    storedNames: lines.flatMap((line) => /^name (\S{1,254})$/.exec(line)?.[1]?.toLowerCase() ?? []),
  };
};

/** Whether a device that dials this host depends on a name server. */
export const needsNameServer = ({ storedNames }: SupportState, host: string): boolean =>
  isDnsName(host) && !storedNames.includes(host.toLowerCase());
