import type { Chapter } from './describe-advice.ts';
import { AGENTS } from './agents.ts';
import { AUTHORITIES } from './authorities.ts';
import { CERTIFICATES } from './certificates.ts';
import { OFFBOARDING, ONBOARDING, UNDONE_ONBOARDING } from './device.ts';
import { INSTANCES } from './instances.ts';
import { PREPARATION } from './preparation.ts';
import { PROXMOX } from './proxmox.ts';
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
  device: [ONBOARDING, OFFBOARDING, UNDONE_ONBOARDING, ...AGENTS],
  certificates: CERTIFICATES,
  authorities: AUTHORITIES,
  votes: [...VOTES, ...STRANGERS],
  records: [...PROXMOX, ERASURE, ...RECORDS, ...SSH_KEYS],
  members: MEMBERS,
  sbd: SBD,
} satisfies Record<string, readonly Chapter[]>;
