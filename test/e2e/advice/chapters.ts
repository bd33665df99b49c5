import type { Chapter } from './describe-advice.ts';
import { AGENTS } from './agents.ts';
import { AUTHORITIES } from './authorities.ts';
import { CERTIFICATES } from './certificates.ts';
import { OFFBOARDING, ONBOARDING } from './device.ts';
import { INSTANCES } from './instances.ts';
import { PREPARATION } from './preparation.ts';
import { MISTAKEN_KIND, PROXMOX } from './proxmox.ts';
import { RECORDS } from './records.ts';
import { SBD } from './sbd.ts';
import { VOTES } from './votes.ts';
import { MEMBERS } from './members.ts';
import { ERASURE } from './erasure.ts';
import { SSH_KEYS } from './ssh-keys.ts';
import { STRANGERS } from './strangers.ts';

/** The chapters of each suite `advice-…`. */
export const CHAPTERS = {
  arbiter: [PREPARATION, ...INSTANCES],
  device: [ONBOARDING, ...AGENTS, OFFBOARDING],
  certificates: CERTIFICATES,
  authorities: AUTHORITIES,
  votes: [...VOTES, ...STRANGERS],
  records: [...PROXMOX, ...RECORDS, ERASURE, MISTAKEN_KIND, ...SSH_KEYS],
  members: MEMBERS,
  sbd: SBD,
} satisfies Record<string, readonly Chapter[]>;
