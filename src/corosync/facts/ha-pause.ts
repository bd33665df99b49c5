import { answer, type Sections } from './sections.ts';

export interface FrozenGuest {
  /** Such as `vm:100`. */
  readonly id: string;
  readonly node: string;
}

/** What keeps HA on Proxmox VE from recovering guests. */
export interface HaPause {
  readonly isDisarmed: boolean;
  /** Those that should run, but whose node is offline. HA thaws a guest only when its own node returns (`manage` in PVE::HA::Manager). */
  readonly frozenGuests: readonly FrozenGuest[];
}

/** The ids become part of a command. */
const FROZEN = /^frozen ((?:vm|ct):\d{1,9}) ([\w.-]{1,64})$/;

/** Reads what `ha_pause` in proxmox.sh prints. @returns null if HA is not paused, or this is not Proxmox VE */
export const haPauseIn = (sections: Sections): HaPause | null => {
  const lines = new Set(answer(sections, 'haPause')?.split('\n'));
  // The node itself is always online, unless pve-cluster has just stopped.
  const knowsMembers = [...lines].some((line) => line.startsWith('online '));
  const frozenGuests = [...lines].flatMap((line) => {
    const [, id, node] = FROZEN.exec(line) ?? [];
    return id && node && knowsMembers && !lines.has(`online ${node}`) && !lines.has(`unwanted ${id}`)
      ? [{ id, node }]
      : [];
  });
  const isDisarmed = lines.has('disarmed');
  return isDisarmed || frozenGuests.length > 0 ? { isDisarmed, frozenGuests } : null;
};

/** The nodes for which somebody has run `ha-manager crm-command node-maintenance enable`, from the same section. */
export const haMaintenanceIn = (sections: Sections): string[] =>
  (answer(sections, 'haPause') ?? '')
    .split('\n')
    .flatMap((line) => /^maintenance ([\w.-]{1,64})$/.exec(line)?.[1] ?? []);
