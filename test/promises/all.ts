import { FILES } from './files.ts';
import { HOSTS } from './hosts.ts';
import { JOBS } from './jobs.ts';
import { KEYS } from './keys.ts';
import { PATCHING } from './patching.ts';
import { PLANS } from './plans.ts';
import { PRIVACY } from './privacy.ts';
import { QUORUM } from './quorum.ts';
import { RECOVERY } from './recovery.ts';
import { REPORTS } from './reports.ts';
import { SAFEGUARDS } from './safeguards.ts';
import { VOTES } from './votes.ts';

export const PROMISES_BY_SUBJECT = {
  Quorum: [...QUORUM, ...RECOVERY, ...SAFEGUARDS, ...PATCHING],
  Files: FILES,
  Jobs: [...JOBS, ...PLANS],
  "Other customers' hosts": HOSTS,
  'Keys and certificates': KEYS,
  Votes: VOTES,
  Privacy: PRIVACY,
  Reports: REPORTS,
};
