import { answer, listing, type Sections } from './sections.ts';

/** A virtual machine or container of a Proxmox VE cluster. */
export interface Guest {
  /** Such as `VM 100 on pve1`. */
  readonly name: string;
  /** The name of the node that it is on. */
  readonly node: string;
  readonly hardwareIds: readonly string[];
}

/** The most that `look-guests.sh` may print, in bytes: a thousand guests with ten disks or networks each. */
export const GUEST_FACTS_LIMIT = 1024 * 1024;

const MAC_OR_UUID = /^(?:[0-9a-f]{2}(?::[0-9a-f]{2}){5}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$/;
/** The loopback interface and firmware without a UUID have the same value everywhere. */
const PLACEHOLDER = /^(?:[0:-]+|[f:-]+)$/;
const GUEST = /^([\w.-]{1,64})\/(qemu-server|lxc)\/(\d{1,9})\.conf (.+)$/gm;

const idsIn = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => MAC_OR_UUID.test(word) && !PLACEHOLDER.test(word));

/** A host's own MAC addresses and machine UUID, in lower case. Many hosts have no UUID, so the exit code does not count. */
export const hardwareIdsOf = (sections: Sections): readonly string[] => idsIn(listing(sections, 'hardware'));

/** null if the list is incomplete. Only nodes of Proxmox VE have guests. */
const guestsIn = (sections: Sections, name: string): readonly Guest[] | null => {
  if (!sections.has(name)) return [];
  const text = answer(sections, name);
  if (text === null || !/(^|\n)end$/.test(text)) return null;
  return Array.from(text.matchAll(GUEST), ([, node = '', kind, id, ids = '']) => ({
    name: `${kind === 'lxc' ? 'container' : 'VM'} ${id} on ${node}`,
    node,
    hardwareIds: idsIn(ids),
  }));
};

/** The output of guests.sh. */
export const guestsOf = (sections: Sections): readonly Guest[] | null => guestsIn(sections, 'guests');

/** The output of router-guests.sh. There are several if a copy of the router has kept its MAC address. */
export const routerGuestsOf = (sections: Sections): readonly Guest[] | null => guestsIn(sections, 'routers');

/** The name of the guest that has a MAC address or the UUID of the arbiter; null if there is none. */
export const arbiterAmong = (guests: readonly Guest[], arbiterIds: readonly string[]): string | null => {
  const own = new Set(arbiterIds);
  return guests.find(({ hardwareIds }) => hardwareIds.some((id) => own.has(id)))?.name ?? null;
};
