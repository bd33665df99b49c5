/**
 * `suspended`: it does not work until a person keeps it. `compared`: hosts or the previous database know what has happened since.
 * `carried`: the previous database knows, and without that it is suspended or named. `ended`: it never works again.
 * `named`: it works as in the backup, because nothing else knows or the votes need it, and the person who allows jobs again is told.
 */
export type AfterRestore = 'suspended' | 'compared' | 'carried or suspended' | 'carried or named' | 'ended' | 'named';

interface KindOfAccess {
  /** As `umpire unfreeze` and the manual call it. */
  readonly what: string;
  readonly tables: readonly string[];
  readonly afterRestore: AfterRestore;
}

/** Everything that gives or denies access, and what a restore does to it (invariant 43). A test fails for a table that nobody has judged. */
export const KINDS_OF_ACCESS: readonly KindOfAccess[] = [
  { what: 'invitations', tables: ['invitation_lines'], afterRestore: 'suspended' },
  { what: 'waiting hosts', tables: ['tunnels'], afterRestore: 'suspended' },
  { what: 'certificates', tables: ['certificates', 'revocation_lists', 'found_revocations'], afterRestore: 'compared' },
  { what: 'CAs', tables: ['certificate_authorities'], afterRestore: 'compared' },
  { what: 'firewalls', tables: ['qnetd_instances'], afterRestore: 'compared' },
  { what: 'signers', tables: ['signers'], afterRestore: 'compared' },
  { what: 'keys of the tunnel server', tables: ['tunnel_keys'], afterRestore: 'compared' },
  { what: 'tokens', tables: ['tokens', 'idempotent_answers'], afterRestore: 'carried or suspended' },
  { what: 'agents', tables: ['agent_tokens'], afterRestore: 'carried or suspended' },
  { what: 'sessions', tables: ['sessions'], afterRestore: 'ended' },
  { what: 'blocked users', tables: ['refused_subjects'], afterRestore: 'carried or named' },
  { what: 'status pages', tables: ['status_pages'], afterRestore: 'carried or named' },
  { what: 'erasures', tables: ['customers'], afterRestore: 'carried or named' },
  { what: 'approvals', tables: ['approvals'], afterRestore: 'named' },
  { what: 'access windows', tables: ['permits'], afterRestore: 'named' },
  { what: 'SSH keys', tables: ['ssh_credentials', 'host_keys'], afterRestore: 'named' },
  { what: 'jump hosts', tables: ['jump_hosts'], afterRestore: 'named' },
  { what: 'nodes and their tunnels', tables: ['clusters', 'nodes', 'tunnels'], afterRestore: 'named' },
  { what: 'standbys', tables: ['arbiters', 'standby_copies'], afterRestore: 'named' },
  { what: 'receivers', tables: ['webhooks', 'mail_recipients', 'report_schedules'], afterRestore: 'named' },
  { what: 'customers', tables: ['customers'], afterRestore: 'named' },
];

export const kindsThatAre = (effect: AfterRestore): string[] =>
  KINDS_OF_ACCESS.filter(({ afterRestore }) => afterRestore === effect).map(({ what }) => what);
