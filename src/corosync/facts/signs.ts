import { wasKilled } from '../tools/tool.ts';
import { section, type Sections } from './sections.ts';

/** The kinds that `src/corosync/scripts/signs.sh` prints. */
const KINDS = [
  'read-only',
  'going-down',
  'reboot-required',
  'maintenance',
  'package-lock',
  'tool',
  'editing',
  'other-umpire',
  'young-qnetd',
] as const;

export type SignKind = (typeof KINDS)[number] | 'hung';

/** A sign that another person or program is changing the host, or soon will be. */
export interface Sign {
  readonly kind: SignKind;
  /** Depends on the kind: a path, a process, an age in seconds with a subject, or a daemon. */
  readonly detail: string;
}

const isKnown = (kind: string): kind is SignKind => KINDS.some((known) => known === kind);

/**
 * @param tools the sections that query a daemon, with the name of the daemon: a killed tool is a sign that the daemon hangs
 * @returns null if the signs could not be read, which does not mean that there are none
 */
export const signsOf = (sections: Sections, tools: Readonly<Record<string, string>> = {}): readonly Sign[] | null => {
  const { exitCode, stdout } = section(sections, 'signs');
  if (exitCode !== 0) return null;
  const signs: Sign[] = [];
  for (const line of stdout.split('\n').filter((text) => text.trim() !== '')) {
    const [, kind = '', detail = ''] = /^([a-z-]+) (.+)$/.exec(line) ?? [];
    // One unknown line makes all signs unknown, because it may be an important one.
    if (!isKnown(kind)) return null;
    signs.push({ kind, detail });
  }
  const killed = Object.entries(tools).filter(([name]) => wasKilled(section(sections, name)));
  for (const detail of new Set(killed.map(([, daemon]) => daemon))) signs.push({ kind: 'hung', detail });
  return signs;
};

/** The first sign of a kind. Also null if the signs are unknown, which the gates check separately. */
export const signOf = (signs: readonly Sign[] | null, kind: SignKind, detail?: string): Sign | null =>
  signs?.find((sign) => sign.kind === kind && (detail === undefined || sign.detail === detail)) ?? null;
