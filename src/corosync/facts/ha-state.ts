import { parseJson } from '../../kernel/json.ts';
import { clockIn } from './clock.ts';
import { answer, type Sections } from './sections.ts';

/** Proxmox VE's HA manager while it holds watchdogs, or might. It is `always-armed` before pve-ha-manager 5.1.3, which cannot disarm. */
export type HaState = 'armed' | 'always-armed' | 'disarmed' | 'unreadable';

type Status = Readonly<Record<string, unknown>>;

/** A running manager writes its status every 10 s. After 60 s without that, its watchdog has been closed or has reset the node. */
const SILENT_S = 90;

const FIRST_TO_DISARM = '5.1.3';

/** An empty file counts as an empty object (`json_reader` in PVE::HA::Config). @returns null if it cannot be read */
const statusOf = (text: string | null): Status | null => {
  const status: unknown = text === null ? null : parseJson(text || '{}');
  return typeof status === 'object' && status !== null && !Array.isArray(status) ? (status as Status) : null;
};

const isRunning = ({ timestamp }: Status, nowS: number): boolean =>
  typeof timestamp === 'number' ? nowS - timestamp <= SILENT_S : timestamp !== undefined;

const canDisarm = (sections: Sections): boolean => {
  const [, version = FIRST_TO_DISARM] =
    /^pve-ha-manager \S+ (\d[\d.-]*)/.exec(answer(sections, 'haPackage') ?? '') ?? [];
  return version.localeCompare(FIRST_TO_DISARM, 'en', { numeric: true }) >= 0;
};

/**
 * Reads `manager_status` and the node's `lrm_status`, and decides like PVE::API2::HA::Status: the cluster's manager holds a watchdog while
 * it runs, a node's manager while it has its lock.
 * @returns null if this is not Proxmox VE, or HA is idle
 */
export const haState = (sections: Sections): HaState | null => {
  if (!sections.has('haManager')) return null;
  const manager = statusOf(answer(sections, 'haManager'));
  const node = statusOf(answer(sections, 'haNode'));
  if (manager === null) return 'unreadable';
  if (manager['disarm']) return 'disarmed';
  // If the clock cannot be read, nothing counts as old.
  const nowS = (clockIn(sections) ?? 0) / 1_000;
  const hasLock =
    node !== null && (node['state'] === 'active' || node['state'] === 'maintenance') && isRunning(node, nowS);
  if (isRunning(manager, nowS) || hasLock) return canDisarm(sections) ? 'armed' : 'always-armed';
  return node === null ? 'unreadable' : null;
};
