import type { AuditEvent, AuditKind } from '../../audit/rules/event.ts';
import { parseInstant, type Instant } from '../../kernel/time.ts';

/** The tables of `KINDS_OF_ACCESS`, by the name under which the report on access lists them. A test fails for a table that is missing. */
export const LISTED_ACCESS = {
  token: ['tokens'],
  /** From the settings. */
  group: [],
  sshKey: ['ssh_credentials'],
  signer: ['signers'],
  window: ['permits'],
  invitation: ['invitation_lines'],
  tunnel: ['tunnels'],
  jumpHost: ['jump_hosts'],
  agent: ['agent_tokens'],
  statusPage: ['status_pages'],
} as const;

/** The other tables, by the note of the report that says why it does not list them. */
export const UNLISTED_ACCESS = {
  certificates: ['certificates', 'certificate_authorities', 'revocation_lists', 'found_revocations'],
  receivers: ['webhooks', 'mail_recipients', 'report_schedules'],
  derived: ['sessions', 'idempotent_answers', 'approvals', 'refused_subjects'],
  inventory: ['customers', 'clusters', 'nodes', 'host_keys', 'arbiters', 'qnetd_instances', 'tunnel_keys'],
  standbys: ['standby_copies'],
} as const;

/** Tokens have a table of their own. */
export type GrantKind = Exclude<keyof typeof LISTED_ACCESS, 'token'>;

/** Something that gave access for a time. */
export interface Grant {
  readonly kind: Exclude<GrantKind, 'group'>;
  readonly id: string;
  readonly customerId: string | null;
  readonly name: string;
  /** Of a key. */
  readonly fingerprint?: string;
  readonly user?: string;
  readonly nodeId?: string;
  readonly from: Instant;
  /** When it ended, or will end. */
  to: Instant | null;
  lastUsedAt: Instant | null;
}

export type GrantEvent = Extract<AuditEvent, { kind: (typeof GRANT_EVENTS)[number] }> & {
  readonly at: Instant;
  readonly customerId: string | null;
};

export const GRANT_EVENTS = [
  ...(['agent-token.created', 'agent-token.revoked'] as const),
  ...(['ssh-credential.created', 'ssh-credential.changed', 'ssh-credential.deleted'] as const),
  ...(['ssh-credential.rotation-begun', 'ssh-credential.rotation-ended'] as const),
  ...(['signer.added', 'signer.removed', 'routine-scripts.signed', 'access-window.opened'] as const),
  ...(['access-window.closed', 'invitation.created', 'invitation.revoked'] as const),
  ...(['tunnel.enrolled', 'tunnel.deleted', 'jump-host.registered', 'jump-host.changed', 'jump-host.deleted'] as const),
  ...(['status-page.shared', 'status-page.withdrawn', 'customer.deleted', 'customer.erased'] as const),
] satisfies AuditKind[];

type Held = Pick<Grant, 'name' | 'fingerprint' | 'user' | 'nodeId'> & { readonly until?: string | null };

/** Replays the audit log, which also knows what has been deleted. */
export class Grants {
  readonly all: Grant[] = [];
  private readonly open = new Map<string, Grant[]>();

  /** @param isOfOneCustomer a window for all customers can be closed for one alone, which ends it only in that one's report */
  add(event: GrantEvent, isOfOneCustomer: boolean): void {
    const { kind, data, at } = event;
    const hold = (of: Grant['kind'], id: string, ...held: Held[]): void => this.hold(event, of, id, held);
    switch (kind) {
      case 'agent-token.created':
        return hold('agent', data.tokenId, { name: data.nodeId, nodeId: data.nodeId });
      case 'agent-token.revoked':
        this.use('agent', data.tokenId, parseInstant(data.lastUsedAt ?? ''));
        return hold('agent', data.tokenId);
      case 'ssh-credential.created':
      case 'ssh-credential.rotation-ended':
        return hold('sshKey', data.credentialId, keyOf(data, data.fingerprint));
      case 'ssh-credential.changed':
      case 'ssh-credential.rotation-begun': {
        const both = [data.fingerprint, data.otherFingerprint ?? []].flat();
        return hold('sshKey', data.credentialId, ...both.map((fingerprint) => keyOf(data, fingerprint)));
      }
      case 'ssh-credential.deleted':
        return hold('sshKey', data.credentialId);
      case 'signer.added':
        return hold('signer', data.fingerprint, { name: data.name, fingerprint: data.fingerprint });
      case 'signer.removed':
        return hold('signer', data.fingerprint);
      case 'routine-scripts.signed':
        return this.use('signer', data.fingerprint, at);
      case 'access-window.opened':
        this.use('signer', data.fingerprint, at);
        return hold('window', data.permitId, { name: data.signer, until: data.until });
      case 'access-window.closed':
        if (isOfOneCustomer || this.heldBy('window', data.permitId)[0]?.customerId === event.customerId)
          hold('window', data.permitId);
        return;
      case 'invitation.created':
        return hold('invitation', data.invitationId, { name: data.invitationId, until: data.expiresAt });
      case 'invitation.revoked':
        return hold('invitation', data.invitationId);
      case 'tunnel.enrolled':
        this.use('invitation', data.invitationId, at);
        return hold('tunnel', data.tunnelId, { name: data.name, fingerprint: data.fingerprint });
      case 'tunnel.deleted':
        return hold('tunnel', data.tunnelId);
      case 'jump-host.registered':
      case 'jump-host.changed':
        return hold('jumpHost', data.jumpHostId, { name: `${data.name} (${data.address})` });
      case 'jump-host.deleted':
        return hold('jumpHost', data.jumpHostId);
      case 'status-page.shared':
        // A new link ends the one before it.
        hold('statusPage', data.customerId);
        return hold('statusPage', data.customerId, { name: '' });
      case 'status-page.withdrawn':
        return hold('statusPage', data.customerId);
      case 'customer.deleted':
      case 'customer.erased':
        for (const grant of this.all) if (grant.customerId === data.customerId) end(grant, at);
    }
  }

  use(kind: Grant['kind'], id: string, at: Instant | null): void {
    for (const grant of this.heldBy(kind, id)) grant.lastUsedAt = at;
  }

  private heldBy(kind: Grant['kind'], id: string): Grant[] {
    return this.open.get(`${kind} ${id}`) ?? [];
  }

  /** @param held all that gives access under this id from now on */
  private hold({ at, customerId }: GrantEvent, kind: Grant['kind'], id: string, held: readonly Held[]): void {
    const before = this.heldBy(kind, id);
    const after = held.map(({ until, ...one }): Grant => {
      const kept = before.find(
        (old) => old.name === one.name && old.fingerprint === one.fingerprint && old.user === one.user,
      );
      const grant = kept ?? { ...one, kind, id, customerId, from: at, to: parseInstant(until ?? ''), lastUsedAt: null };
      if (!kept) this.all.push(grant);
      return grant;
    });
    for (const old of before) if (!after.includes(old)) end(old, at);
    this.open.set(`${kind} ${id}`, after);
  }
}

const end = (grant: Grant, at: Instant): void => {
  if (grant.to === null || grant.to > at) grant.to = at;
};

const keyOf = ({ name, user }: { name: string; user: string }, fingerprint: string): Held => ({
  name,
  user,
  fingerprint,
});
