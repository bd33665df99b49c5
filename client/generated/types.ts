// Generated from the API document by `npm run client`. Do not edit.

export type ClientOptions = {
    baseUrl: `${string}://${string}` | (string & {});
};

export type AuditEventPage = {
    items: Array<AuditEvent>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type AuditEvent = {
    id: string;
    /**
     * Its position in the log: 0, 1, 2 … without gaps.
     */
    seq: number;
    /**
     * The hash of its leaf in the log’s Merkle tree, in base64; see /manual/formats#the-audit-log.
     */
    leafHash: string;
    at: string;
    kind: 'customer.created' | 'customer.changed' | 'customer.deleted' | 'customer.removal-begun' | 'customer.erasure-begun' | 'status-page.shared' | 'status-page.withdrawn' | 'customer.erased' | 'token.created' | 'token.revoked' | 'token.rotated' | 'sign-in-link.created' | 'sign-in-link.used' | 'request.refused' | 'request.refusals-counted' | 'subject.refused' | 'subject.admitted' | 'approval.asked' | 'approval.approved' | 'approval.rejected' | 'approval.refused' | 'agent-token.created' | 'agent-token.revoked' | 'ssh-credential.created' | 'ssh-credential.changed' | 'ssh-credential.deleted' | 'ssh-credential.rotation-begun' | 'ssh-credential.rotation-cancelled' | 'ssh-credential.key-switched' | 'ssh-credential.rotation-ended' | 'ssh-credential.host-change-begun' | 'node.added' | 'node.changed' | 'node.deleted' | 'node.key-removed' | 'node.access-left' | 'jump-host.registered' | 'jump-host.changed' | 'jump-host.deleted' | 'host-key.seen' | 'host-key.confirmed' | 'invitation.created' | 'invitation.revoked' | 'tunnel.enrolled' | 'tunnel.process-logged-in' | 'tunnel.removal-begun' | 'tunnel.deleted' | 'tunnel.key-change-begun' | 'tunnel.keys-changed' | 'tunnel.move-requested' | 'tunnel.moved' | 'tunnel-keys.replacement-begun' | 'tunnel-keys.retried' | 'tunnel-keys.switched' | 'signer.added' | 'signer.removed' | 'routine-scripts.signed' | 'access-window.opened' | 'access-window.closed' | 'arbiter.registered' | 'arbiter.changed' | 'arbiter.stop-ordered' | 'arbiter.deleted' | 'standby-copy.requested' | 'instance.prepared' | 'instance.created' | 'instance.deleted' | 'instance.unprepared' | 'instance.firewalled' | 'instance.opened' | 'instance.redirected' | 'proofs.started' | 'proofs.ended' | 'ca.created' | 'ca.found' | 'ca.issuing' | 'ca.issuing-withdrawn' | 'ca.distrusted' | 'ca.key-shredded' | 'ca.key-left-in-token' | 'sealing.rekey-begun' | 'sealing.rekeyed' | 'sealing.key-lost' | 'cluster.registered' | 'cluster.changed' | 'cluster.deleted' | 'cluster.forgotten' | 'cluster.guest-not-needed' | 'cluster.guest-needed' | 'cluster.guest-confirmed' | 'cluster.guest-unconfirmed' | 'cluster.moved' | 'cluster.followed' | 'cluster.onboarded' | 'cluster.reconciled' | 'cluster.device-removed' | 'cluster.offboarded' | 'cluster.device-restored' | 'cluster.restricted' | 'cluster.restriction-lifted' | 'node.leftovers-cleared' | 'certificate.reserved' | 'certificate.issued' | 'certificate.installed' | 'certificate.superseded' | 'certificate.discarded' | 'certificate.revoked' | 'certificate.revocation-ordered' | 'certificate.revocation-withdrawn' | 'certificate.revocation-found' | 'certificate.expired' | 'certificate.seen' | 'revocation-list.outdated' | 'revocation-list.signed' | 'job.requested' | 'job.ended' | 'job.cancelled' | 'job.retried' | 'job.undo-requested' | 'job.abandoned' | 'job.taken-over' | 'step.started' | 'step.undo-started' | 'onboarding.created' | 'onboarding.changed' | 'onboarding.deleted' | 'maintenance.planned' | 'maintenance.ended' | 'maintenance.cancelled' | 'reboot-lock.draining' | 'reboot-lock.granted' | 'reboot-lock.returning' | 'reboot-lock.released' | 'reboot-lock.failed' | 'reboot-lock.broken' | 'freeze.set' | 'freeze.released' | 'backup.requested' | 'restore.noticed' | 'restore.compared' | 'restore.access-kept' | 'webhook.created' | 'webhook.changed' | 'webhook.deleted' | 'webhook.secret-rotated' | 'webhook.test-requested' | 'webhook.disabled' | 'mail-recipient.created' | 'mail-recipient.changed' | 'mail-recipient.deleted' | 'mail-recipient.test-requested' | 'delivery.requested-again' | 'alert.opened' | 'alert.updated' | 'alert.resolved' | 'alert.ticket-changed' | 'alert.taken' | 'alert.given-back' | 'alert.note-changed' | 'alert.guests-checked' | 'alert.muted' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'incident.ticket-changed' | 'incident.taken' | 'incident.given-back' | 'incident.note-changed' | 'incident.muted' | 'alert-rule.set' | 'alert-rule.reset' | 'campaign.started' | 'campaign.member-begun' | 'campaign.phase-begun' | 'campaign.stopped' | 'campaign.paused' | 'campaign.resumed' | 'campaign.aborted' | 'campaign.done' | 'renewal-policy.set' | 'renewal-policy.reset' | 'rotation-schedule.created' | 'rotation-schedule.deleted' | 'rotation.asked' | 'report.requested' | 'report.deleted' | 'report-schedule.created' | 'report-schedule.changed' | 'report-schedule.deleted' | 'conformance.changed' | 'vote.changed';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    actor: Actor;
    data: {
        [key: string]: unknown;
    };
    /**
     * `data` for people: each value, or `old → new`. `text` is null for a secret or a note that has changed.
     */
    details: Array<{
        field: string;
        text: string | null;
        /**
         * The name of a changed field in the dashboard’s forms.
         */
        label?: {
            en: string;
            de: string;
            fr: string;
        };
    }>;
};

/**
 * A token, a job, or Umpire itself.
 */
export type Actor = {
    kind: 'token';
    tokenId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    tokenName: string | null;
    requestId: string;
    remoteAddress: string;
    /**
     * Only for tokens from an identity provider.
     */
    issuer?: string;
    /**
     * The user at the identity provider, or the holder of the first admin token.
     */
    subject?: string;
    /**
     * A readable name for a user of an identity provider. Only `subject` is unique and stable.
     */
    userName?: string;
    /**
     * Only for what a campaign does on behalf of the person who requested it.
     */
    campaignId?: string;
} | {
    kind: 'job';
    jobId: string;
} | {
    kind: 'service';
};

export type AuditCheck = {
    state: 'intact' | 'damaged' | 'unchecked';
    /**
     * When the last check of the whole log ended. Damage is checked constantly.
     */
    checkedAt: string | null;
    /**
     * What was changed.
     */
    damage: string | null;
};

export type AuditKey = {
    /**
     * The log’s name and the first line of each checkpoint.
     */
    origin: string;
    keyId: string;
    /**
     * Name, id and key in one string, as tools for signed notes expect it.
     */
    vkey: string;
    /**
     * The Ed25519 key: SubjectPublicKeyInfo in PEM.
     */
    publicKey: string;
};

export type Checkpoint = {
    origin: string;
    /**
     * How many events it covers.
     */
    size: number;
    /**
     * SHA-256, base64.
     */
    rootHash: string;
    /**
     * The checkpoint: a signed note in the format of C2SP tlog-checkpoint.
     */
    text: string;
};

export type StoredCheckpointPage = {
    items: Array<StoredCheckpoint>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type StoredCheckpoint = {
    id: string;
    size: number;
    /**
     * SHA-256, base64.
     */
    rootHash: string;
    /**
     * The checkpoint: a signed note in the format of C2SP tlog-checkpoint.
     */
    text: string;
    createdAt: string;
};

export type InclusionProof = {
    eventId: string;
    seq: number;
    size: number;
    /**
     * The canonical JSON of the event, which is hashed.
     */
    leaf: string;
    /**
     * SHA-256, base64.
     */
    leafHash: string;
    /**
     * PATH of RFC 6962, 2.1.1.
     */
    hashes: Array<string>;
    /**
     * SHA-256, base64.
     */
    rootHash: string;
    /**
     * The checkpoint: a signed note in the format of C2SP tlog-checkpoint.
     */
    checkpoint: string;
};

export type ConsistencyProof = {
    from: number;
    to: number;
    /**
     * SHA-256, base64.
     */
    fromRootHash: string;
    /**
     * SHA-256, base64.
     */
    toRootHash: string;
    /**
     * PROOF of RFC 6962, 2.1.2.
     */
    hashes: Array<string>;
    /**
     * The checkpoint: a signed note in the format of C2SP tlog-checkpoint.
     */
    checkpoint: string;
};

export type NewCustomer = {
    name: string;
    externalRefs?: Array<{
        system: string;
        id: string;
    }>;
    /**
     * A second person must approve off-boardings and campaigns of this customer’s clusters, and switching this off.
     */
    requiresApproval?: boolean;
    /**
     * Such as whom to call. Only the MSP sees them.
     */
    notes?: string | null;
};

export type Customer = {
    id: string;
    name: string;
    externalRefs: Array<{
        system: string;
        id: string;
    }>;
    /**
     * A second person must approve off-boardings and campaigns of this customer’s clusters, and switching this off.
     */
    requiresApproval: boolean;
    /**
     * Always null for a customer’s token.
     */
    notes: string | null;
    /**
     * Warnings about this entry, such as another customer with the same name.
     */
    findings: Array<Finding>;
    /**
     * Whether it has nothing left, and needs no approvals. Not in lists and events.
     */
    canDelete?: boolean;
    /**
     * The same, but only clusters and qnetds count.
     */
    canErase?: boolean;
    version: number;
    createdAt: string;
    updatedAt: string;
};

export type Finding = {
    code: FindingCode;
    severity: 'error' | 'warning' | 'info';
    /**
     * What it is about: a host, a cluster or a field.
     */
    subject: string;
    /**
     * The name of the node, if the subject is its address.
     */
    subjectName: string | null;
    /**
     * What was found.
     */
    message: string;
    /**
     * What to do about it.
     */
    remedy: string | null;
    /**
     * null if the remedy is not one thing to run.
     */
    action: Action | null;
    params: {
        [key: string]: unknown;
    };
};

/**
 * Stable. Programs can rely on it.
 */
export type FindingCode = string;

/**
 * A remedy with its real values.
 */
export type Action = {
    /**
     * Can be pasted into a shell as it is.
     */
    command: string;
    /**
     * The hosts on which root runs the command. Empty for the `umpire` command.
     */
    hosts: Array<string>;
    /**
     * Does the same as the command. null if Umpire cannot do it, or needs more from the user.
     */
    request: {
        method: 'POST' | 'PATCH' | 'DELETE';
        path: string;
        body: {
            [key: string]: unknown;
        };
    } | null;
};

export type CustomerPage = {
    items: Array<Customer>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type CustomerChange = {
    name?: string;
    externalRefs?: Array<{
        system: string;
        id: string;
    }>;
    /**
     * A second person must approve off-boardings and campaigns of this customer’s clusters, and switching this off.
     */
    requiresApproval?: boolean;
    /**
     * Such as whom to call. Only the MSP sees them.
     */
    notes?: string | null;
};

export type Me = {
    /**
     * Appears as `tokenId` in the audit log.
     */
    id: string;
    /**
     * The name of the token, its holder, or the subject at the identity provider.
     */
    name: string;
    /**
     * A readable name for a user of an identity provider, if it gives one.
     */
    userName: string | null;
    /**
     * Only for users of an identity provider.
     */
    issuer: string | null;
    scopes: Array<'read' | 'operate' | 'admin' | 'report'>;
    /**
     * The scopes, together with those that they include.
     */
    can: Array<'read' | 'operate' | 'admin' | 'report'>;
    /**
     * null if the token covers all customers.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    expiresAt: string | null;
    /**
     * Whether somebody at the provider could approve your requests. Always true with single sign-on.
     */
    hasApprover: boolean;
    /**
     * The address at which people reach the dashboard, if it is set.
     */
    publicUrl: string | null;
    /**
     * Why no node can be invited; null if they can.
     */
    tunnelsOff: Finding | null;
    /**
     * The page of a customer in each other system, with `{id}` for its reference. Empty for a customer’s token.
     */
    referenceLinks: {
        [key: string]: string;
    };
};

export type SignIn = {
    /**
     * null if there is none.
     */
    provider: {
        issuer: string;
        clientId: string;
        /**
         * Google wants one even from a client that cannot keep it secret.
         */
        clientSecret?: string;
        /**
         * What to ask for at least.
         */
        scopes: Array<string>;
    } | null;
};

export type SignInLink = {
    /**
     * Append `#link=` and this code to the address of any page.
     */
    code: string;
    expiresAt: string;
};

export type SignInCode = {
    code: string;
};

export type NewToken = {
    name: string;
    /**
     * What the token can do. admin: everything; operate: operate and read; read: only read; report: only reports.
     */
    scopes: Array<'read' | 'operate' | 'admin' | 'report'>;
    /**
     * Restricts the token to one customer. Without it, the token covers all customers.
     */
    customerId?: string;
    /**
     * When the token expires. Without it, the token never expires.
     */
    expiresAt?: string;
    /**
     * The token is for a person. No other token can then have its name.
     */
    colleague?: boolean;
};

export type IssuedToken = {
    id: string;
    name: string;
    scopes: Array<'read' | 'operate' | 'admin' | 'report'>;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * colleague: for a person. boot: the first admin token, from the environment or created at the first start.
     */
    origin: 'issued' | 'colleague' | 'boot';
    expiresAt: string | null;
    /**
     * After a rotation, the previous secret stays valid until then.
     */
    oldSecretUntil: string | null;
    /**
     * To the minute.
     */
    lastUsedAt: string | null;
    /**
     * It is refused since a restore, until `restore.keep` keeps it.
     */
    suspended: boolean;
    /**
     * Only in the list.
     */
    expired?: boolean;
    /**
     * The code with which revoking it would be refused. Only in the list.
     */
    keptBy?: 'token_of_environment' | 'last_admin';
    version: number;
    createdAt: string;
    /**
     * Send it as `Authorization: Bearer …`. It is shown only this once.
     */
    token: string;
};

export type TokenPage = {
    items: Array<Token>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Token = {
    id: string;
    name: string;
    scopes: Array<'read' | 'operate' | 'admin' | 'report'>;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * colleague: for a person. boot: the first admin token, from the environment or created at the first start.
     */
    origin: 'issued' | 'colleague' | 'boot';
    expiresAt: string | null;
    /**
     * After a rotation, the previous secret stays valid until then.
     */
    oldSecretUntil: string | null;
    /**
     * To the minute.
     */
    lastUsedAt: string | null;
    /**
     * It is refused since a restore, until `restore.keep` keeps it.
     */
    suspended: boolean;
    /**
     * Only in the list.
     */
    expired?: boolean;
    /**
     * The code with which revoking it would be refused. Only in the list.
     */
    keptBy?: 'token_of_environment' | 'last_admin';
    version: number;
    createdAt: string;
};

export type TokenRotation = {
    /**
     * How long the previous secret stays valid; 0 ends it at once.
     */
    overlapMinutes?: number;
};

export type NewRefusedSubject = {
    /**
     * The `sub` claim of their tokens, exactly as written. The audit log shows it for everything they did.
     */
    subject: string;
    /**
     * Why, for other administrators.
     */
    reason: string;
};

export type RefusedSubject = {
    id: string;
    /**
     * The id of all their tokens in the audit log and in approvals.
     */
    tokenId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    tokenName: string | null;
    issuer: string;
    subject: string;
    reason: string;
    version: number;
    createdAt: string;
};

export type RefusedSubjectPage = {
    items: Array<RefusedSubject>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Sealing = {
    /**
     * The key that seals new secrets: the first one in the key file.
     */
    keyId: string;
    keys: Array<{
        id: string;
        /**
         * seals: the first key in the key file. opens: another key in it. forgotten: no longer in the key file, but this process has it until it ends. missing: not available.
         */
        role: 'seals' | 'opens' | 'forgotten' | 'missing';
        /**
         * How many stored secrets need it. At 0 you can remove it.
         */
        sealed: number;
    }>;
    findings: Array<Finding>;
};

export type Rekeyed = {
    /**
     * The key that seals new secrets: the first one in the key file.
     */
    keyId: string;
    keys: Array<{
        id: string;
        /**
         * seals: the first key in the key file. opens: another key in it. forgotten: no longer in the key file, but this process has it until it ends. missing: not available.
         */
        role: 'seals' | 'opens' | 'forgotten' | 'missing';
        /**
         * How many stored secrets need it. At 0 you can remove it.
         */
        sealed: number;
    }>;
    findings: Array<Finding>;
    /**
     * How many secrets were sealed again, by table and column.
     */
    resealed: {
        [key: string]: number;
    };
    /**
     * How many secrets no available key can open. They were left unchanged.
     */
    unreadable: number;
};

export type NewCredential = {
    name: string;
    customerId?: string;
    /**
     * Customers without a credential of their own get this one, so that one key opens the hosts of all.
     */
    isShared?: boolean;
    /**
     * The login name on the hosts: root, or a user with NOPASSWD sudo.
     */
    user: string;
    /**
     * OpenSSH or PEM, without a passphrase. The API never returns it.
     */
    privateKey?: string;
    /**
     * Generate a new Ed25519 key instead of sending one.
     */
    generate?: true;
};

export type Credential = {
    id: string;
    name: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * Customers without a credential of their own get this one, so that one key opens the hosts of all.
     */
    isShared: boolean;
    user: string;
    /**
     * For the authorized_keys file of that user.
     */
    publicKey: string;
    fingerprint: string;
    /**
     * null unless its key is being rotated.
     */
    rotation: KeyRotation | null;
    /**
     * False while it is in use. The list always has it.
     */
    canDelete?: boolean;
    version: number;
    createdAt: string;
};

export type KeyRotation = {
    /**
     * Installing the new key, removing the old one, or withdrawing the new one after a cancellation.
     */
    phase: 'installing' | 'removing' | 'withdrawing';
    /**
     * The key that is being installed or removed.
     */
    publicKey: string;
    fingerprint: string;
    /**
     * The hosts that it waits for, and why; at most 100.
     */
    findings: Array<Finding>;
    nextAttemptAt: string;
};

export type DefaultCredential = {
    customerId: string;
    /**
     * The login name on the nodes. Without it, any user, but root first.
     */
    user?: string;
};

export type CredentialPage = {
    items: Array<Credential>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type CredentialChange = {
    name?: string;
    /**
     * Customers without a credential of their own get this one, so that one key opens the hosts of all.
     */
    isShared?: boolean;
    /**
     * The login name on the hosts: root, or a user with NOPASSWD sudo.
     */
    user?: string;
    /**
     * OpenSSH or PEM, without a passphrase. The API never returns it.
     */
    privateKey?: string;
};

export type HostKeyPage = {
    items: Array<HostKey>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type HostKey = {
    id: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    address: string;
    port: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via: string | null;
    status: 'unconfirmed' | 'confirmed';
    /**
     * null until the host was first reached.
     */
    fingerprint: string | null;
    /**
     * The key that the host presents instead of the confirmed one. Umpire does not log in meanwhile.
     */
    changedTo: string | null;
    seenAt: string | null;
    confirmedAt: string | null;
    version: number;
    createdAt: string;
};

export type NewScan = {
    /**
     * Where Umpire reaches the host.
     */
    address: string;
    sshPort?: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via?: string | null;
};

export type Scan = {
    /**
     * null if no SSH server answers.
     */
    fingerprint: string | null;
    /**
     * The type and the key, as in `known_hosts`.
     */
    publicKey: string | null;
    /**
     * Why no key could be read.
     */
    finding: Finding | null;
};

export type HostKeyConfirmation = {
    /**
     * The fingerprint that you compared on the host. The request is refused if it differs.
     */
    fingerprint?: string;
};

export type NewArbiter = {
    name: string;
    /**
     * Where Umpire reaches the host by SSH.
     */
    address: string;
    /**
     * The address that nodes dial for their vote; null if that is `address`.
     */
    voteAddress?: string | null;
    sshPort?: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via?: string | null;
    credentialId: string;
    /**
     * Without it, no command runs on the host until somebody confirms its key.
     */
    hostKeyFingerprint?: string;
    /**
     * per-customer: each customer gets a qnetd process with its own port, CA and database.
     */
    isolation?: 'shared' | 'per-customer';
    /**
     * Makes this host the standby of that arbiter. Its copies of the qnetds are then set up automatically.
     */
    standbyFor?: string;
};

export type Arbiter = {
    id: string;
    name: string;
    address: string;
    /**
     * The address that nodes dial for their vote; null if that is `address`.
     */
    voteAddress: string | null;
    sshPort: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via: string | null;
    credentialId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    credentialName: string | null;
    hostKeyId: string;
    isolation: 'shared' | 'per-customer';
    /**
     * The arbiter that this host is kept ready to replace.
     */
    standbyFor: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    standbyForName: string | null;
    instances: Array<Instance>;
    /**
     * False while it has clusters, a running qnetd or a standby.
     */
    canDelete?: boolean;
    version: number;
    createdAt: string;
};

export type Instance = {
    id: string;
    /**
     * The customer whose clusters it serves; null for the shared qnetd.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    name: string;
    port: number;
    /**
     * The port that nodes are to dial: `port`, or that of its redirect.
     */
    votePort: number;
    /**
     * Another port that leads to this qnetd, as configured by the last `redirect` job.
     */
    redirect: {
        port: number;
        /**
         * The fixed addresses and CIDR ranges whose connections are redirected.
         */
        sources: Array<string>;
        /**
         * Whether it stays only for clusters that have not gone back to `port` yet.
         */
        isEnding: boolean;
    } | null;
    /**
     * Its systemd unit on the arbiter.
     */
    unit: string;
    state: 'unprepared' | 'prepared';
    /**
     * Whether a firewall restricts its port to the nodes of its clusters.
     */
    firewalled: boolean;
    /**
     * Other addresses and CIDR ranges that its firewall admits, as configured by the last `firewall` job.
     */
    admit: Array<string>;
};

export type ArbiterPage = {
    items: Array<Arbiter>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type ArbiterChange = {
    /**
     * Where Umpire reaches the host.
     */
    address?: string;
    sshPort?: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via?: string | null;
    credentialId?: string;
    /**
     * Confirms this key. Without it, the host must present the same key as before.
     */
    hostKeyFingerprint?: string;
    /**
     * The address that nodes dial for their vote; null if that is `address`.
     */
    voteAddress?: string | null;
    name?: string;
};

export type ChangedArbiter = {
    id: string;
    name: string;
    address: string;
    /**
     * The address that nodes dial for their vote; null if that is `address`.
     */
    voteAddress: string | null;
    sshPort: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via: string | null;
    credentialId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    credentialName: string | null;
    hostKeyId: string;
    isolation: 'shared' | 'per-customer';
    /**
     * The arbiter that this host is kept ready to replace.
     */
    standbyFor: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    standbyForName: string | null;
    instances: Array<Instance>;
    /**
     * False while it has clusters, a running qnetd or a standby.
     */
    canDelete?: boolean;
    version: number;
    createdAt: string;
    findings: Array<Finding>;
};

export type NewJumpHost = {
    name: string;
    /**
     * The customer whose nodes it leads to; null if it leads to arbiters.
     */
    customerId?: string | null;
    /**
     * Where Umpire reaches it directly.
     */
    address: string;
    sshPort?: number;
    credentialId: string;
    /**
     * Without it, no command runs on the host until somebody confirms its key.
     */
    hostKeyFingerprint?: string;
};

export type JumpHost = {
    /**
     * The `via` of the hosts behind it.
     */
    id: string;
    name: string;
    /**
     * The customer whose nodes it leads to; null if it leads to arbiters.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    address: string;
    sshPort: number;
    credentialId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    credentialName: string | null;
    hostKeyId: string;
    /**
     * False while it is in use. The list always has it.
     */
    canDelete?: boolean;
    version: number;
    createdAt: string;
};

export type JumpHostPage = {
    items: Array<JumpHost>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type JumpHostChange = {
    /**
     * Where Umpire reaches the host.
     */
    address?: string;
    sshPort?: number;
    credentialId?: string;
    /**
     * Confirms this key. Without it, the host must present the same key as before.
     */
    hostKeyFingerprint?: string;
    name?: string;
};

export type NewInvitation = {
    /**
     * How many commands to make: one for each node.
     */
    nodes?: number;
    /**
     * The HTTP proxy through which the nodes connect, as `http://[USER:PASSWORD@]HOST:PORT`.
     */
    proxy?: string;
    customerId?: string;
    /**
     * Instead of `customerId`: a name. A new one is added, with the scope `admin`.
     */
    customer?: string;
    /**
     * Instead of `nodes`: one command for all nodes of the customer. See `waitingClusters.list` for them.
     */
    reusable?: {
        /**
         * How many hosts may use it.
         */
        hosts?: number;
        /**
         * How long it works. Hosts that nobody has approved by then are dropped.
         */
        validSeconds?: number;
        /**
         * For their clusters. By default as in `onboardings.create`.
         */
        arbiterId?: string;
    };
    /**
     * The registered cluster that the nodes have joined; only for `revokeEarlier`.
     */
    clusterId?: string;
    /**
     * Revokes the customer’s earlier reusable invitations, or those with the same `clusterId`.
     */
    revokeEarlier?: boolean;
};

export type IssuedInvitation = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * The token, or the user of the identity provider, that has made it.
     */
    tokenId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    tokenName: string | null;
    /**
     * Only with an `open` one can a further host enrol.
     */
    state: 'open' | 'used' | 'expired' | 'revoked';
    /**
     * Whether it is refused since a restore, until `restore.keep` names it.
     */
    suspended: boolean;
    /**
     * Whether all nodes run the same command.
     */
    reusable: boolean;
    /**
     * For how many hosts it was made.
     */
    nodes: number;
    /**
     * How many further hosts could enrol.
     */
    unusedLines: number;
    expiresAt: string;
    version: number;
    /**
     * Of the nodes that have enrolled, oldest first.
     */
    tunnels: Array<Tunnel>;
    /**
     * To be run as root: one for each node, or a reusable one for all.
     */
    lines: Array<string>;
    /**
     * The same with only letters, digits, `-` and `_`; see /manual/how-to/many-sites#run-them-on-the-nodes.
     */
    oneWordLines: Array<string>;
};

export type Tunnel = {
    /**
     * Give it as `via` to reach the node.
     */
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    invitationId: string;
    hostname: string;
    /**
     * The node’s own main address, as it has reported it.
     */
    address: string;
    sshPort: number;
    /**
     * Where it connected from when it enrolled, if that is known.
     */
    outsideAddress: string | null;
    /**
     * Of the node’s SSH host key. The node has proven that it holds this key.
     */
    fingerprint: string;
    /**
     * The credential whose key the node has authorised.
     */
    credentialId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    credentialName: string | null;
    /**
     * `contested`: two hosts with the same key keep replacing each other, so neither is used.
     */
    state: 'connected' | 'absent' | 'contested';
    /**
     * Whether a registered node has had it as its route. This is set with a short delay.
     */
    wasUsed: boolean;
    /**
     * Whether it has used a reusable invitation, and its cluster has not been approved yet.
     */
    waits: boolean;
    /**
     * Whether it is refused since a restore, until `restore.keep` names it.
     */
    suspended: boolean;
    /**
     * False while it is in use. The list always has it.
     */
    canDelete?: boolean;
    version: number;
    enrolledAt: string;
};

export type InvitationPage = {
    items: Array<Invitation>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Invitation = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * The token, or the user of the identity provider, that has made it.
     */
    tokenId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    tokenName: string | null;
    /**
     * Only with an `open` one can a further host enrol.
     */
    state: 'open' | 'used' | 'expired' | 'revoked';
    /**
     * Whether it is refused since a restore, until `restore.keep` names it.
     */
    suspended: boolean;
    /**
     * Whether all nodes run the same command.
     */
    reusable: boolean;
    /**
     * For how many hosts it was made.
     */
    nodes: number;
    /**
     * How many further hosts could enrol.
     */
    unusedLines: number;
    expiresAt: string;
    version: number;
    /**
     * Of the nodes that have enrolled, oldest first.
     */
    tunnels: Array<Tunnel>;
};

export type TunnelPage = {
    items: Array<Tunnel>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type NewCluster = {
    customerId: string;
    /**
     * The SSH address of any one node. The rest is read from that node.
     */
    address?: string;
    /**
     * For all nodes but those in `otherNodes`; 22 by default.
     */
    sshPort?: number;
    /**
     * The jump host or tunnel that leads to that node. A jump host also serves the other nodes, unless they have a `via` of their own.
     */
    via?: string | null;
    /**
     * Nodes that the first one cannot vouch for, or that have addresses, ports or tunnels which it does not know. Their keys must be confirmed, and they must prove to be in its cluster.
     */
    otherNodes?: Array<{
        /**
         * Where Umpire reaches the node by SSH.
         */
        address: string;
        sshPort?: number;
        /**
         * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
         */
        via?: string | null;
    }>;
    /**
     * Can be left out if the customer has only one credential, or has none and one is shared.
     */
    credentialId?: string;
    /**
     * The fingerprints that you compared on the nodes, in any order.
     */
    hostKeys?: Array<string>;
    arbiterId: string;
    /**
     * totem.cluster_name from its corosync.conf, exactly as written there.
     */
    name?: string;
    kind?: 'pve' | 'corosync';
    /**
     * Words by which lists and campaigns select it. They are stored in lower case. Only the provider can use them.
     */
    tags?: Array<string>;
    nodes?: Array<NewNode>;
};

export type NewNode = {
    /**
     * Where Umpire reaches the node by SSH.
     */
    address: string;
    sshPort?: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via?: string | null;
    /**
     * Can be left out if the customer has only one credential, or has none and one is shared.
     */
    credentialId?: string;
    /**
     * Without it, no command runs on the host until somebody confirms its key.
     */
    hostKeyFingerprint?: string;
};

export type Cluster = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * The qnetd of that arbiter which serves it.
     */
    instanceId: string;
    name: string;
    kind: 'pve' | 'corosync';
    /**
     * Always empty for a customer’s token.
     */
    tags: Array<string>;
    state: 'registered' | 'onboarded';
    device: {
        algorithm: 'ffsplit' | 'lms';
        votes: number;
    } | null;
    /**
     * Whether its nodes run only what a person has signed.
     */
    restricted: boolean;
    nodes: Array<Node>;
    /**
     * Warnings about this entry, such as a node that is also in another cluster.
     */
    findings: Array<Finding>;
    version: number;
    createdAt: string;
    updatedAt: string;
};

export type Node = {
    id: string;
    address: string;
    sshPort: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via: string | null;
    credentialId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    credentialName: string | null;
    hostKeyId: string;
    /**
     * Corosync’s node id; null before the first contact.
     */
    nodeId: number | null;
    name: string | null;
    /**
     * What offboarding could not remove from an unreachable node. Another `offboard` job removes it when the node is back.
     */
    leftovers: {
        /**
         * Its corosync.conf still contains the quorum device.
         */
        config: boolean;
        /**
         * corosync-qdevice still has to be stopped.
         */
        device: boolean;
        /**
         * The NSS database with the node’s key still has to be deleted.
         */
        database: boolean;
        /**
         * Packages that still have to be removed.
         */
        packages: Array<string>;
        /**
         * The agent still has to be removed. Its token is already revoked.
         */
        agent: boolean;
    } | null;
};

export type ClusterChange = {
    /**
     * totem.cluster_name from its corosync.conf, exactly as written there.
     */
    name?: string;
    /**
     * Replaces all of its tags.
     */
    tags?: Array<string>;
};

export type NewDiscovery = {
    customerId: string;
    /**
     * The SSH address of any one node. The rest is read from that node.
     */
    address: string;
    /**
     * For all nodes but those in `otherNodes`; 22 by default.
     */
    sshPort?: number;
    /**
     * The jump host or tunnel that leads to that node. A jump host also serves the other nodes, unless they have a `via` of their own.
     */
    via?: string | null;
    /**
     * Nodes that the first one cannot vouch for, or that have addresses, ports or tunnels which it does not know. Their keys must be confirmed, and they must prove to be in its cluster.
     */
    otherNodes?: Array<{
        /**
         * Where Umpire reaches the node by SSH.
         */
        address: string;
        sshPort?: number;
        /**
         * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
         */
        via?: string | null;
    }>;
    /**
     * Can be left out if the customer has only one credential, or has none and one is shared.
     */
    credentialId?: string;
    /**
     * The fingerprints that you compared on the nodes, in any order.
     */
    hostKeys?: Array<string>;
};

export type Discovery = {
    name: string;
    kind: 'pve' | 'corosync';
    nodes: Array<{
        /**
         * Corosync’s node id; null before the first contact.
         */
        nodeId: number | null;
        name: string | null;
        address: string;
        sshPort: number;
        /**
         * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
         */
        via: string | null;
        credentialId: string;
        hostKey: {
            /**
             * null until the host was first reached.
             */
            fingerprint: string | null;
            status: 'unconfirmed' | 'confirmed';
        };
    }>;
    findings: Array<Finding>;
};

export type HostChange = {
    /**
     * Where Umpire reaches the host.
     */
    address?: string;
    sshPort?: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via?: string | null;
    credentialId?: string;
    /**
     * Confirms this key. Without it, the host must present the same key as before.
     */
    hostKeyFingerprint?: string;
};

export type Restrictions = {
    /**
     * The restricted clusters. The job `restrict` replaces what is outdated.
     */
    clusters: Array<{
        clusterId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        clusterName: string | null;
        customerId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        customerName: string | null;
        /**
         * null for a customer’s token.
         */
        signers: Array<string> | null;
        /**
         * null for a customer’s token.
         */
        outdated: Array<'gate' | 'signers'> | null;
    }>;
    /**
     * The open access windows, the one that ends last first.
     */
    windows: Array<AccessWindow>;
    /**
     * Empty for a customer’s token.
     */
    signers: Array<Signer>;
    /**
     * The permit of the allow-list. null if there is none, and for a customer’s token.
     */
    routine: {
        signerName: string;
        signerFingerprint: string;
        issuedAt: string;
        /**
         * The scripts on this version’s allow-list that it lacks.
         */
        unsigned: Array<string>;
    } | null;
    /**
     * Whether clusters are restricted while the allow-list is not signed. null for a customer’s token.
     */
    signatureNeeded: boolean | null;
};

export type AccessWindow = {
    id: string;
    /**
     * null if it is for all customers.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * The customers for which it is no longer open.
     */
    closedFor: Array<{
        customerId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        customerName: string | null;
    }>;
    /**
     * null for a customer’s token.
     */
    signerName: string | null;
    /**
     * null for a customer’s token.
     */
    signerFingerprint: string | null;
    issuedAt: string;
    until: string;
};

export type Signer = {
    id: string;
    name: string;
    fingerprint: string;
    publicKey: string;
    version: number;
    createdAt: string;
};

export type NewSigner = {
    name: string;
    /**
     * The line in the `.pub` file of a person’s own SSH key.
     */
    publicKey: string;
};

export type PermitDraft = {
    installation: string;
    /**
     * The nodes would ignore a permit that was not issued later than this.
     */
    issuedAfter: string | null;
    /**
     * For the access window of one customer: each label by which its nodes know it. Otherwise empty.
     */
    customers: Array<string>;
    /**
     * The scripts on Umpire’s allow-list. Compare them with your own copy, and sign only that.
     */
    scripts: Array<{
        name: string;
        sha256: string;
    }>;
};

export type NewPermit = {
    text: string;
    /**
     * What `ssh-keygen -Y sign -n umpire-permit` prints between its first and its last line, as one line.
     */
    signature: string;
};

export type Permit = {
    id: string;
    kind: 'routine' | 'window';
    /**
     * null unless it is an access window for one customer.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    signerName: string;
    signerFingerprint: string;
    issuedAt: string;
    /**
     * null for the permit of the allow-list.
     */
    until: string | null;
};

export type WindowsToClose = {
    /**
     * Without it, all access windows are closed.
     */
    customerId?: string;
};

export type ClosedWindows = {
    /**
     * How many access windows were open.
     */
    closed: number;
    /**
     * A warning for each job that was running in them.
     */
    findings: Array<Finding>;
    /**
     * How many nodes have shown that they now refuse them.
     */
    confirmed: number;
    /**
     * The other nodes. They learn of it with their next reading.
     */
    unconfirmed: Array<{
        customerId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        customerName: string | null;
        clusterId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        clusterName: string | null;
        address: string;
        finding: Finding;
    }>;
};

export type CertificatePage = {
    items: Array<Certificate>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Certificate = {
    id: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    /**
     * The node that it belongs to; for a server certificate, the arbiter.
     */
    nodeId: string | null;
    /**
     * null if Umpire did not issue it.
     */
    caId: string | null;
    origin: 'ours' | 'stock' | 'foreign';
    purpose: 'server' | 'client' | 'ca' | 'unknown';
    subject: string;
    /**
     * null until it is signed.
     */
    issuer: string | null;
    /**
     * Hexadecimal.
     */
    serial: string;
    /**
     * found: issued by somebody else, and seen in the places in `sightings`.
     */
    state: 'reserved' | 'issued' | 'installed' | 'superseded' | 'discarded' | 'revoked' | 'found';
    /**
     * Kind and size: `EC prime256v1`.
     */
    key: string | null;
    sha256: string | null;
    keySha256: string | null;
    notBefore: string | null;
    notAfter: string | null;
    /**
     * Since when it is on the revocation list of its CA.
     */
    revokedAt: string | null;
    /**
     * In the terms of RFC 5280, 5.3.1.
     */
    revocationReason: string | null;
    /**
     * When Umpire recorded its expiry.
     */
    expiredAt: string | null;
    pem: string | null;
    jobId: string | null;
    /**
     * For a certificate from somebody else: when it was first seen.
     */
    createdAt: string;
    /**
     * Where it was seen. Hosts are scanned daily and after each job.
     */
    sightings: Array<Sighting>;
};

export type Sighting = {
    /**
     * The id of a node or an arbiter.
     */
    hostId: string;
    /**
     * Its address.
     */
    host: string;
    nickname: string;
    /**
     * As certutil -L shows it.
     */
    trust: string;
    firstSeenAt: string;
    lastSeenAt: string;
    /**
     * When a scan first found it missing; null while it is there.
     */
    goneAt: string | null;
};

export type AuthorityPage = {
    items: Array<Authority>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Authority = {
    id: string;
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    instanceId: string;
    generation: number;
    /**
     * Also the issuer, because the CA is self-signed.
     */
    subject: string;
    /**
     * Hexadecimal.
     */
    serial: string;
    /**
     * Kind and size: `EC prime256v1`.
     */
    key: string;
    /**
     * The place of the private key in a token; null if Umpire stores the key.
     */
    keyUri: string | null;
    /**
     * Whether hosts trust it although its private key is gone. It can issue nothing.
     */
    keyLost: boolean;
    sha256: string;
    keySha256: string | null;
    notBefore: string;
    notAfter: string;
    pem: string;
    createdAt: string;
    /**
     * The newest generation with this set issues certificates; null while its hosts are still learning to trust it.
     */
    issuingSince: string | null;
    /**
     * Since when another generation issues, and certificates from this one are being replaced.
     */
    retiringAt: string | null;
    /**
     * Since when its hosts no longer trust it.
     */
    distrustedAt: string | null;
    /**
     * The newest revocation list; null if there is none.
     */
    revocationList: {
        number: number;
        thisUpdate: string;
        nextUpdate: string;
        entries: number;
        sha256: string | null;
        /**
         * When it was installed in the arbiter’s NSS database; null before that.
         */
        publishedAt: string | null;
        pem: string | null;
    } | null;
    sightings: Array<Sighting>;
};

export type VoteChangePage = {
    items: Array<VoteChange>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type VoteChange = {
    id: string;
    at: string;
    from: VoteState | null;
    to: VoteState;
    /**
     * Whether the external vote was present from then on. It can change while the state stays the same.
     */
    presence: 'present' | 'degraded' | 'absent' | 'unknown';
    /**
     * The reasons for the new state.
     */
    findings: Array<Finding>;
    /**
     * check: Umpire saw it. journal: the nodes logged it.
     */
    source: 'check' | 'journal';
    learnedAt: string;
};

export type VoteState = 'ok' | 'at-risk' | 'lost' | 'unknown';

export type NodeOutagePage = {
    items: Array<NodeOutage>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type NodeOutage = {
    id: string;
    address: string;
    from: string;
    /**
     * null while it lasts.
     */
    to: string | null;
};

export type ClusterEventPage = {
    items: Array<ClusterEvent>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type ClusterEvent = {
    id: string;
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * no_quorum: no node had quorum. node_down: the corosync of a node did not run, or was outside the quorate partition. no_vote: a running node lacked the arbiter’s vote. unchecked: nothing is known about the quorum. split_brain: two partitions had quorum.
     */
    kind: 'no_quorum' | 'node_down' | 'no_vote' | 'unchecked' | 'split_brain';
    /**
     * Of the node that was down; null for the other kinds.
     */
    address: string | null;
    nodeName: string | null;
    /**
     * Why the node was down; null if unknown. crashed also stands for a power cut and a reset.
     */
    cause: 'crashed' | 'shut_down' | 'corosync_stopped' | 'cut_off' | null;
    /**
     * Why the vote was missing, as far as Umpire knows. Only for no_vote, and for no_quorum while the vote was missing.
     */
    reasons: Array<'arbiter_failed' | 'site_offline' | 'device_stopped'>;
    from: string;
    /**
     * null if the start is known. Otherwise it lies between `from` and this.
     */
    fromLatest: string | null;
    /**
     * null while it lasts.
     */
    to: string | null;
    /**
     * The other nodes had quorum all the time, and would have had none without the arbiter’s vote.
     */
    savedByVote: boolean;
    /**
     * check: Umpire saw it, up to a minute late. journal: the nodes logged it.
     */
    source: 'check' | 'journal';
    /**
     * When it last changed. The nodes’ journals can correct or remove an event.
     */
    learnedAt: string;
    /**
     * What has become of the guests of the node that was down; null if they are not known.
     */
    guests: Array<GuestRecovery> | null;
    /**
     * The incidents that are about it, oldest first. They may have been deleted since.
     */
    incidentIds: Array<string>;
};

export type GuestRecovery = {
    id: number;
    type: 'vm' | 'ct';
    name: string | null;
    isUnderHa: boolean;
    /**
     * kept_running: it had left the node in time, or the node was only out of the cluster. down: it has not been seen running since.
     */
    state: 'kept_running' | 'restarted' | 'down';
    /**
     * Where it was seen running.
     */
    node: string | null;
    restartedAt: string | null;
    /**
     * On another node, it starts with data from this time, or a little later.
     */
    copyAt: string | null;
    /**
     * Its HA state is `error`. HA tries again only after it has been disabled.
     */
    hasHaGivenUp: boolean;
    /**
     * It waits for its own node: its HA state is `freeze`, or it is outside HA and has `onboot`.
     */
    waitsForNode: boolean;
    /**
     * Why it was not expected to restart by itself.
     */
    reason: {
        code: string;
        why: string;
    } | null;
    /**
     * Starts it by hand. Its own node must be off, or it would run twice.
     */
    action: {
        host: string;
        command: string;
    } | null;
};

export type AgentReport = {
    /**
     * Must increase with each report of this node. A report whose number does not is ignored as a repetition.
     */
    sequence: number;
    /**
     * By the clock of the node. For information only: the time of receipt is what counts.
     */
    sentAt: string;
    tools: {
        /**
         * corosync-quorumtool -s
         */
        quorum: {
            exitCode: number;
            stdout: string;
            stderr?: string;
        };
        /**
         * corosync-qdevice-tool -sv
         */
        device: {
            exitCode: number;
            stdout: string;
            stderr?: string;
        };
        /**
         * Prints `brief` or `lasting` while a hand-over holds the device. Older agents leave it out.
         */
        hold?: {
            exitCode: number;
            stdout: string;
            stderr?: string;
        };
    };
};

export type NewMaintenanceWindow = {
    customerId?: string;
    clusterId?: string;
    arbiterId?: string;
    from: string;
    /**
     * Exclusive; at most 30 days after `from`, and in the future.
     */
    to: string;
    /**
     * What work is planned, for readers of the history. No customer reads the provider’s.
     */
    reason: string;
    /**
     * The whole cluster stops. Only then is a lost quorum excused, or a guest that stays down. It has no effect for an arbiter. False by default.
     */
    stopsCluster?: boolean;
    /**
     * Renewals may begin in it, whatever the schedules say. Otherwise routine ones wait for its end. False by default.
     */
    allowsRenewals?: boolean;
};

export type MaintenanceWindow = {
    id: string;
    /**
     * The customer that it belongs to; null for the maintenance window of an arbiter.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    from: string;
    to: string;
    /**
     * For a customer’s token, "Set by the provider" in place of the provider’s words.
     */
    reason: string;
    /**
     * The whole cluster stops. Only then is a lost quorum excused, or a guest that stays down. It has no effect for an arbiter.
     */
    stopsCluster: boolean;
    /**
     * Renewals may begin in it, whatever the schedules say. Otherwise routine ones wait for its end.
     */
    allowsRenewals: boolean;
    /**
     * For people: what raises no alert in it, and what still does.
     */
    effect: string;
    /**
     * Set if Umpire has opened it, because this node has the reboot lock, or is in HA’s maintenance mode.
     */
    haNode: string | null;
    /**
     * That reboot lock.
     */
    lockId: string | null;
    version: number;
    /**
     * The maintenance window excuses only outages that began after this.
     */
    createdAt: string;
};

export type MaintenanceWindowPage = {
    items: Array<MaintenanceWindow>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type ArbiterClientPage = {
    items: Array<ArbiterClient>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
    instances: Array<{
        instanceId: string;
        name: string;
        port: number;
        /**
         * When qnetd was read; null before the first reading.
         */
        at: string | null;
        ageMs: number | null;
        fresh: boolean;
        /**
         * Why the clients are unknown.
         */
        finding: Finding | null;
        /**
         * All connections, including clients that never named a cluster; null for a customer’s token.
         */
        connected: number | null;
    }>;
};

export type ArbiterClient = {
    instanceId: string;
    /**
     * As given by the client.
     */
    clusterName: string;
    /**
     * The registered cluster of this name; null if there is none.
     */
    clusterId: string | null;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    nodeId: number;
    address: string;
    port: number;
    tls: {
        active: boolean;
        certificateVerified: boolean;
    };
    /**
     * null until qnetd has first answered the client.
     */
    vote: {
        sent: 'ack' | 'nack' | 'askLater' | 'waitForReply' | 'noChange';
        /**
         * The vote now in force; qnetd prints it in brackets.
         */
        stands: 'ack' | 'nack' | null;
    } | null;
    heartbeatMs: number;
};

export type Availability = {
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    from: string;
    to: string;
    /**
     * The end of the reported time: now, if the period has not ended.
     */
    until: string;
    /**
     * When the cluster was first checked, if that was after `from`. The time before is in `seconds.unknown`; leave it out of a percentage.
     */
    firstCheckAt: string | null;
    /**
     * The time from an off-boarding until the next onboarding. It is in `seconds.unknown` too, and no interruption; leave it out of a percentage.
     */
    withoutVoteSeconds: number;
    /**
     * True if the whole period is covered.
     */
    complete: boolean;
    /**
     * The time for each presence of the vote. They add up to the time from `from` to `until`.
     */
    seconds: {
        present: number;
        degraded: number;
        absent: number;
        unknown: number;
    };
    /**
     * How much of this time was covered by maintenance windows that were created before the interruption began. A lost quorum needs one with `stopsCluster`. Always 0 for `present`.
     */
    maintenanceSeconds: {
        present: number;
        degraded: number;
        absent: number;
        unknown: number;
    };
    /**
     * The time in which the cluster had quorum, had none, or may have had either, from its events. They add up like `seconds`, and `unknown` includes the time before `firstCheckAt`.
     */
    clusterSeconds: {
        ran: number;
        stopped: number;
        unknown: number;
    };
    /**
     * True if a node has not answered since something happened in the period, so the figures may still change.
     */
    provisional: boolean;
    /**
     * The number of interruptions. These are not the incidents of `/v1/incidents`.
     */
    incidentCount: number;
    /**
     * The interruptions: continuous times without full protection, oldest first. If there are more than 500, only the last ones.
     */
    incidents: Array<{
        /**
         * When it began, even if that was before the period.
         */
        from: string;
        /**
         * null if it did not end within the period.
         */
        to: string | null;
        /**
         * The worst presence that was seen during it; `unknown` if no fault was seen.
         */
        presence: 'degraded' | 'absent' | 'unknown';
        /**
         * The state at that time.
         */
        state: 'ok' | 'at-risk' | 'lost' | 'unknown';
        /**
         * The reasons at that time; empty if the views merely expired, or only its events show it.
         */
        findings: Array<Finding>;
        /**
         * True if maintenance that was planned before the interruption covers all of it.
         */
        inMaintenance: boolean;
        /**
         * Within the period.
         */
        seconds: number;
        maintenanceSeconds: number;
        /**
         * How much of this time the cluster had no quorum.
         */
        stoppedSeconds: number;
        eventCount: number;
        /**
         * What happened, oldest first. If there are more than 20 events, only the worst.
         */
        events: Array<ClusterEvent>;
    }>;
};

export type Guests = {
    /**
     * `protected`: every guest that is needed would restart by itself, with current data. `exposed`: one would not. `not_applicable`: the cluster is not Proxmox VE.
     */
    verdict: 'protected' | 'exposed' | 'unknown' | 'not_applicable';
    /**
     * Such as "3 of 5 guests would restart."
     */
    headline: string;
    /**
     * The same in each language, without naming the failure.
     */
    headlines: {
        en: string;
        de: string;
        fr: string;
    };
    counts: GuestCounts;
    /**
     * When all nodes last confirmed the evidence.
     */
    readAt: string | null;
    /**
     * Why the last reading gave no evidence.
     */
    problem: {
        code: 'not_onboarded' | 'not_read_yet' | 'node_absent' | 'refused' | 'unreadable' | 'too_large';
        message: string;
    } | null;
    /**
     * The predictions are then about one more failure, and `node` is where a guest ran before.
     */
    isNodeDown: boolean;
    /**
     * The guests of the nodes that are down, and those that HA has left down since.
     */
    recoveries: Array<GuestRecovery>;
    guests: Array<GuestPrediction>;
    warnings: Array<{
        code: 'memory_short' | 'usb_device_missing';
        subject: string;
        message: string;
    }>;
};

export type GuestCounts = {
    /**
     * The guests that run or should run, without those that are marked as not needed.
     */
    total: number;
    /**
     * Those that would restart by themselves, also with outdated data.
     */
    restarting: number;
    protected: number;
    unknown: number;
    /**
     * Those that are protected because a person has confirmed it.
     */
    confirmed: number;
};

export type GuestPrediction = {
    id: number;
    type: 'vm' | 'ct';
    name: string | null;
    /**
     * Where it runs.
     */
    node: string;
    outcome: 'restarts' | 'restarts_from_copy' | 'by_hand' | 'unknown' | 'stays_down';
    isProtected: boolean;
    isNeeded: boolean;
    /**
     * A person has confirmed what Umpire cannot tell.
     */
    isConfirmed: boolean;
    /**
     * Its outcome is unknown for a reason that a person can check.
     */
    isConfirmable: boolean;
    /**
     * At most five. Empty if it is protected.
     */
    reasons: Array<{
        code: 'no_quorum' | 'not_under_ha' | 'ha_error' | 'ha_disarmed' | 'ha_frozen' | 'ha_not_running' | 'node_in_maintenance' | 'restricted_to_node' | 'kept_apart' | 'local_disk' | 'no_replica_yet' | 'replica_outdated' | 'local_file' | 'local_path' | 'storage_unavailable' | 'only_marked_shared' | 'storage_needs_node' | 'ceph_without_majority' | 'bridge_missing' | 'mtu_too_small' | 'ids_not_allowed' | 'mapped_device_missing' | 'device_passed_through' | 'too_few_processors' | 'cpu_unsupported' | 'qemu_too_old' | 'setting_unknown' | 'storage_unknown' | 'path_not_shared' | 'path_may_differ' | 'qemu_server_older' | 'device_in_use' | 'ha_unknown' | 'target_decides' | 'node_unmeasured' | 'quorum_unknown' | 'evidence_outdated';
        /**
         * The setting, storage, rule or node that it is about.
         */
        subject: string | null;
        why: string;
        fix: string;
    }>;
    /**
     * The nodes on one of which it would start.
     */
    targets: Array<string>;
    /**
     * The time of the replica from which it would start.
     */
    copyAt: string | null;
    /**
     * Starts it by hand. Its own node must be off, or it would run twice.
     */
    action: {
        host: string;
        command: string;
    } | null;
};

export type NewFreeze = {
    /**
     * Why, for your colleagues. No customer reads it.
     */
    reason: string;
};

export type Freeze = {
    frozen: boolean;
    /**
     * null without a change freeze, and for customers’ tokens.
     */
    reason: string | null;
    since: string | null;
    /**
     * null without a change freeze, and for customers’ tokens.
     */
    by: {
        tokenId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        tokenName: string | null;
        requestId: string;
        remoteAddress: string;
        /**
         * As in the audit log.
         */
        subject?: string;
        /**
         * As in the audit log.
         */
        userName?: string;
    } | null;
    version: number;
};

export type ApprovalPage = {
    items: Array<Approval>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Approval = {
    /**
     * The job or campaign that it starts has the same id.
     */
    id: string;
    kind: 'offboard' | 'retire-instance' | 'trust-ca' | 'distrust-ca' | 'rotation' | 'ca-rollover' | 'move' | 'forget' | 'waive-approvals' | 'restriction';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    subject: string;
    /**
     * The original request.
     */
    request: {
        [key: string]: unknown;
    };
    /**
     * The result of the dry run.
     */
    plan: {
        [key: string]: unknown;
    };
    /**
     * SHA-256 of the plan. An approval is only valid for this plan.
     */
    digest: string;
    /**
     * `refused`: approved, but the job could not begin, for example because the plan has changed. `expired`: nobody decided in time.
     */
    state: 'awaiting' | 'approved' | 'rejected' | 'refused' | 'expired';
    askedBy: Party;
    askedAt: string;
    expiresAt: string;
    decidedBy: Party | null;
    decidedAt: string | null;
    reason: string | null;
    /**
     * The job or campaign that it started; the approval’s own id if it started neither.
     */
    resultId: string | null;
    finding: Finding | null;
    /**
     * Why the caller cannot approve it. Only from `approvals.get`, and only while it is awaiting.
     */
    obstacle?: Finding;
    version: number;
};

export type Party = {
    tokenId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    tokenName: string | null;
    /**
     * Only for tokens from an identity provider.
     */
    issuer: string | null;
    subject: string | null;
    /**
     * A readable name for a user of an identity provider. Only `subject` is unique and stable.
     */
    userName: string | null;
    requestId: string;
    remoteAddress: string;
};

export type Rejection = {
    /**
     * Why, for the person who requested the job. No customer reads the provider’s.
     */
    reason: string;
};

export type NewJob = PrepareArbiterJob | RetireInstanceJob | FirewallJob | RedirectJob | ProveArbiterJob | SyncStandbyJob | OnboardJob | ReconcileJob | OffboardJob | MoveJob | RotateJob | VerifyJob | StartDeviceJob | DrainNodeJob | ReturnNodeJob | InstallAgentJob | RemoveAgentJob | RestrictJob | RevokeJob | TrustCaJob | DistrustCaJob;

export type PrepareArbiterJob = {
    kind: 'prepare-arbiter';
    arbiterId: string;
    options?: {
        /**
         * For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.
         */
        customerId?: string;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type RetireInstanceJob = {
    kind: 'retire-instance';
    arbiterId: string;
    options?: {
        /**
         * The customer whose qnetd on this arbiter is retired.
         */
        customerId: string;
        /**
         * The arbiter is permanently dead, so nothing is done on it.
         */
        arbiterGone?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type FirewallJob = {
    kind: 'firewall';
    arbiterId: string;
    options?: {
        /**
         * For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.
         */
        customerId?: string;
        /**
         * Whether the port should have a firewall. false opens it to everyone.
         */
        on?: boolean;
        /**
         * Fixed addresses and CIDR ranges to admit in addition to the known addresses of the nodes, for example of a NAT gateway. They are kept for later jobs. A new list replaces the previous one, and [] clears it.
         */
        admit?: Array<string>;
        /**
         * Addresses and CIDR ranges to add to the list of `admit`, without removing any.
         */
        alsoAdmit?: Array<string>;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type RedirectJob = {
    kind: 'redirect';
    arbiterId: string;
    options?: {
        /**
         * The customer whose nodes are to dial another port.
         */
        customerId: string;
        /**
         * false goes back to the own port of the qnetd.
         */
        on?: boolean;
        /**
         * The port to dial: 443, or that of the present redirect.
         */
        port?: number;
        /**
         * The fixed addresses and CIDR ranges from which the customer's nodes reach the arbiter. They replace the previous ones. Required the first time.
         */
        sources?: Array<string>;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type ProveArbiterJob = {
    kind: 'prove-arbiter';
    arbiterId: string;
    options?: {
        /**
         * For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.
         */
        customerId?: string;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type SyncStandbyJob = {
    kind: 'sync-standby';
    arbiterId: string;
    options?: {
        /**
         * For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.
         */
        customerId?: string;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type OnboardJob = {
    kind: 'onboard';
    clusterId: string;
    options?: {
        /**
         * Confirms that you have read the warnings about odd numbers of nodes.
         */
        acceptOddNodeRisk?: boolean;
        /**
         * How long a change of corosync.conf may stay unconfirmed before the nodes revert it by themselves. Defaults to five minutes plus one for each node.
         */
        restoreAfterSeconds?: number;
        /**
         * Raise the timeouts of diskless sbd and Pacemaker if they are too short for a device. Both restart on one node at a time, and resources keep running.
         */
        adjustSbd?: boolean;
        /**
         * Disarm HA while corosync.conf changes, if Proxmox VE can. The guests of a node that fails meanwhile stay off. Defaults to false.
         */
        disarmHa?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type ReconcileJob = {
    kind: 'reconcile';
    clusterId: string;
    options?: {
        /**
         * Nodes that are switched off and will never come back, each by its name, address, node id or inventory id. Their certificates are revoked, and they are taken out of corosync.conf if at least two nodes remain.
         */
        deadNodes?: Array<string | number>;
        /**
         * SSH addresses of nodes, where these are not on record and the other nodes cannot vouch for them.
         */
        addresses?: Array<string>;
        /**
         * The same for nodes that have an SSH port or a route of their own.
         */
        otherNodes?: Array<{
            /**
             * Where Umpire reaches the node by SSH.
             */
            address: string;
            sshPort?: number;
            /**
             * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
             */
            via?: string | null;
        }>;
        /**
         * The SSH host keys of new or reinstalled nodes, which you have compared on these nodes.
         */
        hostKeys?: Array<string>;
        /**
         * Prepares the device for a node that is about to join, leave or change its address.
         */
        nodesWillChange?: boolean;
        /**
         * Also moves the cluster to the customer’s own qnetd, or to the shared one.
         */
        to?: 'own' | 'shared';
        /**
         * Also moves the cluster to this arbiter: to the customer’s own qnetd there, if it has one.
         */
        toArbiterId?: string;
        /**
         * Keeps the stock qnetd and its CA on the arbiter, even if this cluster was its last client.
         */
        keepStockQnetd?: boolean;
        /**
         * Confirms that the former host of the arbiter is off and stays off. Needed only if its certificate expires.
         */
        oldHostIsOff?: boolean;
        /**
         * Takes the cluster back if it uses the qnetd of another provider or tool.
         */
        takeBack?: boolean;
        /**
         * Confirms that you have read the warnings about odd numbers of nodes.
         */
        acceptOddNodeRisk?: boolean;
        /**
         * How long a change of corosync.conf may stay unconfirmed before the nodes revert it by themselves. Defaults to five minutes plus one for each node.
         */
        restoreAfterSeconds?: number;
        /**
         * Raise the timeouts of diskless sbd and Pacemaker if they are too short for a device. Both restart on one node at a time, and resources keep running.
         */
        adjustSbd?: boolean;
        /**
         * Disarm HA while corosync.conf changes, if Proxmox VE can. The guests of a node that fails meanwhile stay off. Defaults to false.
         */
        disarmHa?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type OffboardJob = {
    kind: 'offboard';
    clusterId: string;
    options?: {
        /**
         * Also purge the packages that the onboarding installed.
         */
        removePackages?: boolean;
        /**
         * At the end, remove Umpire’s SSH key and any tunnel from the nodes. It cannot log in to them afterwards.
         */
        removeKey?: boolean;
        /**
         * Nodes that are known to be dead, each by its name, address, node id or inventory id. They are not contacted. What remains on them is listed as their leftovers.
         */
        absentNodes?: Array<string>;
        /**
         * The arbiter is permanently dead, so nothing is done on it.
         */
        arbiterGone?: boolean;
        /**
         * How long a change of corosync.conf may stay unconfirmed before the nodes revert it by themselves. Defaults to five minutes plus one for each node.
         */
        restoreAfterSeconds?: number;
        /**
         * Disarm HA while corosync.conf changes, if Proxmox VE can. The guests of a node that fails meanwhile stay off. Defaults to false.
         */
        disarmHa?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type MoveJob = {
    kind: 'move';
    clusterId: string;
    options?: {
        /**
         * The customer’s own qnetd, or the shared one, on the same arbiter.
         */
        to?: 'own' | 'shared';
        /**
         * How long a change of corosync.conf may stay unconfirmed before the nodes revert it by themselves. Defaults to five minutes plus one for each node.
         */
        restoreAfterSeconds?: number;
        /**
         * Disarm HA while corosync.conf changes, if Proxmox VE can. The guests of a node that fails meanwhile stay off. Defaults to false.
         */
        disarmHa?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type RotateJob = {
    kind: 'rotate';
    clusterId?: string;
    arbiterId?: string;
    options?: {
        /**
         * For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.
         */
        customerId?: string;
        /**
         * How to prove that qnetd accepts each node’s new certificate: `handshake` tests it on a separate connection, which costs no vote; `restart` restarts the device; `auto` uses a handshake where the node has the tools for it.
         */
        proof?: 'auto' | 'handshake' | 'restart';
        /**
         * These nodes keep their certificates. An automatic renewal skips the nodes that you have revoked.
         */
        skipNodes?: Array<string>;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type VerifyJob = {
    kind: 'verify';
    clusterId: string;
    options?: {
        [key: string]: never;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type StartDeviceJob = {
    kind: 'start-device';
    clusterId: string;
    options?: {
        /**
         * A person has seen that the missing nodes are switched off. This ends the wait of a node that has booted without them, or has met one that ran alone.
         */
        otherNodesAreOff?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type DrainNodeJob = {
    kind: 'drain-node';
    clusterId: string;
    options?: {
        /**
         * A node’s name, address, node id or inventory id.
         */
        node: string;
        /**
         * The ids of guests that may be stopped if they cannot move.
         */
        mayStop?: Array<number>;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type ReturnNodeJob = {
    kind: 'return-node';
    clusterId: string;
    options?: {
        /**
         * A node’s name, address, node id or inventory id.
         */
        node: string;
        /**
         * Only end the maintenance mode, because another node has failed.
         */
        peerIsDown?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type InstallAgentJob = {
    kind: 'install-agent';
    clusterId: string;
    options?: {
        /**
         * The URL at which the nodes reach Umpire. It must use https; http is allowed only for private IP addresses.
         */
        reportTo: string;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type RemoveAgentJob = {
    kind: 'remove-agent';
    clusterId: string;
    options?: {
        [key: string]: never;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type RestrictJob = {
    kind: 'restrict';
    clusterId: string;
    options?: {
        /**
         * End the restriction, and remove the gate.
         */
        lift?: boolean;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type RevokeJob = {
    kind: 'revoke';
    clusterId: string;
    options?: {
        /**
         * A reason from RFC 5280, section 5.3.1.
         */
        reason?: 'unspecified' | 'keyCompromise' | 'affiliationChanged' | 'superseded' | 'cessationOfOperation' | 'privilegeWithdrawn';
        /**
         * Also end the open connection by restarting qdevice on that node. Refused if the cluster could need its vote for quorum.
         */
        now?: boolean;
        certificateId?: string;
        /**
         * Selects the certificate that this node uses: by its node id, name, address or inventory id.
         */
        nodeId?: number | string;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type TrustCaJob = {
    kind: 'trust-ca';
    clusterId?: string;
    arbiterId?: string;
    options?: {
        /**
         * The id of the CA generation, from GET /v1/authorities.
         */
        caId: string;
        /**
         * For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.
         */
        customerId?: string;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type DistrustCaJob = {
    kind: 'distrust-ca';
    clusterId?: string;
    arbiterId?: string;
    options?: {
        /**
         * The id of the CA generation, from GET /v1/authorities.
         */
        caId: string;
        /**
         * For a job about an arbiter: the customer whose qnetd is meant. Defaults to the shared qnetd.
         */
        customerId?: string;
    };
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type Plan = {
    steps: Array<PlannedStep>;
    /**
     * How corosync.conf changes.
     */
    changes: Array<FileChange>;
    findings: Array<Finding>;
    quorum: {
        now: QuorumFigures;
        after: QuorumFigures;
        afterWithoutQdevice: QuorumFigures;
    } | null;
    allowed: boolean;
    /**
     * True if requesting the job only asks a second person to approve it.
     */
    needsApproval?: boolean;
    /**
     * What a person must decide first. The plan is refused until the request has the `options` of each.
     */
    questions: Array<PlanQuestion>;
    /**
     * What the plan says, one statement a line. Send it back unchanged as `confirmed`; its wording may change.
     */
    outline: Array<string>;
};

export type PlannedStep = {
    name: string;
    /**
     * What the step does.
     */
    title: string;
    /**
     * How it is undone; null if there is nothing to undo, or no way to.
     */
    undo: string | null;
    subject: string;
    /**
     * The name of the node, if the subject is its address.
     */
    subjectName: string | null;
    /**
     * Steps of one stage run in parallel.
     */
    stage: number;
    /**
     * The step cannot be undone: once it has begun, the job can only move forward.
     */
    lasting: boolean;
};

export type FileChange = {
    path: string;
    hosts: Array<string>;
    /**
     * In unified format.
     */
    diff: string;
};

export type QuorumFigures = {
    expectedVotes: number;
    quorum: number;
    nodeVotes: number;
    qdeviceVotes: number;
    nodeLossesSurvived: number;
};

export type PlanQuestion = {
    /**
     * That of the finding that has the reasons.
     */
    code: string;
    text: string;
    /**
     * To say yes, add these to the options of the job.
     */
    options: {
        [key: string]: unknown;
    };
    /**
     * What to offer instead of the plan.
     */
    alternative: {
        text: string;
        /**
         * To run in turn for the same target. One of the plan’s kind also gets the options of the plan.
         */
        jobs: Array<{
            kind: 'prepare-arbiter' | 'retire-instance' | 'firewall' | 'onboard' | 'offboard' | 'move' | 'rotate' | 'verify' | 'install-agent' | 'remove-agent' | 'revoke' | 'trust-ca' | 'distrust-ca' | 'reconcile' | 'prove-arbiter' | 'sync-standby' | 'redirect' | 'start-device' | 'restrict' | 'drain-node' | 'return-node';
            options: {
                [key: string]: unknown;
            };
        }>;
    } | null;
};

export type Job = {
    id: string;
    kind: 'prepare-arbiter' | 'retire-instance' | 'firewall' | 'onboard' | 'offboard' | 'move' | 'rotate' | 'verify' | 'install-agent' | 'remove-agent' | 'revoke' | 'trust-ca' | 'distrust-ca' | 'reconcile' | 'prove-arbiter' | 'sync-standby' | 'redirect' | 'start-device' | 'restrict' | 'drain-node' | 'return-node';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    options: {
        [key: string]: unknown;
    };
    state: 'queued' | 'running' | 'done' | 'undone' | 'frozen' | 'cancelled';
    /**
     * Why the job did not end done. For a frozen job it says what to do.
     */
    finding: Finding | null;
    /**
     * After the undo, a node was not seen with the vote that it had before. `finding` names it.
     */
    isVoteMissing?: boolean;
    /**
     * The findings of the plan.
     */
    findings: Array<Finding>;
    quorum: {
        now: QuorumFigures;
        after: QuorumFigures;
        afterWithoutQdevice: QuorumFigures;
    } | null;
    cancelRequested: boolean;
    /**
     * null for jobs from before this was recorded.
     */
    askedBy: Actor | null;
    /**
     * What the job accepts now, as `POST /v1/jobs/{id}/{action}`.
     */
    actions: Array<'cancel' | 'retry' | 'undo' | 'abandon'>;
    steps: Array<Step>;
    /**
     * How corosync.conf changes.
     */
    changes: Array<FileChange>;
    createdAt: string;
    startedAt: string | null;
    endedAt: string | null;
};

export type Step = {
    name: string;
    /**
     * What the step does.
     */
    title: string;
    /**
     * How it is undone; null if there is nothing to undo, or no way to.
     */
    undo: string | null;
    subject: string;
    /**
     * The name of the node, if the subject is its address.
     */
    subjectName: string | null;
    /**
     * Steps of one stage run in parallel.
     */
    stage: number;
    /**
     * The step cannot be undone: once it has begun, the job can only move forward.
     */
    lasting: boolean;
    state: 'pending' | 'running' | 'done' | 'failed' | 'undoing' | 'undone' | 'undo-failed';
    startedAt: string | null;
    endedAt: string | null;
    attempts: number;
    /**
     * Why the step failed, or a warning from a step that is done.
     */
    finding: Finding | null;
};

export type JobSummaryPage = {
    items: Array<JobSummary>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type JobSummary = {
    id: string;
    kind: 'prepare-arbiter' | 'retire-instance' | 'firewall' | 'onboard' | 'offboard' | 'move' | 'rotate' | 'verify' | 'install-agent' | 'remove-agent' | 'revoke' | 'trust-ca' | 'distrust-ca' | 'reconcile' | 'prove-arbiter' | 'sync-standby' | 'redirect' | 'start-device' | 'restrict' | 'drain-node' | 'return-node';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    options: {
        [key: string]: unknown;
    };
    state: 'queued' | 'running' | 'done' | 'undone' | 'frozen' | 'cancelled';
    /**
     * Why the job did not end done. For a frozen job it says what to do.
     */
    finding: Finding | null;
    /**
     * After the undo, a node was not seen with the vote that it had before. `finding` names it.
     */
    isVoteMissing?: boolean;
    /**
     * The findings of the plan.
     */
    findings: Array<Finding>;
    quorum: {
        now: QuorumFigures;
        after: QuorumFigures;
        afterWithoutQdevice: QuorumFigures;
    } | null;
    cancelRequested: boolean;
    /**
     * null for jobs from before this was recorded.
     */
    askedBy: Actor | null;
    createdAt: string;
    startedAt: string | null;
    endedAt: string | null;
};

export type JobEvent = {
    event: 'job';
    data: Job;
} | {
    event: 'step';
    data: Step;
};

export type CommandPage = {
    items: Array<Command>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Command = {
    id: string;
    host: string;
    step: string | null;
    command: string;
    /**
     * null if the connection was lost before the command ended.
     */
    exitCode: number | null;
    stdout: string;
    stderr: string;
    failure: string | null;
    startedAt: string;
    durationMs: number;
};

export type Evidence = {
    jobId: string;
    kind: string;
    state: string;
    createdAt: string;
    endedAt: string | null;
    /**
     * The token, request and address that requested the job; null for old jobs, for which it was not recorded.
     */
    askedBy: {
        [key: string]: unknown;
    } | null;
    /**
     * The person who approved the job, if approval was required.
     */
    approvedBy: {
        [key: string]: unknown;
    } | null;
    commands: Array<{
        id: string;
        startedAt: string;
        durationMs: number;
        host: string;
        login: {
            user: string;
            /**
             * Fingerprint of the login’s key, as printed by `ssh-keygen -lf`.
             */
            credential: string;
            /**
             * Fingerprint of the host’s key.
             */
            hostKey: string;
        } | null;
        step: string | null;
        command: string;
        scriptSha256: string | null;
        exitCode: number | null;
        /**
         * Digest of the complete output, with secrets masked.
         */
        stdoutSha256: string | null;
        stderrSha256: string | null;
        failure: string | null;
    }>;
    /**
     * Digest of all commands, computed as described in /manual/formats#the-audit-log. The audit event job.ended holds the digest at the job’s end and the number of commands it covers.
     */
    sha256: string;
};

export type NewRevocation = {
    /**
     * A reason from RFC 5280, section 5.3.1.
     */
    reason?: 'unspecified' | 'keyCompromise' | 'affiliationChanged' | 'superseded' | 'cessationOfOperation' | 'privilegeWithdrawn';
    /**
     * Also end the open connection by restarting qdevice on that node. Refused if the cluster could need its vote for quorum.
     */
    now?: boolean;
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type NewOnboarding = {
    customerId?: string;
    /**
     * Instead of `customerId`: a name, or a reference such as psa:4711. A new name is added.
     */
    customer?: string;
    /**
     * By default the arbiter of the customer’s other clusters, or else the only one.
     */
    arbiterId?: string;
    /**
     * One node is enough, unless the others have addresses or ports that it does not know.
     */
    nodes?: Array<{
        /**
         * Where Umpire reaches the node by SSH.
         */
        address: string;
        sshPort?: number;
        /**
         * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
         */
        via?: string | null;
    }>;
    /**
     * Instead of `nodes`: let the nodes connect through a tunnel.
     */
    invitation?: {
        /**
         * How many commands to make: one for each node.
         */
        nodes?: number;
        /**
         * The HTTP proxy through which the nodes connect, as `http://[USER:PASSWORD@]HOST:PORT`.
         */
        proxy?: string;
    };
    /**
     * Instead of `nodes` and a customer: a cluster that is registered.
     */
    clusterId?: string;
    /**
     * Instead of `nodes` and a customer: one from `waitingClusters.list`.
     */
    waitingClusterId?: string;
    /**
     * The login name on the hosts: root, or a user with NOPASSWD sudo.
     */
    user?: string;
    /**
     * By default as in `credentials.defaultFor`.
     */
    credentialId?: string;
    /**
     * The fingerprints that you compared on the nodes, in any order.
     */
    hostKeys?: Array<string>;
    /**
     * A `restrict` job follows by itself once the cluster has its vote. The plan is refused if that job would be.
     */
    restricted?: boolean;
    /**
     * The options of the `onboard` job, such as `acceptOddNodeRisk`.
     */
    options?: {
        [key: string]: unknown;
    };
};

export type Onboarding = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * null until the cluster is registered.
     */
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    /**
     * `ready`: call `onboardings.continue`. `calling-in`, `preparing`, `running`: wait for the nodes, the qnetd or the job. `host-keys`: compare `unconfirmedKeys`, and continue with them. `access`: add `login` to `nodesWithoutKey`, and continue. `plan`: call `onboardings.approve`. `blocked`: fix what `findings` says, and continue. `done`: the cluster has its vote, and is restricted if you asked for that. `removed`: it was deleted before that.
     */
    stage: 'ready' | 'calling-in' | 'host-keys' | 'access' | 'preparing' | 'plan' | 'running' | 'blocked' | 'done' | 'removed';
    /**
     * Whether its nodes connect through tunnels.
     */
    invited: boolean;
    invitationIds: Array<string>;
    /**
     * Of its latest commands; null once the cluster is registered.
     */
    invitationState: 'open' | 'used' | 'expired' | 'revoked' | null;
    /**
     * A `restrict` job follows by itself once the cluster has its vote. The plan is refused if that job would be.
     */
    restricted: boolean;
    /**
     * The name of the cluster; null until a node has been asked.
     */
    name: string | null;
    nodes: Array<OnboardingNode>;
    /**
     * The `nodes` that you gave.
     */
    namedNodes: Array<{
        address: string;
        sshPort: number;
        /**
         * Its jump host or tunnel; null if it is reached directly, or has not connected.
         */
        via: string | null;
    }>;
    /**
     * How many invited nodes have not run their invitation command yet.
     */
    missingNodes: number;
    /**
     * How many of its invitation commands can still be used.
     */
    unusedLines: number;
    /**
     * One for the root shell of each node. Only in the answers of `onboardings.create` and `onboardings.invite`.
     */
    lines: Array<string>;
    unconfirmedKeys: Array<{
        address: string;
        sshPort: number;
        fingerprint: string;
    }>;
    /**
     * The addresses of the nodes that refuse `login`.
     */
    nodesWithoutKey: Array<string>;
    /**
     * The key that the nodes need in `authorized_keys` of this user. null if an invitation command adds it.
     */
    login: {
        user: string;
        publicKey: string;
    } | null;
    /**
     * Why it cannot go on, and the warnings of the discovery.
     */
    findings: Array<Finding>;
    /**
     * Of the plan: `reconcile` takes over a quorum device that the cluster already has.
     */
    jobKind: 'onboard' | 'reconcile' | null;
    plan: Plan | null;
    /**
     * The job that runs, or that has just ended.
     */
    jobId: string | null;
    version: number;
    createdAt: string;
};

export type OnboardingNode = {
    name: string | null;
    address: string;
    sshPort: number;
    /**
     * Its jump host or tunnel; null if it is reached directly, or has not connected.
     */
    via: string | null;
    /**
     * Its host key, from the discovery until the cluster is registered. null if nobody vouches for one.
     */
    fingerprint: string | null;
    /**
     * Whether `fingerprint` is confirmed.
     */
    confirmed: boolean;
};

export type OnboardingPreview = {
    /**
     * null if the customer would be added.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * null if you have to name one.
     */
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * The cluster that is registered with the first node, if there is one.
     */
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    /**
     * Of the plan: `reconcile` takes over a quorum device that the cluster already has.
     */
    jobKind: 'onboard' | 'reconcile' | null;
    /**
     * Only if you gave `clusterId`.
     */
    plan: Plan | null;
};

export type OnboardingPage = {
    items: Array<Onboarding>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type OnboardingInput = {
    /**
     * Further fingerprints that you compared on the nodes.
     */
    hostKeys?: Array<string>;
    /**
     * Replaces the nodes that you named, until the cluster is registered.
     */
    nodes?: Array<{
        /**
         * Where Umpire reaches the node by SSH.
         */
        address: string;
        sshPort?: number;
        /**
         * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
         */
        via?: string | null;
    }>;
    /**
     * Replaces the arbiter, until the cluster is registered.
     */
    arbiterId?: string;
    /**
     * Replaces the options of the job.
     */
    options?: {
        [key: string]: unknown;
    };
    /**
     * With false, a missing qnetd is not started, and the plan is refused for it.
     */
    startQnetd?: boolean;
    /**
     * Stops at the stage `ready` when the nodes are known, or when the cluster is registered.
     */
    stopAfter?: 'discovery' | 'registration';
    /**
     * Registers the cluster even if a node does not answer. It gets no vote until that node is confirmed.
     */
    acceptUnreachedNodes?: boolean;
};

export type FurtherLines = {
    /**
     * The HTTP proxy through which the nodes connect, as `http://[USER:PASSWORD@]HOST:PORT`.
     */
    proxy?: string;
    /**
     * Whether its earlier invitation commands stop working.
     */
    revokeEarlier?: boolean;
};

export type OnboardingApproval = {
    /**
     * The `outline` of the plan that you have read.
     */
    confirmed: Array<string>;
};

export type WaitingClusters = {
    items: Array<WaitingCluster>;
};

export type WaitingCluster = {
    /**
     * Give it to `onboardings.create` as `waitingClusterId`.
     */
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * As its hosts report it; null until one has been read.
     */
    name: string | null;
    /**
     * `reading`: Umpire has not asked the host yet. `incomplete`: a node has not connected. `held`: it conflicts with another cluster, and is never approved with the others. `blocked`: a host cannot be read, or the last plan or job has failed. `ready`: it waits for a person. `running`: its job runs.
     */
    state: 'reading' | 'incomplete' | 'held' | 'blocked' | 'ready' | 'running';
    /**
     * Whether `onboardings.create` accepts it now.
     */
    canOnboard: boolean;
    nodes: Array<WaitingNode>;
    findings: Array<Finding>;
    /**
     * Set once an onboarding has registered it for its plan.
     */
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    /**
     * When its hosts are dropped, unless it has been approved.
     */
    expiresAt: string;
};

export type WaitingNode = {
    name: string;
    /**
     * null if it has not connected, or its peers do not confirm it.
     */
    tunnelId: string | null;
    /**
     * Its own main address, as it has reported it.
     */
    address: string | null;
    /**
     * Where it has connected from.
     */
    outsideAddress: string | null;
};

export type NewRebootLock = {
    clusterId: string;
    /**
     * A node’s name, address, node id or inventory id.
     */
    node: string;
    /**
     * Tells apart the programs that share a token. Give the same each time. The customer can read it.
     */
    owner?: string;
    /**
     * false: the release does not wait for another boot id.
     */
    reboots?: boolean;
    /**
     * The ids of guests that may be stopped if they cannot move. They are started again.
     */
    mayStop?: Array<number>;
    /**
     * After this time, the lock is overdue. It never expires.
     */
    minutes?: number;
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
};

export type RebootLock = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    nodeId: string;
    nodeName: string;
    /**
     * Only in `granted` may the node be upgraded or rebooted, and not while it has the finding `lock_unsafe`. `returning` becomes `released`, or `failed` if nothing was granted. Until then, no other node gets the lock.
     */
    state: 'draining' | 'granted' | 'returning' | 'released' | 'failed';
    /**
     * Who has taken it.
     */
    tokenId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    tokenName: string | null;
    owner: string | null;
    reboots: boolean;
    /**
     * Its latest job.
     */
    jobId: string;
    /**
     * The guests that Umpire itself moves away and back. HA moves its own.
     */
    moved: Array<{
        id: number;
        type: 'vm' | 'ct';
    }>;
    stopped: Array<{
        id: number;
        type: 'vm' | 'ct';
    }>;
    /**
     * Why it has failed, what it waits for, and what its owner has to do.
     */
    findings: Array<Finding>;
    /**
     * A person has ended it, without evidence.
     */
    isBroken: boolean;
    version: number;
    createdAt: string;
    grantedAt: string | null;
    /**
     * From then on it is overdue, which is an incident.
     */
    dueAt: string;
    endedAt: string | null;
};

export type RebootLockPage = {
    items: Array<RebootLock>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type RebootLockRelease = {
    /**
     * Tells apart the programs that share a token. Give the same each time. The customer can read it.
     */
    owner?: string;
    /**
     * Replaces `reboots`, if the upgrade has turned out otherwise.
     */
    rebooted?: boolean;
    /**
     * The node was not patched. The lock keeps the finding `lock_withdrawn`.
     */
    withdrawn?: boolean;
};

export type NewCampaign = {
    /**
     * New certificates for each cluster, with one `rotate` job per cluster.
     */
    kind: 'rotation';
    selector: {
        customerId?: string;
        arbiterId?: string;
        tag?: string;
        /**
         * The first ones are the canaries.
         */
        clusterIds?: Array<string>;
        /**
         * Every onboarded cluster that the token can see.
         */
        everything?: true;
    };
    /**
     * Why, for readers of the audit log.
     */
    reason: string;
    pace?: {
        /**
         * How many targets are changed first, as a test.
         */
        canaries?: number;
        /**
         * How much larger each wave is than the one before.
         */
        growth?: number;
        largestWave?: number;
        /**
         * How many jobs run at once on one arbiter.
         */
        perArbiter?: number;
        /**
         * How many jobs run at once for one customer.
         */
        perCustomer?: number;
    };
    /**
     * Options for the job of each cluster.
     */
    options?: {
        [key: string]: unknown;
    };
    /**
     * Answer with the waves (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
} | {
    /**
     * The next generation of the CA for a qnetd and all of its clusters, in phases.
     */
    kind: 'ca-rollover';
    arbiterId: string;
    /**
     * The customer whose own qnetd is meant; without it, the shared qnetd.
     */
    customerId?: string;
    /**
     * How long to wait after each phase before the next one begins.
     */
    restMinutes?: number;
    /**
     * What replaces the node certificates: `waves`, the campaign; `renewal`, automatic renewal within each customer’s schedule.
     */
    clients?: 'waves' | 'renewal';
    /**
     * Why, for readers of the audit log.
     */
    reason: string;
    pace?: {
        /**
         * How many targets are changed first, as a test.
         */
        canaries?: number;
        /**
         * How much larger each wave is than the one before.
         */
        growth?: number;
        largestWave?: number;
        /**
         * How many jobs run at once on one arbiter.
         */
        perArbiter?: number;
        /**
         * How many jobs run at once for one customer.
         */
        perCustomer?: number;
    };
    /**
     * Options for the job of each cluster.
     */
    options?: {
        [key: string]: unknown;
    };
    /**
     * Answer with the waves (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
} | {
    /**
     * Moves each cluster with a `reconcile` job, in which it keeps its vote.
     */
    kind: 'move';
    selector: {
        customerId?: string;
        arbiterId?: string;
        tag?: string;
        /**
         * The first ones are the canaries.
         */
        clusterIds?: Array<string>;
        /**
         * Every onboarded cluster that the token can see.
         */
        everything?: true;
    };
    /**
     * Missing qnetds are prepared there first. Without it, each cluster goes to the present address of its own arbiter.
     */
    toArbiterId?: string;
    /**
     * Why, for readers of the audit log.
     */
    reason: string;
    pace?: {
        /**
         * How many targets are changed first, as a test.
         */
        canaries?: number;
        /**
         * How much larger each wave is than the one before.
         */
        growth?: number;
        largestWave?: number;
        /**
         * How many jobs run at once on one arbiter.
         */
        perArbiter?: number;
        /**
         * How many jobs run at once for one customer.
         */
        perCustomer?: number;
    };
    /**
     * Options for the job of each cluster.
     */
    options?: {
        [key: string]: unknown;
    };
    /**
     * Answer with the waves (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
} | {
    /**
     * One `restrict` job for each cluster. The option `lift` ends the restriction.
     */
    kind: 'restriction';
    selector: {
        customerId?: string;
        arbiterId?: string;
        tag?: string;
        /**
         * The first ones are the canaries.
         */
        clusterIds?: Array<string>;
        /**
         * Every onboarded cluster that the token can see.
         */
        everything?: true;
    };
    /**
     * Why, for readers of the audit log.
     */
    reason: string;
    pace?: {
        /**
         * How many targets are changed first, as a test.
         */
        canaries?: number;
        /**
         * How much larger each wave is than the one before.
         */
        growth?: number;
        largestWave?: number;
        /**
         * How many jobs run at once on one arbiter.
         */
        perArbiter?: number;
        /**
         * How many jobs run at once for one customer.
         */
        perCustomer?: number;
    };
    /**
     * Options for the job of each cluster.
     */
    options?: {
        [key: string]: unknown;
    };
    /**
     * Answer with the waves (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type Waves = {
    waves: Array<{
        wave: number;
        clusters: Array<{
            clusterId: string;
            /**
             * null if it no longer exists, or the token may not see it.
             */
            clusterName: string | null;
            name: string;
            customerId: string;
            /**
             * null if it no longer exists, or the token may not see it.
             */
            customerName: string | null;
        }>;
    }>;
    /**
     * Warnings about what the campaign does, and errors if something has to be signed first; missing if there are none.
     */
    findings?: Array<Finding>;
    /**
     * What the plan says, one statement a line. Send it back unchanged as `confirmed`; its wording may change.
     */
    outline: Array<string>;
};

export type Campaign = {
    id: string;
    kind: 'rotation' | 'ca-rollover' | 'move' | 'rebuild' | 'restriction';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    reason: string;
    /**
     * `stopped`: something went wrong, and a user must decide. `paused`: a user paused it.
     */
    state: 'running' | 'paused' | 'stopped' | 'done' | 'aborted';
    stoppedBecause: Finding | null;
    /**
     * Only if it is `done`, but has skipped targets.
     */
    leftToDo: Finding | null;
    /**
     * The access window or signature that a running campaign waits for. It then continues by itself.
     */
    waitsFor: Finding | null;
    pace: {
        canaries: number;
        growth: number;
        largestWave: number;
        perArbiter: number;
        perCustomer: number;
    };
    options: {
        [key: string]: unknown;
    };
    /**
     * Only for campaigns of kind `ca-rollover`.
     */
    rollover: {
        arbiterId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        arbiterName: string | null;
        instanceId: string;
        fromCaId: string;
        toCaId: string;
        clients: 'waves' | 'renewal';
        restMinutes: number;
        phase: 'trust' | 'clients' | 'server' | 'distrust';
        phaseSince: string;
        /**
         * When the phase was completed. The next one begins after the configured wait.
         */
        overSince: string | null;
        /**
         * What the next phase waits for: clusters, jobs, or the configured wait.
         */
        waitsFor: Array<Finding>;
        phases: Array<{
            phase: 'trust' | 'clients' | 'server' | 'distrust';
            state: 'done' | 'current' | 'ahead';
            members: {
                [key: string]: number;
            };
        }>;
    } | null;
    progress: {
        /**
         * For a rollover, the members of the current phase.
         */
        members: {
            [key: string]: number;
        };
        waves: number;
        /**
         * The current wave. Wave 0 holds the canaries; null when all waves are over.
         */
        wave: number | null;
        /**
         * An estimate; null until the first target is done.
         */
        remainingMs: number | null;
    };
    version: number;
    createdAt: string;
    endedAt: string | null;
};

export type CampaignSummaryPage = {
    items: Array<CampaignSummary>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type CampaignSummary = {
    id: string;
    kind: 'rotation' | 'ca-rollover' | 'move' | 'rebuild' | 'restriction';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    reason: string;
    /**
     * `stopped`: something went wrong, and a user must decide. `paused`: a user paused it.
     */
    state: 'running' | 'paused' | 'stopped' | 'done' | 'aborted';
    stoppedBecause: Finding | null;
    /**
     * Only if it is `done`, but has skipped targets.
     */
    leftToDo: Finding | null;
    pace: {
        canaries: number;
        growth: number;
        largestWave: number;
        perArbiter: number;
        perCustomer: number;
    };
    options: {
        [key: string]: unknown;
    };
    version: number;
    createdAt: string;
    endedAt: string | null;
};

export type CampaignMemberPage = {
    items: Array<CampaignMember>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type CampaignMember = {
    id: string;
    /**
     * null if the target is the arbiter itself.
     */
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    phase: 'rotation' | 'trust' | 'clients' | 'server' | 'distrust' | 'instances' | 'clusters' | 'firewalls' | 'restriction';
    wave: number;
    state: 'waiting' | 'under-way' | 'done' | 'failed' | 'refused' | 'dropped';
    jobId: string | null;
    /**
     * Why it failed, was refused or was postponed.
     */
    finding: Finding | null;
    /**
     * Until when it is postponed because of another job.
     */
    notBefore: string | null;
    begunAt: string | null;
    endedAt: string | null;
};

export type RenewalPage = {
    items: Array<Renewal>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Renewal = {
    /**
     * The id of the cluster or of the qnetd.
     */
    id: string;
    subject: {
        kind: 'cluster' | 'instance';
        id: string;
    };
    /**
     * null for a qnetd.
     */
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    /**
     * null for a shared qnetd.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    state: 'resting' | 'due' | 'asked';
    /**
     * Why it is due; while it rests, why it will be.
     */
    reason: 'revoked' | 'latent_expiry' | 'ca_retiring' | 'key_too_weak' | 'profile_changed' | 'renewal_due' | null;
    /**
     * The reason in words, with the host.
     */
    message: string | null;
    /**
     * Since when the reason has applied; null while it rests.
     */
    since: string | null;
    /**
     * When it became due; while it rests, when it will be due.
     */
    dueAt: string | null;
    /**
     * Serial numbers of the certificates that are due.
     */
    serials: Array<string>;
    /**
     * When the first of its certificates expires.
     */
    endsAt: string | null;
    /**
     * After this, it no longer waits for a schedule.
     */
    lastCallAt: string | null;
    /**
     * schedule: for its schedule to open, or a maintenance window to end; back_off: for the pause after a failure; turn: for other rotations on its arbiter or of its customer; job: for its job to end.
     */
    waitsFor: 'schedule' | 'back_off' | 'turn' | 'job' | null;
    /**
     * The earliest time at which a rotation can be requested.
     */
    readyAt: string | null;
    /**
     * Consecutive rotations that were refused or undone.
     */
    failures: number;
    /**
     * Why the last of them failed.
     */
    finding: Finding | null;
    /**
     * The last automatic rotation. One that was refused has no job.
     */
    jobId: string | null;
    updatedAt: string;
};

export type RenewalWeeks = {
    items: Array<{
        /**
         * Its Monday.
         */
        week: string;
        renewals: number;
    }>;
};

export type NewRotationSchedule = {
    customerId?: string;
    clusterId?: string;
    arbiterId?: string;
    /**
     * Five fields: minute, hour, day of the month, month, day of the week. `30 2 * * 6` is every Saturday at 02:30.
     */
    cron: string;
    /**
     * An IANA time zone such as Europe/Paris. A time that daylight saving skips begins right after the gap; a time that occurs twice begins once.
     */
    timeZone: string;
    /**
     * For how long renewals may begin each time: 15 minutes to a week.
     */
    durationMinutes: number;
    /**
     * Why at this time, for other readers. No customer reads the provider’s.
     */
    reason: string;
};

export type RotationSchedule = {
    id: string;
    /**
     * The customer that it belongs to; null for an arbiter’s schedule and for the general one.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * Five fields: minute, hour, day of the month, month, day of the week. `30 2 * * 6` is every Saturday at 02:30.
     */
    cron: string;
    /**
     * An IANA time zone such as Europe/Paris. A time that daylight saving skips begins right after the gap; a time that occurs twice begins once.
     */
    timeZone: string;
    /**
     * For how long renewals may begin each time: 15 minutes to a week.
     */
    durationMinutes: number;
    /**
     * For a customer’s token, "Set by the provider" in place of the provider’s words.
     */
    reason: string;
    /**
     * When renewals may next begin.
     */
    nextAt: string | null;
    version: number;
    createdAt: string;
};

export type RotationSchedulePage = {
    items: Array<RotationSchedule>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Rebuild = {
    /**
     * Where Umpire reaches the host.
     */
    address?: string;
    sshPort?: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via?: string | null;
    credentialId?: string;
    /**
     * Confirms this key. Without it, the host must present the same key as before.
     */
    hostKeyFingerprint?: string;
    /**
     * The address that nodes dial for their vote; null if that is `address`.
     */
    voteAddress?: string | null;
    /**
     * Confirms that the old host is switched off and stays off. Needed if the new host takes its address.
     */
    oldHostIsOff?: boolean;
    /**
     * If the new host takes the address: where SSH still reaches the old host. Umpire then stops its qnetd, so it need not be off.
     */
    oldHostAddress?: string;
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
};

export type Replacement = {
    allowed: boolean;
    findings: Array<Finding>;
    /**
     * The campaign that does the work; null in a dry run.
     */
    campaignId: string | null;
};

export type Promotion = {
    /**
     * Confirms that the old host is switched off and stays off. Needed if the new host takes its address.
     */
    oldHostIsOff?: boolean;
    /**
     * If the new host takes the address: where SSH still reaches the old host. Umpire then stops its qnetd, so it need not be off.
     */
    oldHostAddress?: string;
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * Also if the standby has failed its last test.
     */
    ignoreFailedTests?: boolean;
    /**
     * Whether the arbiter's `voteAddress` leads to the standby now. Needed only if neither host answers on SSH at that address.
     */
    takesVoteAddress?: boolean;
};

export type ArbiterTests = {
    standby: {
        id: string;
        name: string;
        /**
         * Whether every qnetd has passed its latest test there, and no cluster needs it.
         */
        ready: boolean;
        /**
         * The clusters that have not left this host yet. It keeps serving them until a reconcile job moves each.
         */
        neededBy: Array<{
            clusterId: string;
            /**
             * null if it no longer exists, or the token may not see it.
             */
            clusterName: string | null;
        }>;
    } | null;
    /**
     * The proofs of all its qnetds in the last 365 days.
     */
    proofs: {
        passedCount: number;
        total: number;
        lastPassedAt: string | null;
    };
    instances: Array<{
        id: string;
        customerId: string | null;
        port: number;
        /**
         * The latest result; null before the first.
         */
        proof: {
            passed: boolean;
            at: string;
            jobId: string | null;
            finding: Finding | null;
        } | null;
        /**
         * The latest result; null before the first.
         */
        standby: {
            passed: boolean;
            at: string;
            jobId: string | null;
            finding: Finding | null;
        } | null;
    }>;
};

export type ProofPage = {
    items: Array<Proof>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Proof = {
    id: string;
    at: string;
    /**
     * `sync-standby` for a test of the copy on the standby.
     */
    kind: 'prove-arbiter' | 'sync-standby';
    instanceId: string;
    /**
     * `unfinished` if it is running, or was interrupted.
     */
    outcome: 'passed' | 'failed' | 'unfinished';
    /**
     * The code of the failure, or of the warning that it passed with.
     */
    cause: string | null;
    /**
     * The job with its steps and commands; null for a scheduled proof that passed.
     */
    jobId: string | null;
    /**
     * Of the stand-in cluster’s certificate; null if that is in the list of certificates.
     */
    serial: string | null;
};

export type Conformance = {
    subject: {
        kind: 'cluster' | 'arbiter';
        id: string;
        name: string;
    };
    /**
     * null before the first check.
     */
    checkedAt: string | null;
    /**
     * The overall result of these checks. Those that are only due count as met.
     */
    state: 'conformant' | 'not-conformant' | 'unknown';
    /**
     * The qnetd that serves an onboarded cluster. Its checks follow those of the nodes.
     */
    qnetd: {
        /**
         * `host:port`, as in the subject of its checks.
         */
        name: string;
        /**
         * It also serves other customers, so only checks of its process are shown.
         */
        shared: boolean;
        /**
         * When its arbiter was last checked; null before the first check.
         */
        checkedAt: string | null;
    } | null;
    checks: Array<Check>;
};

export type Check = {
    /**
     * Stable. Describes what is true if the check is met.
     */
    code: string;
    title: string;
    /**
     * unknown: it could not be checked.
     */
    result: 'met' | 'failed' | 'unknown';
    /**
     * It has failed only because a newer Umpire has files to install. That opens no alert, and does not count against `state`.
     */
    due: boolean;
    /**
     * The host, or the qnetd as host:port.
     */
    subject: string;
    /**
     * The values that were found. Never contains secrets.
     */
    evidence: {
        [key: string]: unknown;
    };
    /**
     * How to fix a failed check. If it begins with #, paste all of it into a root shell on the host. null for customers if only the MSP can fix it.
     */
    mend: string | null;
    /**
     * The fix, if it is one command of Umpire.
     */
    action: Action | null;
    /**
     * Since when the check has had this result.
     */
    since: string;
};

export type RestartImpact = {
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    at: string;
    /**
     * True only if every cluster is known to keep quorum, and no check says that its vote would not return.
     */
    safe: boolean;
    /**
     * `unsafe`: a cluster is known to lose quorum, or its vote for good. Do not restart on `unknown` either.
     */
    verdict: 'safe' | 'unsafe' | 'unknown';
    instances: Array<{
        instanceId: string;
        name: string;
        port: number;
        safe: boolean;
        /**
         * Why a vote would not return, or the list of connected clusters may be incomplete. If there are any, `safe` is false.
         */
        findings: Array<Finding>;
        /**
         * The number of clusters that would stay quorate.
         */
        staysQuorate: number;
        wouldLose: Array<ClusterImpact>;
        /**
         * Treated as clusters that would lose quorum.
         */
        notKnown: Array<ClusterImpact>;
        /**
         * Clusters that have already lost quorum; they do not affect `safe`.
         */
        lost: Array<ClusterImpact>;
    }>;
};

export type ClusterImpact = {
    /**
     * null for a connected cluster that is not registered.
     */
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    name: string;
    reason: Finding;
};

export type Vote = {
    state: VoteState;
    /**
     * null until the cluster is onboarded and has been read.
     */
    since: string | null;
    findings: Array<Finding>;
    /**
     * Each is null if no node has a fresh view.
     */
    votes: VoteCount;
    nodes: Array<{
        nodeId: number | null;
        name: string;
        online: boolean | null;
        qdevice: 'cast' | 'not-cast' | 'not-registered' | 'unknown';
    }>;
    arbiter: {
        vote: 'ack' | 'nack' | 'ask-later' | 'wait-for-reply' | 'none' | 'unknown';
    };
    /**
     * How many more nodes the cluster can lose, whichever they are. null if unknown, or without quorum.
     */
    lossesSurvived: {
        /**
         * With the arbiter’s vote as it is now: a vote that is missing does not count.
         */
        withArbiter: number | null;
        /**
         * If the arbiter fails as well.
         */
        withoutArbiter: number | null;
    };
    sources: Array<{
        source: 'arbiter' | 'node' | 'push';
        at: string;
        ageMs: number;
        fresh: boolean;
    }>;
    /**
     * The nodes that are shutting down, still starting, or in HA’s maintenance mode. Even if the state is `ok`, reboot no other node.
     */
    notReady: Array<Finding>;
    /**
     * The connection from each node to the arbiter over the last hour. A bad connection does not change the state.
     */
    lines: Array<Line>;
    /**
     * null if nothing is wrong.
     */
    diagnosis: Diagnosis | null;
    guests: GuestTally;
};

export type VoteCount = {
    expected: number | null;
    total: number | null;
    quorum: number | null;
    qdevice: number | null;
};

export type Line = {
    nodeId: number | null;
    name: string;
    /**
     * The mean time from the arbiter to the node and back. null until enough was measured.
     */
    roundTripMs: number | null;
    /**
     * The share of the arbiter’s packets that it had to send again. null until enough was measured.
     */
    retransmittedPercent: number | null;
    /**
     * How often the device reconnected, not counting outages and jobs. null until enough was measured.
     */
    reconnections: number | null;
    findings: Array<Finding>;
};

export type Diagnosis = {
    /**
     * What the cause belongs to. Its incident has the same key.
     */
    key: string;
    /**
     * Stable. Later versions may add more, but never split one.
     */
    cause: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'runs_alone' | 'votes_set_by_hand' | 'node_not_invited' | 'node_down' | 'node_shut_down' | 'link_cut' | 'node_disk_full' | 'node_disk_read_only' | 'state_directory_unusable' | 'node_missed_change' | 'corosync_stopped' | 'corosync_hung' | 'pve_cluster_stopped' | 'device_held' | 'device_removed' | 'device_stopped' | 'device_hung' | 'arbiter_down' | 'arbiter_replaced' | 'qnetd_stopped' | 'qnetd_hung' | 'arbiter_unreadable' | 'arbiter_jump_host_failed' | 'arbiter_clock_wrong' | 'arbiter_misconfigured' | 'left_behind' | 'move_unfinished' | 'firewall_drops_nodes' | 'firewall_may_drop_nodes' | 'certificate_refused' | 'name_not_resolved' | 'handshake_stalls' | 'port_blocked' | 'address_changed' | 'device_disconnected' | 'bad_line' | 'arbiter_line_bad' | 'umpire_cut_off' | 'site_dark' | 'site_unreachable' | 'jump_host_failed' | 'host_key_changed' | 'login_refused' | 'pve_login_refused' | 'gate_refuses' | 'gate_missing' | 'ssh_refused' | 'node_unreachable' | 'node_unreadable' | 'not_read_yet' | 'tunnel_absent' | 'only_tunnel_absent' | 'tunnel_key_unknown' | 'tunnel_stalls' | 'tunnel_contested' | 'tunnel_server_down' | 'tunnel_port_blocked' | 'unknown_client' | 'cluster_changed' | 'too_few_votes' | 'views_differ' | 'reason_unknown' | 'frequent_breaks' | 'node_output_excessive' | 'other_qnetd' | 'other_qnetd_silent' | 'job_running' | 'job_frozen' | 'job_stopped_by_freeze' | 'job_waits_for_permit' | 'umpire_disk_low' | 'umpire_backup_failing' | 'umpire_tls_ends_soon' | 'signature_needed' | 'certificate_ends_soon' | 'sbd_resets_nodes' | 'guests_frozen' | 'ha_disarmed' | 'arbiter_failed_test' | 'standby_not_ready' | 'not_conformant' | 'versions_differ' | 'guest_unprotected' | 'guest_down' | 'lock_overdue' | 'had_no_quorum' | 'node_had_crashed';
    /**
     * A finer reason for the cause, if Umpire knows one.
     */
    reason: 'certificate_revoked' | 'device_not_installed' | 'lone_node_silent' | 'may_be_outdated' | 'named_by_finding' | 'packages_changing' | 'password_expired' | 'power_failed' | 'qnetd_fails' | 'qnetd_unreached' | 'redirect_missing' | 'renumbered' | 'waits_for_arbiter' | 'waits_for_lone_node' | 'waits_for_nodes' | 'windows_forbidden' | null;
    /**
     * The names of the hosts at fault; empty if no single host is.
     */
    culprits: Array<string>;
    /**
     * What is broken, and where.
     */
    what: string;
    /**
     * What that means now.
     */
    meaning: string;
    /**
     * The one thing to do next. If a command does it, `action` has that.
     */
    next: string;
    action: Action | null;
    translations: {
        de: {
            /**
             * What is broken, and where.
             */
            what: string;
            /**
             * What that means now.
             */
            meaning: string;
            /**
             * The one thing to do next. If a command does it, `action` has that.
             */
            next: string;
        };
        fr: {
            /**
             * What is broken, and where.
             */
            what: string;
            /**
             * What that means now.
             */
            meaning: string;
            /**
             * The one thing to do next. If a command does it, `action` has that.
             */
            next: string;
        };
    };
};

export type GuestTally = {
    /**
     * `protected`: every guest that is needed would restart by itself, with current data. `exposed`: one would not. `not_applicable`: the cluster is not Proxmox VE.
     */
    verdict: 'protected' | 'exposed' | 'unknown' | 'not_applicable';
    /**
     * Such as "3 of 5 guests would restart."
     */
    headline: string;
    /**
     * The same in each language, without naming the failure.
     */
    headlines: {
        en: string;
        de: string;
        fr: string;
    };
    counts: GuestCounts;
};

export type ArbiterDiagnosis = {
    /**
     * null if nothing is wrong.
     */
    diagnosis: Diagnosis | null;
};

export type WhatIf = {
    /**
     * `partly`: some nodes of the quorate partition lose quorum, because the arbiter’s vote does not reach them. `unknown`: the present state is not known; `reasons` says why.
     */
    verdict: 'keeps-quorum' | 'partly' | 'loses-quorum' | 'unknown';
    from: 'now' | 'healthy';
    /**
     * When the oldest view behind the answer was taken; null if it is based on none.
     */
    asOf: string | null;
    expectedVotes: number;
    quorum: number;
    /**
     * The nodes that are known to stay quorate. Empty if the verdict is `unknown`.
     */
    quorate: Array<number>;
    outcomes: Array<{
        nodeId: number;
        /**
         * The nodes it sees, itself included.
         */
        partition: Array<number>;
        /**
         * The votes of its partition, plus those of the device if it gets them.
         */
        votes: number;
        quorate: boolean;
    }>;
    /**
     * The reasoning, step by step.
     */
    reasons: Array<{
        text: string;
        source: string;
    }>;
    /**
     * How many more nodes the cluster could lose after this failure.
     */
    lossesSurvived: {
        /**
         * With the arbiter’s vote as it is now: a vote that is missing does not count.
         */
        withArbiter: number | null;
        /**
         * If the arbiter fails as well.
         */
        withoutArbiter: number | null;
    };
    /**
     * Risks that the votes do not show, such as a router that is a guest.
     */
    findings: Array<Finding>;
    /**
     * What the answer assumes.
     */
    assumed: {
        device: {
            algorithm: 'ffsplit' | 'lms';
            votes: number;
        } | null;
        tieBreaker: 'lowest' | 'highest' | number;
        /**
         * True if qnetd reported it; otherwise it is Corosync’s default.
         */
        tieBreakerSeen: boolean;
        twoNode: boolean;
        /**
         * The nodes that now hold the vote, if qnetd lets them keep it (keepActivePartitionTieBreaker).
         */
        activePartition: Array<number> | null;
    };
    guests: Guests;
};

export type AlertPage = {
    items: Array<Alert>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Alert = {
    id: string;
    /**
     * Identifies the rule and the subject. At most one alert with the same key is open.
     */
    dedupKey: string;
    rule: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
    severity: 'critical' | 'error' | 'warning' | 'info';
    state: 'open' | 'resolved';
    subject: {
        kind: 'cluster' | 'instance' | 'arbiter' | 'job' | 'service';
        id: string;
    };
    /**
     * null for an arbiter or a job on one, which belong to the MSP.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    jobId: string | null;
    /**
     * null in its first seconds, and for alerts that were resolved before Umpire had incidents.
     */
    incidentId: string | null;
    summary: string;
    findings: Array<Finding>;
    /**
     * Data about the vote, qnetd, certificates or job, depending on the rule.
     */
    details: {
        [key: string]: unknown;
    };
    /**
     * When the problem began. The alert was opened after the delay of its rule.
     */
    since: string;
    openedAt: string;
    updatedAt: string;
    /**
     * Since when everything is healthy again.
     */
    clearedAt: string | null;
    resolvedAt: string | null;
    /**
     * healthy: the problem is over; disabled: the rule was disabled; gone: the subject is no longer monitored.
     */
    resolution: 'healthy' | 'disabled' | 'gone' | null;
    /**
     * How many updates were sent.
     */
    updates: number;
    /**
     * How often the problem returned before the alert was resolved.
     */
    recurrences: number;
    ticket: {
        system: string;
        id: string;
        /**
         * As the ticket system has last reported it.
         */
        state?: 'open' | 'closed';
        url?: string;
    } | null;
    /**
     * Who is working on it.
     */
    takenBy: Actor | null;
    takenAt: string | null;
    /**
     * The provider’s latest note; for a customer’s token, the customer’s.
     */
    note: string | null;
    /**
     * The customer’s latest note, for the provider; null for a customer’s token.
     */
    customerNote: string | null;
    mutedUntil: string | null;
    version: number;
};

export type AlertChange = {
    /**
     * The ticket for this alert; null removes the link.
     */
    ticket?: {
        system: string;
        id: string;
        /**
         * As the ticket system has last reported it.
         */
        state?: 'open' | 'closed';
        url?: string;
    } | null;
    /**
     * true: you are working on it; false: nobody is.
     */
    taken?: boolean;
    /**
     * It is added to the incident’s `notes`; null removes yours, and one without an author. No customer reads the provider’s.
     */
    note?: string | null;
    /**
     * No update is sent before this. The notice that it is resolved is always sent.
     */
    mutedUntil?: string | null;
};

export type AlertRulePage = {
    items: Array<AlertRule>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type AlertRule = {
    rule: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
    title: string;
    about: Array<'cluster' | 'instance' | 'arbiter' | 'job' | 'service'>;
    why: string;
    remedy: string;
    /**
     * For a cluster or guests that have stopped, only in a maintenance window with `stopsCluster`.
     */
    quietInMaintenance: boolean;
    enabled: boolean;
    severity: 'critical' | 'error' | 'warning' | 'info';
    /**
     * How long the problem must last before an alert is opened; 0 opens it at once. With a stored rule, the message waits no longer than that.
     */
    afterSeconds: number;
    /**
     * How long everything must be healthy before the alert is resolved; 0 resolves it at once.
     */
    resolveAfterSeconds: number;
    /**
     * Where these settings come from.
     */
    source: 'default' | 'everybody' | 'customer';
    default: {
        enabled: boolean;
        severity: 'critical' | 'error' | 'warning' | 'info';
        /**
         * How long the problem must last before an alert is opened; 0 opens it at once. With a stored rule, the message waits no longer than that.
         */
        afterSeconds: number;
        /**
         * How long everything must be healthy before the alert is resolved; 0 resolves it at once.
         */
        resolveAfterSeconds: number;
    };
    /**
     * 0 if nothing is set here.
     */
    version: number;
    updatedAt: string | null;
};

export type AlertRuleSettings = {
    enabled: boolean;
    severity: 'critical' | 'error' | 'warning' | 'info';
    /**
     * How long the problem must last before an alert is opened; 0 opens it at once. With a stored rule, the message waits no longer than that.
     */
    afterSeconds: number;
    /**
     * How long everything must be healthy before the alert is resolved; 0 resolves it at once.
     */
    resolveAfterSeconds: number;
};

export type IncidentPage = {
    items: Array<Incident>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Incident = {
    id: string;
    /**
     * What its cause belongs to. At most one incident with the same key is open.
     */
    key: string;
    state: 'open' | 'resolved';
    /**
     * That of its worst alert, or `error` if it has none.
     */
    severity: 'critical' | 'error' | 'warning' | 'info';
    /**
     * The last one that showed its cause. If that has ended but another fault remains, that of this fault.
     */
    diagnosis: Diagnosis;
    /**
     * null if the cause is the provider’s, such as an arbiter.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    affected: {
        customers: number;
        clusters: number;
        /**
         * At most 50, beginning with those that would not survive another failure.
         */
        first: Array<AffectedCluster>;
    };
    /**
     * What has become of the guests of the nodes that were down. Empty if none were, or they are not known.
     */
    guests: Array<GuestRecovery>;
    /**
     * When the problem began.
     */
    since: string;
    /**
     * When the cause in `diagnosis` began. Later than `since` if it followed another one.
     */
    causeSince: string;
    openedAt: string;
    /**
     * Since when its cause is gone; null while another fault remains. It is resolved a little later.
     */
    clearedAt: string | null;
    resolvedAt: string | null;
    /**
     * As for alerts. merged: the problem is not over, and goes on in another incident.
     */
    resolution: 'healthy' | 'disabled' | 'gone' | 'merged' | null;
    /**
     * Whether its first message was sent. One that ends within its grace period sends none.
     */
    notified: boolean;
    /**
     * Its first message was due, but nobody had subscribed to it.
     */
    hadNoReceiver: boolean;
    /**
     * When the first message is due if the problem lasts. null if it was sent, the problem is over, or a maintenance window covers it.
     */
    notifyAt: string | null;
    ticket: {
        system: string;
        id: string;
        /**
         * As the ticket system has last reported it.
         */
        state?: 'open' | 'closed';
        url?: string;
    } | null;
    /**
     * Who is working on it.
     */
    takenBy: Actor | null;
    takenAt: string | null;
    /**
     * The provider’s latest note; for a customer’s token, the customer’s.
     */
    note: string | null;
    /**
     * The customer’s latest note, for the provider; null for a customer’s token.
     */
    customerNote: string | null;
    /**
     * The last 100 of each side, oldest first. A customer’s token sees only the customer’s.
     */
    notes: Array<Note>;
    mutedUntil: string | null;
    version: number;
};

export type AffectedCluster = {
    customerId: string;
    customerName: string;
    clusterId: string;
    clusterName: string;
    /**
     * Whether it keeps quorum if a node fails now. null if unknown.
     */
    survivesAnotherFailure: boolean | null;
};

export type Note = {
    at: string;
    actor: Actor | null;
    text: string;
    byCustomer: boolean;
};

export type IncidentChange = {
    /**
     * The ticket for this alert; null removes the link.
     */
    ticket?: {
        system: string;
        id: string;
        /**
         * As the ticket system has last reported it.
         */
        state?: 'open' | 'closed';
        url?: string;
    } | null;
    /**
     * true: you are working on it; false: nobody is.
     */
    taken?: boolean;
    /**
     * It is added to the incident’s `notes`; null removes yours, and one without an author. No customer reads the provider’s.
     */
    note?: string | null;
    /**
     * No update is sent before this. The notice that it is resolved is always sent.
     */
    mutedUntil?: string | null;
    /**
     * Removes the note with this `at`, also a colleague’s. The provider and the customer cannot remove each other’s.
     */
    removeNoteAt?: string;
};

export type NewWebhook = {
    name: string;
    /**
     * An https:// URL with a public address. Redirects are not followed.
     */
    url: string;
    /**
     * What the receiver understands. `jira` is Jira Service Management.
     */
    format?: 'umpire' | 'slack' | 'teams' | 'mattermost' | 'discord' | 'pagerduty' | 'jira' | 'ntfy' | 'gotify' | 'alertmanager' | 'zammad' | 'template';
    /**
     * The key or token that the receiver requires. It is encrypted, and never shown again.
     */
    credential?: string;
    options?: WebhookOptions;
    /**
     * Only notices about this customer. Default: notices about all customers.
     */
    customerId?: string;
    /**
     * Default for the format `umpire`: `alert.*`, `report.ready` and `audit.damaged`, and the messages `report.failed` and `restore.digest`. Other formats get `incident.*` in place of `alert.*`, and pagers and ticket systems get no reports. All other events are sent only if you name them.
     */
    events?: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'>;
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest?: boolean;
};

export type WebhookOptions = {
    /**
     * For `template`: the JSON to send, with `{{placeholders}}` in its strings.
     */
    template?: unknown;
    /**
     * For `umpire` and `template`: the header that carries the credential. Default: Authorization.
     */
    header?: string;
    /**
     * For `zammad`: the group of new tickets.
     */
    group?: string;
    /**
     * For `zammad`: the user whom tickets belong to, unless the customer has a reference `zammad`.
     */
    requester?: string;
};

export type RepeatedWebhook = {
    id: string;
    name: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * Its path and query are secret, and shown as "…". Sending this back keeps the URL.
     */
    url: string;
    /**
     * SHA-256 of the whole URL in its normal form, in hexadecimal, for comparing.
     */
    urlDigest: string;
    format: 'umpire' | 'slack' | 'teams' | 'mattermost' | 'discord' | 'pagerduty' | 'jira' | 'ntfy' | 'gotify' | 'alertmanager' | 'zammad' | 'template';
    options: WebhookOptions;
    hasCredential: boolean;
    /**
     * Why the last attempt to send it a message has failed. Only in the list, and only if it has.
     */
    lastFailure?: Finding;
    events: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'> | null;
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest: boolean;
    state: 'active' | 'disabled';
    /**
     * Why Umpire disabled it; null if a user did.
     */
    disabledBy: Finding | null;
    /**
     * When the previous secret stops signing.
     */
    oldSecretUntil: string | null;
    version: number;
    createdAt: string;
    updatedAt: string;
    /**
     * Always null. If you have lost it, call `webhooks.rotateSecret`.
     */
    secret: string | null;
};

export type WebhookWithSecret = {
    id: string;
    name: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * Its path and query are secret, and shown as "…". Sending this back keeps the URL.
     */
    url: string;
    /**
     * SHA-256 of the whole URL in its normal form, in hexadecimal, for comparing.
     */
    urlDigest: string;
    format: 'umpire' | 'slack' | 'teams' | 'mattermost' | 'discord' | 'pagerduty' | 'jira' | 'ntfy' | 'gotify' | 'alertmanager' | 'zammad' | 'template';
    options: WebhookOptions;
    hasCredential: boolean;
    /**
     * Why the last attempt to send it a message has failed. Only in the list, and only if it has.
     */
    lastFailure?: Finding;
    events: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'> | null;
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest: boolean;
    state: 'active' | 'disabled';
    /**
     * Why Umpire disabled it; null if a user did.
     */
    disabledBy: Finding | null;
    /**
     * When the previous secret stops signing.
     */
    oldSecretUntil: string | null;
    version: number;
    createdAt: string;
    updatedAt: string;
    /**
     * whsec_…, for checking signatures. Shown only once.
     */
    secret: string;
};

export type WebhookPage = {
    items: Array<Webhook>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Webhook = {
    id: string;
    name: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * Its path and query are secret, and shown as "…". Sending this back keeps the URL.
     */
    url: string;
    /**
     * SHA-256 of the whole URL in its normal form, in hexadecimal, for comparing.
     */
    urlDigest: string;
    format: 'umpire' | 'slack' | 'teams' | 'mattermost' | 'discord' | 'pagerduty' | 'jira' | 'ntfy' | 'gotify' | 'alertmanager' | 'zammad' | 'template';
    options: WebhookOptions;
    hasCredential: boolean;
    /**
     * Why the last attempt to send it a message has failed. Only in the list, and only if it has.
     */
    lastFailure?: Finding;
    events: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'> | null;
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest: boolean;
    state: 'active' | 'disabled';
    /**
     * Why Umpire disabled it; null if a user did.
     */
    disabledBy: Finding | null;
    /**
     * When the previous secret stops signing.
     */
    oldSecretUntil: string | null;
    version: number;
    createdAt: string;
    updatedAt: string;
};

export type WebhookChange = {
    name?: string;
    /**
     * An https:// URL with a public address. Redirects are not followed.
     */
    url?: string;
    format?: 'umpire' | 'slack' | 'teams' | 'mattermost' | 'discord' | 'pagerduty' | 'jira' | 'ntfy' | 'gotify' | 'alertmanager' | 'zammad' | 'template';
    /**
     * Needed again if the host, the format or the template changes. null removes it.
     */
    credential?: string | null;
    options?: WebhookOptions;
    /**
     * null: `alert.*` or `incident.*`, `report.ready` and `audit.damaged`.
     */
    events?: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'> | null;
    state?: 'active' | 'disabled';
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest?: boolean;
};

export type SecretRotation = {
    /**
     * How long the previous secret keeps signing too; 0 stops it at once.
     */
    overlapHours?: number;
};

export type Delivery = {
    id: string;
    /**
     * The `webhook-id` of the message, the same in every attempt.
     */
    noticeId: string;
    event: 'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed' | 'report.failed' | 'restore.digest' | 'test';
    /**
     * Counts the notices for this receiver.
     */
    sequence: number;
    state: 'pending' | 'delivered' | 'failed' | 'cancelled';
    /**
     * Attempts since the delivery was created or last sent again.
     */
    attempts: number;
    /**
     * null during an attempt and after the delivery has ended.
     */
    nextAttemptAt: string | null;
    /**
     * Whether it has ended, or has failed and waits for a retry.
     */
    canRedeliver: boolean;
    createdAt: string;
    endedAt: string | null;
    log: Array<{
        at: string;
        durationMs: number;
        /**
         * HTTP or SMTP status; null if there was no answer.
         */
        status: number | null;
        /**
         * The beginning of the answer.
         */
        answer: string;
        /**
         * Why the attempt failed.
         */
        finding: Finding | null;
    }>;
};

export type DeliveryPage = {
    items: Array<Delivery>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type NewMailRecipient = {
    /**
     * name@domain.example
     */
    address: string;
    /**
     * Only notices about this customer. Default: notices about all customers.
     */
    customerId?: string;
    /**
     * Default: `incident.*`, `report.ready` and `audit.damaged`. Others are sent only if you name them.
     */
    events?: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'>;
    /**
     * Of mails about incidents. Default: English.
     */
    language?: 'en' | 'fr' | 'de';
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest?: boolean;
};

export type MailRecipient = {
    id: string;
    address: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    events: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'> | null;
    language: 'en' | 'fr' | 'de';
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest: boolean;
    /**
     * Why the last attempt to send it a message has failed. Only in the list, and only if it has.
     */
    lastFailure?: Finding;
    version: number;
    createdAt: string;
};

export type MailRecipientPage = {
    items: Array<MailRecipient>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type MailRecipientChange = {
    /**
     * null: the default.
     */
    events?: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'> | null;
    language?: 'en' | 'fr' | 'de';
    /**
     * Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.
     */
    monthlyTest?: boolean;
};

export type TicketReport = {
    /**
     * From the notice. Needed only to link a new ticket.
     */
    dedupKey?: string;
    ticket: {
        id: string | number;
        /**
         * What people call the ticket, if not its id.
         */
        number?: string | number | null;
        /**
         * Closed, resolved, solved, complete, done, merged and cancelled count as closed.
         */
        state?: string | null;
        url?: string | null;
    };
};

export type Health = {
    status: 'alive';
    version: string;
};

export type Readiness = {
    status: 'ready';
    checked: Array<string>;
};

export type RemoveCluster = {
    /**
     * Only say what would happen.
     */
    dryRun?: boolean;
    /**
     * Change no node, for example to register the cluster again.
     */
    keepKey?: boolean;
};

export type Removal = {
    /**
     * false only in a dry run.
     */
    allowed: boolean;
    /**
     * The clusters that are removed from the records.
     */
    clusterIds: Array<string>;
    /**
     * The certificates that are revoked.
     */
    certificateIds: Array<string>;
    /**
     * What is left behind, or why the request is refused.
     */
    findings: Array<Finding>;
};

export type ForgetCluster = {
    /**
     * Only say what would happen.
     */
    dryRun?: boolean;
    /**
     * Also if the vote is still in use. This can cost a cluster its quorum.
     */
    force?: boolean;
};

export type ForgetArbiter = {
    /**
     * Only say what would happen.
     */
    dryRun?: boolean;
    /**
     * Also if the vote is still in use. This can cost a cluster its quorum.
     */
    force?: boolean;
    /**
     * Also forget the clusters that are registered for this arbiter.
     */
    withClusters?: boolean;
};

export type KeySeparation = {
    /**
     * The customers’ credentials. Each is done when its `rotation` is null.
     */
    items: Array<Credential>;
    /**
     * Why customers were left out.
     */
    findings: Array<Finding>;
};

export type TunnelKeys = {
    /**
     * Of the key in use.
     */
    fingerprint: string;
    /**
     * When the server last switched to new keys.
     */
    replacedAt: string | null;
    /**
     * `installing`: nodes get the new keys, and the server still uses the old ones. `removing`: it has switched, and some nodes still trust the old keys. null: no replacement is under way.
     */
    phase: 'installing' | 'removing' | null;
    /**
     * Those that this phase waits for.
     */
    tunnels: Array<OutdatedTunnel>;
    /**
     * The open ones that the switch waits for, because their commands contain the old key.
     */
    invitations: Array<AwaitedInvitation>;
};

export type OutdatedTunnel = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    hostname: string;
    /**
     * `failed` is tried again every five minutes, and `absent` when it connects. `locked-out`: it refuses the server’s key, and needs `command`.
     */
    state: 'pending' | 'failed' | 'absent' | 'locked-out';
    /**
     * Why it has failed.
     */
    finding: Finding | null;
    /**
     * To be run as root on a node that is locked out.
     */
    command: string | null;
};

export type AwaitedInvitation = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    expiresAt: string;
};

export type TunnelKeySwitch = {
    /**
     * The ids of the tunnels that may be locked out, and of the invitations that may be revoked.
     */
    without: Array<string>;
};

export type TunnelAddress = {
    /**
     * `UMPIRE_TUNNEL_ADDRESS`, with its port.
     */
    address: string;
    /**
     * Those that are not known to use it.
     */
    tunnels: Array<UnmovedTunnel>;
};

export type UnmovedTunnel = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    hostname: string;
    /**
     * Its address. null until a node of an earlier version has been asked.
     */
    calls: string | null;
    /**
     * `failed` is tried again every five minutes, and `absent` when it connects.
     */
    state: 'not-requested' | 'pending' | 'failed' | 'absent';
    /**
     * Why it has failed.
     */
    finding: Finding | null;
};

export type TunnelMove = {
    /**
     * Only the tunnels of this customer.
     */
    customerId?: string;
};

export type Backups = {
    /**
     * overdue: by more than an hour. missing: there is none yet. off: `UMPIRE_BACKUP_DIR` is `off`.
     */
    state: 'ok' | 'overdue' | 'missing' | 'off';
    /**
     * null if Umpire makes no regular backups.
     */
    everyHours: number | null;
    /**
     * The newest backup in `UMPIRE_BACKUP_DIR`, as the process that answers sees it.
     */
    lastAt: string | null;
};

export type Restore = {
    id: string;
    /**
     * backup: the database came from `umpire backup`. hosts: an arbiter knew of later events. request: a person asked.
     */
    cause: 'backup' | 'hosts' | 'request';
    noticedAt: string;
    /**
     * null while the hosts are being read. The change freeze cannot be ended before.
     */
    comparedAt: string | null;
    /**
     * What was changed in the records.
     */
    adopted: Array<Finding>;
    /**
     * What a person has to look at.
     */
    unresolved: Array<Finding>;
    /**
     * Both lists in plain words, and whether to end the change freeze. null until `comparedAt` is set.
     */
    summary: {
        paragraphs: Array<string>;
        findings: Array<Finding>;
        recommendation: string;
    } | null;
    /**
     * The invitations and, with a `hostname`, the tunnels that are refused now. `freeze.release` keeps none.
     */
    suspended: Array<{
        id: string;
        customerId: string;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        customerName: string | null;
        hostname: string | null;
        outsideAddress: string | null;
    }>;
    /**
     * The tokens that are refused now. One with a `clusterId` is that of an agent.
     */
    suspendedTokens: Array<{
        id: string;
        name: string;
        scopes: Array<'read' | 'operate' | 'admin' | 'report'>;
        customerId: string | null;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        customerName: string | null;
        clusterId: string | null;
        /**
         * null if it no longer exists, or the token may not see it.
         */
        clusterName: string | null;
    }>;
};

export type KeptAccess = {
    /**
     * From `suspended` and `suspendedTokens`. Others are ignored.
     */
    ids: Array<string>;
};

export type NewStandby = {
    name: string;
    /**
     * Where Umpire reaches the host by SSH.
     */
    address: string;
    /**
     * The address that nodes dial for their vote; null if that is `address`.
     */
    voteAddress?: string | null;
    sshPort?: number;
    /**
     * The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.
     */
    via?: string | null;
    credentialId: string;
    /**
     * The SSH host key that a person has confirmed.
     */
    hostKeyFingerprint: string;
    /**
     * Whether it gets the key file too. Anyone who gains access to that server can then read every secret.
     */
    copiesKey?: boolean;
};

export type AddedStandby = {
    /**
     * The entry of the standby among the arbiters.
     */
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    name: string;
    /**
     * Warnings.
     */
    findings: Array<Finding>;
};

export type FleetSummary = {
    at: string;
    /**
     * Whether an incident lasts, a vote or a qnetd is not ok, guests are down, a job is frozen, or a change freeze is in force. Votes and qnetds with `isAnnounced` do not count.
     */
    needsAttention: boolean;
    headline: Headline;
    clusters: {
        /**
         * Clusters whose vote is monitored.
         */
        onboarded: number;
        /**
         * Clusters that are only registered. They need no attention.
         */
        withoutVote: number;
        byState: {
            ok: number;
            'at-risk': number;
            lost: number;
            unknown: number;
        };
        /**
         * How many of those that are not ok have `isAnnounced`.
         */
        announced: number;
        /**
         * How many have an open maintenance window, as with `state=in-maintenance`.
         */
        inMaintenance: number;
        byPresence: {
            present: number;
            degraded: number;
            absent: number;
            unknown: number;
        };
    };
    /**
     * Up to ten clusters with problems, most urgent first.
     */
    worst: Array<ClusterInTrouble>;
    /**
     * All active qnetds; null for a customer’s token.
     */
    arbiters: {
        byState: {
            ok: number;
            degraded: number;
            unreachable: number;
            unknown: number;
        };
        notOk: Array<InstanceHealth>;
        /**
         * By arbiter, the qnetds that still run the old program after an upgrade. They vote as before.
         */
        outdated: Array<{
            arbiterId: string;
            instanceIds: Array<string>;
            finding: Finding;
        }>;
    } | null;
    /**
     * The guests that HA has left down since the failure of a node, each such as "VM 100 (mail)".
     */
    guestsDown: Array<GuestsDown>;
    jobs: {
        queued: number;
        running: number;
        frozen: number;
    };
    /**
     * For how many clusters this version of Umpire has files to install. That opens no alert.
     */
    supportFiles: {
        due: number;
        finding: Finding | null;
    };
    /**
     * Names the clusters whose tunnels use a former address. null if none does, and for a customer’s token.
     */
    oldTunnelAddress: Finding | null;
    /**
     * Names the customers that share an SSH key unasked. null if none does, and for a customer’s token.
     */
    sharedKeys: Finding | null;
    /**
     * Says that Umpire’s Node.js gets no more security fixes. null until then, and for a customer’s token.
     */
    endOfLife: Finding | null;
    /**
     * Open alerts by severity.
     */
    alerts: {
        critical: number;
        error: number;
        warning: number;
        info: number;
    };
    notifications: {
        hasMailServer: boolean;
        /**
         * Why nobody would hear of a lost vote; null if somebody would, and for a customer’s token.
         */
        silence: Silence | null;
    };
    /**
     * null for a customer’s token, and unless Umpire’s own server is an arbiter.
     */
    standbyCopy: StandbyCopy | null;
};

export type Headline = {
    /**
     * What to say first. maintenance: the only votes that are not ok have `isAnnounced`.
     */
    kind: 'no_clusters' | 'votes_not_ok' | 'guests_may_run_twice' | 'guests_down' | 'guests_down_and_maintenance' | 'other_trouble_and_maintenance' | 'maintenance' | 'other_trouble' | 'ok';
    severity: 'ok' | 'unknown' | 'warning' | 'error' | 'critical';
    /**
     * Of the guests that are down, or else of the clusters that are not ok, announced, or ok.
     */
    count: number;
};

export type ClusterInTrouble = {
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    name: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    state: VoteState;
    presence: 'present' | 'degraded' | 'absent' | 'unknown';
    /**
     * null before the first check.
     */
    since: string | null;
    /**
     * The reasons, most important first; empty if there were just no recent reports.
     */
    findings: Array<Finding>;
    lossesSurvived: {
        /**
         * With the arbiter’s vote as it is now: a vote that is missing does not count.
         */
        withArbiter: number | null;
        /**
         * If the arbiter fails as well.
         */
        withoutArbiter: number | null;
    };
};

export type InstanceHealth = {
    instanceId: string;
    instance: string;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    arbiter: string;
    /**
     * unknown before the first check, and if the last one is too old.
     */
    state: 'ok' | 'degraded' | 'unreachable' | 'unknown';
    since: string | null;
    clients: number | null;
    /**
     * It stopped being ok in a maintenance window of its arbiter that is still open.
     */
    isAnnounced: boolean;
    findings: Array<Finding>;
};

export type GuestsDown = {
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    guests: Array<string>;
};

export type Silence = {
    reason: 'no_receiver' | 'not_subscribed' | 'failing' | 'disabled' | 'no_mail_server' | 'rule_disabled';
    /**
     * The receiver or the alert rule that the reason is about.
     */
    subject: string | null;
    /**
     * The customers that are affected; null if all are.
     */
    customers: {
        count: number;
        /**
         * The name of the one that the reason is about.
         */
        first: string;
    } | null;
    message: string;
    action: Action;
};

export type StandbyCopy = {
    /**
     * ready: the copy of Umpire and that of each qnetd have passed their tests. copying: not all have yet.
     */
    state: 'none' | 'copying' | 'ready' | 'failing';
    /**
     * Of the standby; null if there is no copy.
     */
    name: string | null;
    /**
     * When the newest backup on the standby was made.
     */
    backupAt: string | null;
    testedAt: string | null;
    /**
     * Whether the standby has the key file.
     */
    hasKey: boolean;
    qnetds: {
        total: number;
        ready: number;
    };
    /**
     * Why it is failing, or a warning.
     */
    finding: Finding | null;
};

export type NewReport = {
    /**
     * `audit`: one archive with all reports and the audit log. It also needs the scope `read`.
     */
    kind: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
    /**
     * By default `pdf`. The kind `audit` is always `zip`.
     */
    format?: 'json' | 'csv' | 'pdf' | 'zip';
    language?: 'en' | 'fr' | 'de';
    /**
     * Adds a table of the requirements for which the report can serve as evidence.
     */
    frameworks?: Array<'iso27001' | 'soc2' | 'nis2'>;
    /**
     * Only this customer. Default: all customers.
     */
    customerId?: string;
    /**
     * In UTC: `2026`, `2026-Q4`, `2026-11`, or the first and last day, as in `2026-11-05..2026-11-20`. If it is not over, it ends now.
     */
    period?: string;
    /**
     * With `to`, instead of `period`.
     */
    from?: string;
    /**
     * Exclusive. Not in the future, and at most 366 days after `from`.
     */
    to?: string;
};

export type Report = {
    id: string;
    kind: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
    format: 'json' | 'csv' | 'pdf' | 'zip';
    language: 'en' | 'fr' | 'de';
    frameworks: Array<'iso27001' | 'soc2' | 'nis2'>;
    /**
     * null: all customers.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    from: string;
    to: string;
    /**
     * In which the days of the period count: that of its schedule, or UTC.
     */
    timeZone: string;
    state: 'queued' | 'running' | 'done' | 'failed';
    /**
     * Why the report failed.
     */
    finding: Finding | null;
    /**
     * Why a scheduled report has reached nobody so far.
     */
    warning: Finding | null;
    fileName: string;
    /**
     * The size of the file; null until it is done.
     */
    bytes: number | null;
    /**
     * Hexadecimal hash of the file.
     */
    sha256: string | null;
    /**
     * The schedule that created the report.
     */
    scheduleId: string | null;
    version: number;
    createdAt: string;
    endedAt: string | null;
};

export type ReportPage = {
    items: Array<Report>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type ReportCustomerPage = {
    items: Array<ReportCustomer>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type ReportCustomer = {
    id: string;
    name: string;
};

export type ReportSignature = {
    reportId: string;
    fileName: string;
    sha256: string;
    algorithm: 'Ed25519';
    keyId: string;
    /**
     * The key of the audit log: SubjectPublicKeyInfo in PEM.
     */
    publicKey: string;
    /**
     * Signature of the file in base64.
     */
    signature: string;
    /**
     * The state of the audit log on which the report is based.
     */
    checkpoint: {
        /**
         * A signed note.
         */
        text: string;
        size: number;
        rootHash: string;
    } | null;
};

export type NewReportSchedule = {
    /**
     * `audit`: one archive with all reports and the audit log. It also needs the scope `read`.
     */
    kind: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
    /**
     * By default `pdf`. The kind `audit` is always `zip`.
     */
    format?: 'json' | 'csv' | 'pdf' | 'zip';
    language?: 'en' | 'fr' | 'de';
    /**
     * Adds a table of the requirements for which the report can serve as evidence.
     */
    frameworks?: Array<'iso27001' | 'soc2' | 'nis2'>;
    /**
     * Only this customer. Default: all customers.
     */
    customerId?: string;
    /**
     * The last complete day, week (from Monday) or month in `timeZone`.
     */
    covers: 'day' | 'week' | 'month';
    /**
     * Minute, hour, day of the month, month and day of the week. `0 6 1 * *`: at 06:00 on the first of every month. Default: at 06:00 after each period.
     */
    cron?: string;
    /**
     * An IANA time zone, such as Europe/Paris.
     */
    timeZone: string;
    /**
     * Who gets the report: webhooks that subscribe to `report.ready`, and mail recipients with the file attached.
     */
    deliver?: Array<'webhook' | 'mail'>;
    /**
     * One report for each customer with an onboarded cluster, sent only to that customer’s own recipients. Skips customers who have their own schedule of this kind and period.
     */
    forEachCustomer?: boolean;
    /**
     * Your company’s name, for all reports. The setting `UMPIRE_REPORTS_ISSUER` outranks it. Not for a customer’s token.
     */
    provider?: string;
};

export type ReportSchedule = {
    id: string;
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * `audit`: one archive with all reports and the audit log. It also needs the scope `read`.
     */
    kind: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
    format: 'json' | 'csv' | 'pdf' | 'zip';
    language: 'en' | 'fr' | 'de';
    frameworks: Array<'iso27001' | 'soc2' | 'nis2'>;
    /**
     * The last complete day, week (from Monday) or month in `timeZone`.
     */
    covers: 'day' | 'week' | 'month';
    /**
     * Minute, hour, day of the month, month and day of the week. `0 6 1 * *`: at 06:00 on the first of every month.
     */
    cron: string;
    /**
     * An IANA time zone, such as Europe/Paris.
     */
    timeZone: string;
    /**
     * Who gets the report: webhooks that subscribe to `report.ready`, and mail recipients with the file attached.
     */
    deliver: Array<'webhook' | 'mail'>;
    /**
     * One report for each customer with an onboarded cluster, sent only to that customer’s own recipients. Skips customers who have their own schedule of this kind and period.
     */
    forEachCustomer: boolean;
    /**
     * Why its next report will reach nobody, or its last one did not.
     */
    warning: Finding | null;
    /**
     * When the next report is created.
     */
    nextAt: string | null;
    version: number;
    createdAt: string;
};

export type ReportSchedulePage = {
    items: Array<ReportSchedule>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
    /**
     * The name that the reports give for their provider.
     */
    provider: string | null;
};

export type ReportScheduleChange = {
    /**
     * `audit`: one archive with all reports and the audit log. It also needs the scope `read`.
     */
    kind?: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
    /**
     * By default `pdf`. The kind `audit` is always `zip`.
     */
    format?: 'json' | 'csv' | 'pdf' | 'zip';
    language?: 'en' | 'fr' | 'de';
    frameworks?: Array<'iso27001' | 'soc2' | 'nis2'>;
    /**
     * The last complete day, week (from Monday) or month in `timeZone`.
     */
    covers?: 'day' | 'week' | 'month';
    /**
     * null: the default, which follows `covers`.
     */
    cron?: string | null;
    /**
     * An IANA time zone, such as Europe/Paris.
     */
    timeZone?: string;
    /**
     * Who gets the report: webhooks that subscribe to `report.ready`, and mail recipients with the file attached.
     */
    deliver?: Array<'webhook' | 'mail'>;
};

export type NewErasure = {
    /**
     * The customer’s name, as a safeguard against a wrong id.
     */
    name: string;
};

export type Erasure = {
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    erasedAt: string;
    /**
     * The number of rows in each table that this run deleted or overwrote.
     */
    erased: {
        [key: string]: number;
    };
    /**
     * The number of other runs of this erasure that were interrupted or ran at the same time. `erased` does not include their rows.
     */
    otherRuns: number;
    /**
     * What is kept, and why.
     */
    kept: Array<{
        table: string;
        because: string;
    }>;
};

export type FleetToApply = {
    fleet: Fleet;
    /**
     * Only list the changes.
     */
    dryRun?: boolean;
    /**
     * The `outline` of a dry run. If any other change is needed now, the answer is 409 `fleet_changed`.
     */
    confirmed?: Array<string>;
};

/**
 * The content of a fleet file. Numbers, true and false may also be text.
 */
export type Fleet = {
    credentials?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        user: string;
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        shared?: boolean;
        privateKey?: string;
    }>;
    jumpHosts?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        address: string;
        sshPort?: number;
        /**
         * Its name. By default, a customer’s new hosts get a key of their own.
         */
        credential?: string;
        hostKey?: string;
    }>;
    arbiters?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        address: string;
        sshPort?: number;
        /**
         * Its name. By default, a customer’s new hosts get a key of their own.
         */
        credential?: string;
        hostKey?: string;
        voteAddress?: string;
        /**
         * The name of a jump host, the id of a tunnel, or `direct`.
         */
        via?: string;
        isolation?: 'shared' | 'per-customer';
        standbyFor?: string;
    }>;
    customers?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        refs?: Array<string>;
        requiresApproval?: boolean;
        clusters?: Array<{
            name: string;
            /**
             * Only to tell apart stored records that have the same name.
             */
            id?: string;
            /**
             * Another one than on record gives the jobs that move the cluster.
             */
            arbiter: string;
            kind: 'pve' | 'corosync';
            /**
             * Replaces all of its tags.
             */
            tags?: Array<string>;
            /**
             * true gives the jobs for its vote, if it has none.
             */
            onboarded?: boolean;
            nodes: Array<{
                address: string;
                sshPort?: number;
                /**
                 * Its name. By default, a customer’s new hosts get a key of their own.
                 */
                credential?: string;
                hostKey?: string;
                /**
                 * The name of a jump host, the id of a tunnel, or `direct`.
                 */
                via?: string;
            }>;
        }>;
    }>;
    maintenanceWindows?: Array<{
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        /**
         * As `customer/name`, or its id.
         */
        cluster?: string;
        arbiter?: string;
        from: string;
        to: string;
        reason: string;
        stopsCluster?: boolean;
        allowsRenewals?: boolean;
    }>;
    webhooks?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        /**
         * Needed only for a new webhook.
         */
        url?: string;
        format?: 'umpire' | 'slack' | 'teams' | 'mattermost' | 'discord' | 'pagerduty' | 'jira' | 'ntfy' | 'gotify' | 'alertmanager' | 'zammad' | 'template';
        credential?: string;
        options?: {
            /**
             * JSON, as text.
             */
            template?: string;
            header?: string;
            group?: string;
            requester?: string;
        };
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        events?: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'>;
        enabled?: boolean;
        monthlyTest?: boolean;
    }>;
    renewalPolicies?: Array<{
        certificates: 'client' | 'server';
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        validityMinutes: number;
        /**
         * By default a third of the validity.
         */
        renewBeforeMinutes?: number;
    }>;
    /**
     * They replace the schedules of the same customer, cluster or arbiter, or those for everything.
     */
    rotationSchedules?: Array<{
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        /**
         * As `customer/name`, or its id.
         */
        cluster?: string;
        arbiter?: string;
        cron: string;
        timeZone: string;
        durationMinutes: number;
        reason: string;
    }>;
    /**
     * They replace the schedules with the same `customer`, `kind`, `covers` and `forEachCustomer`.
     */
    reportSchedules?: Array<{
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        kind: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
        covers: 'day' | 'week' | 'month';
        cron: string;
        timeZone: string;
        /**
         * By default `pdf`. The kind `audit` is always `zip`.
         */
        format?: 'json' | 'csv' | 'pdf' | 'zip';
        language?: 'en' | 'fr' | 'de';
        frameworks?: Array<'iso27001' | 'soc2' | 'nis2'>;
        deliver?: Array<'webhook' | 'mail'>;
        forEachCustomer?: boolean;
        provider?: string;
    }>;
    alertRules?: Array<{
        rule: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        enabled?: boolean;
        severity?: 'critical' | 'error' | 'warning' | 'info';
        afterSeconds?: number;
        resolveAfterSeconds?: number;
    }>;
};

export type AppliedFleet = {
    /**
     * Those that were made, or would be. Empty if the fleet matches.
     */
    changes: Array<FleetChange>;
    /**
     * What the plan says, one statement a line. Send it back unchanged as `confirmed`; its wording may change.
     */
    outline: Array<string>;
    /**
     * The number of changes for which there was no time. Send the request again until it is 0.
     */
    remaining: number;
    /**
     * Such as the public keys that were generated.
     */
    findings: Array<Finding>;
};

export type FleetChange = {
    /**
     * `job` changes hosts, which this request never does.
     */
    action: 'add' | 'change' | 'job';
    what: string;
    details?: string;
    /**
     * Its place in the request, such as `fleet.customers.2`.
     */
    entry: string;
    /**
     * Bodies for `jobs.create`, to run one after the other. Not in a dry run, or while changes remain.
     */
    jobs?: Array<FleetJob>;
};

export type FleetJob = {
    kind: 'prepare-arbiter';
    arbiterId: string;
    options: {
        customerId?: string;
    };
} | {
    kind: 'onboard';
    clusterId: string;
} | {
    kind: 'reconcile';
    clusterId: string;
    options: {
        toArbiterId: string;
    };
};

export type ExportedFleet = {
    credentials?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        user: string;
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        shared?: boolean;
        privateKey?: string;
    }>;
    jumpHosts?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        address: string;
        sshPort?: number;
        /**
         * Its name. By default, a customer’s new hosts get a key of their own.
         */
        credential?: string;
        hostKey?: string;
    }>;
    arbiters?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        address: string;
        sshPort?: number;
        /**
         * Its name. By default, a customer’s new hosts get a key of their own.
         */
        credential?: string;
        hostKey?: string;
        voteAddress?: string;
        /**
         * The name of a jump host, the id of a tunnel, or `direct`.
         */
        via?: string;
        isolation?: 'shared' | 'per-customer';
        standbyFor?: string;
    }>;
    customers?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        refs?: Array<string>;
        requiresApproval?: boolean;
        clusters?: Array<{
            name: string;
            /**
             * Only to tell apart stored records that have the same name.
             */
            id?: string;
            /**
             * Another one than on record gives the jobs that move the cluster.
             */
            arbiter: string;
            kind: 'pve' | 'corosync';
            /**
             * Replaces all of its tags.
             */
            tags?: Array<string>;
            /**
             * true gives the jobs for its vote, if it has none.
             */
            onboarded?: boolean;
            nodes: Array<{
                address: string;
                sshPort?: number;
                /**
                 * Its name. By default, a customer’s new hosts get a key of their own.
                 */
                credential?: string;
                hostKey?: string;
                /**
                 * The name of a jump host, the id of a tunnel, or `direct`.
                 */
                via?: string;
            }>;
        }>;
    }>;
    maintenanceWindows?: Array<{
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        /**
         * As `customer/name`, or its id.
         */
        cluster?: string;
        arbiter?: string;
        from: string;
        to: string;
        reason: string;
        stopsCluster?: boolean;
        allowsRenewals?: boolean;
    }>;
    webhooks?: Array<{
        name: string;
        /**
         * Only to tell apart stored records that have the same name.
         */
        id?: string;
        /**
         * Needed only for a new webhook.
         */
        url?: string;
        format?: 'umpire' | 'slack' | 'teams' | 'mattermost' | 'discord' | 'pagerduty' | 'jira' | 'ntfy' | 'gotify' | 'alertmanager' | 'zammad' | 'template';
        credential?: string;
        options?: {
            /**
             * JSON, as text.
             */
            template?: string;
            header?: string;
            group?: string;
            requester?: string;
        };
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        events?: Array<'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed'>;
        enabled?: boolean;
        monthlyTest?: boolean;
    }>;
    renewalPolicies?: Array<{
        certificates: 'client' | 'server';
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        validityMinutes: number;
        /**
         * By default a third of the validity.
         */
        renewBeforeMinutes?: number;
    }>;
    /**
     * They replace the schedules of the same customer, cluster or arbiter, or those for everything.
     */
    rotationSchedules?: Array<{
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        /**
         * As `customer/name`, or its id.
         */
        cluster?: string;
        arbiter?: string;
        cron: string;
        timeZone: string;
        durationMinutes: number;
        reason: string;
    }>;
    /**
     * They replace the schedules with the same `customer`, `kind`, `covers` and `forEachCustomer`.
     */
    reportSchedules?: Array<{
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        kind: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
        covers: 'day' | 'week' | 'month';
        cron: string;
        timeZone: string;
        /**
         * By default `pdf`. The kind `audit` is always `zip`.
         */
        format?: 'json' | 'csv' | 'pdf' | 'zip';
        language?: 'en' | 'fr' | 'de';
        frameworks?: Array<'iso27001' | 'soc2' | 'nis2'>;
        deliver?: Array<'webhook' | 'mail'>;
        forEachCustomer?: boolean;
        provider?: string;
    }>;
    alertRules?: Array<{
        rule: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
        /**
         * The name, a reference or the id of a customer.
         */
        customer?: string;
        enabled?: boolean;
        severity?: 'critical' | 'error' | 'warning' | 'info';
        afterSeconds?: number;
        resolveAfterSeconds?: number;
    }>;
};

export type ClusterWithVotePage = {
    items: Array<ClusterWithVote>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
    /**
     * How many match, on all pages.
     */
    total: number;
};

export type ClusterWithVote = {
    id: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * The qnetd of that arbiter which serves it.
     */
    instanceId: string;
    name: string;
    kind: 'pve' | 'corosync';
    /**
     * Always empty for a customer’s token.
     */
    tags: Array<string>;
    state: 'registered' | 'onboarded';
    device: {
        algorithm: 'ffsplit' | 'lms';
        votes: number;
    } | null;
    /**
     * Whether its nodes run only what a person has signed.
     */
    restricted: boolean;
    nodes: Array<Node>;
    /**
     * Warnings about this entry, such as a node that is also in another cluster.
     */
    findings: Array<Finding>;
    version: number;
    createdAt: string;
    updatedAt: string;
    /**
     * null unless it is onboarded.
     */
    vote: VoteSummary | null;
};

export type VoteSummary = {
    state: VoteState;
    /**
     * null until the cluster is onboarded and has been read.
     */
    since: string | null;
    findings: Array<Finding>;
    /**
     * Each is null if no node has a fresh view.
     */
    votes: VoteCount;
    /**
     * How many more nodes the cluster can lose, whichever they are. null if unknown, or without quorum.
     */
    lossesSurvived: {
        /**
         * With the arbiter’s vote as it is now: a vote that is missing does not count.
         */
        withArbiter: number | null;
        /**
         * If the arbiter fails as well.
         */
        withoutArbiter: number | null;
    };
    /**
     * Whether the external vote is there.
     */
    presence: 'present' | 'degraded' | 'absent' | 'unknown';
    /**
     * null if nothing is wrong.
     */
    diagnosis: Diagnosis | null;
    /**
     * Of its worst alert whose problem lasts; null if that is only a warning. Its vote may still be ok.
     */
    alertSeverity: 'critical' | 'error' | null;
    /**
     * It stopped being ok in a maintenance window that is still open, so it needs no attention. A lost quorum needs one with `stopsCluster`. Never with two votes or an `alertSeverity`.
     */
    isAnnounced: boolean;
};

export type Field = {
    arbiters: Array<FieldBlock>;
};

export type FieldBlock = {
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    total: number;
    notOk: Array<FieldMark>;
    /**
     * Their vote is ok, but they have an `alertSeverity`.
     */
    okWithAlert: Array<FieldMark>;
};

export type FieldMark = {
    /**
     * Its place from 0. A customer's clusters are next to each other.
     */
    at: number;
    id: string;
    name: string;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    state: VoteState;
    /**
     * Of its worst alert whose problem lasts; null if that is only a warning. Its vote may still be ok.
     */
    alertSeverity: 'critical' | 'error' | null;
};

export type Hits = {
    items: Array<Hit>;
};

export type Hit = {
    type: 'cluster' | 'customer' | 'arbiter';
    id: string;
    name: string;
    /**
     * The owner of a cluster.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    match: 'exact' | 'prefix' | 'part';
    by: 'name' | 'node' | 'address' | 'reference' | 'ticket' | 'id';
};

export type Event = {
    event: 'vote';
    data: ClusterWithVote;
} | {
    event: 'cluster';
    data: ClusterWithVote;
} | {
    event: 'customer';
    data: Customer;
} | {
    event: 'arbiter';
    data: Arbiter;
} | {
    event: 'job';
    data: Job;
} | {
    event: 'alert';
    data: Alert;
} | {
    event: 'incident';
    data: Incident;
} | {
    event: 'approval';
    data: Approval;
} | {
    event: 'freeze';
    data: Freeze;
} | {
    event: 'reboot-lock';
    data: RebootLock;
} | {
    event: 'audit';
    data: AuditEvent;
} | {
    event: 'changed';
    data: {
        type: 'vote' | 'cluster' | 'customer' | 'arbiter' | 'job' | 'alert' | 'incident' | 'approval' | 'freeze' | 'reboot-lock' | 'audit';
        id: string;
    };
} | {
    event: 'deleted';
    data: {
        type: 'vote' | 'cluster' | 'customer' | 'arbiter' | 'job' | 'alert' | 'incident' | 'approval' | 'freeze' | 'reboot-lock' | 'audit';
        id: string;
    };
} | {
    event: 'resync';
    data: {
        [key: string]: unknown;
    };
};

export type FoundVote = {
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    vote: Vote;
    check: MonitoringCheck;
};

export type MonitoringCheck = {
    /**
     * A fault that a maintenance window has announced is `ok`. A lost quorum needs one with `stopsCluster`.
     */
    status: 'critical' | 'warning' | 'unknown' | 'ok';
    /**
     * One line for people. It can contain names, so escape it.
     */
    summary: string;
};

export type FleetCheck = {
    /**
     * A fault that a maintenance window has announced is `ok`. A lost quorum needs one with `stopsCluster`.
     */
    status: 'critical' | 'warning' | 'unknown' | 'ok';
    /**
     * One line for people. It can contain names, so escape it.
     */
    summary: string;
    /**
     * How many onboarded clusters were checked.
     */
    total: number;
    /**
     * What no vote shows: that Umpire is not ready, and incidents such as an expired certificate, unless they are muted, within their grace period, or about guests.
     */
    others: MonitoringCheck;
    /**
     * Each onboarded cluster, the most urgent first.
     */
    items: Array<ClusterCheck>;
};

export type ClusterCheck = {
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * A fault that a maintenance window has announced is `ok`. A lost quorum needs one with `stopsCluster`.
     */
    status: 'critical' | 'warning' | 'unknown' | 'ok';
    /**
     * One line for people. It can contain names, so escape it.
     */
    summary: string;
    /**
     * What to do; null while the status is `ok`.
     */
    next: string | null;
    state: VoteState;
    /**
     * Each is null if no node has a fresh view.
     */
    votes: VoteCount;
    /**
     * How many more nodes the cluster can lose, whichever they are. null if unknown, or without quorum.
     */
    lossesSurvived: {
        /**
         * With the arbiter’s vote as it is now: a vote that is missing does not count.
         */
        withArbiter: number | null;
        /**
         * If the arbiter fails as well.
         */
        withoutArbiter: number | null;
    };
};

export type FleetDays = {
    /**
     * When the first day began. The last one ends now.
     */
    from: string;
    clusters: Array<{
        id: string;
        /**
         * Oldest first; null before the history of the cluster begins.
         */
        days: Array<'ok' | 'at-risk' | 'lost' | 'unknown' | null>;
    }>;
};

export type StatusPageLinks = {
    /**
     * For a link or an iframe. Add `&language=de` or `fr` to set the language.
     */
    pageUrl: string;
    /**
     * An SVG image.
     */
    badgeUrl: string;
};

export type StatusPage = {
    /**
     * null if the customer has no page.
     */
    sharedAt: string | null;
};

export type ClusterCounts = {
    items: Array<{
        customerId: string;
        /**
         * `registered`: not onboarded.
         */
        state: 'ok' | 'at-risk' | 'lost' | 'unknown' | 'registered';
        clusters: number;
    }>;
};

export type ActivityPage = {
    items: Array<Activity>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type Activity = {
    id: string;
    /**
     * Its position in the log: 0, 1, 2 … without gaps.
     */
    seq: number;
    /**
     * The hash of its leaf in the log’s Merkle tree, in base64; see /manual/formats#the-audit-log.
     */
    leafHash: string;
    at: string;
    kind: 'customer.created' | 'customer.changed' | 'customer.deleted' | 'customer.removal-begun' | 'customer.erasure-begun' | 'status-page.shared' | 'status-page.withdrawn' | 'customer.erased' | 'token.created' | 'token.revoked' | 'token.rotated' | 'sign-in-link.created' | 'sign-in-link.used' | 'request.refused' | 'request.refusals-counted' | 'subject.refused' | 'subject.admitted' | 'approval.asked' | 'approval.approved' | 'approval.rejected' | 'approval.refused' | 'agent-token.created' | 'agent-token.revoked' | 'ssh-credential.created' | 'ssh-credential.changed' | 'ssh-credential.deleted' | 'ssh-credential.rotation-begun' | 'ssh-credential.rotation-cancelled' | 'ssh-credential.key-switched' | 'ssh-credential.rotation-ended' | 'ssh-credential.host-change-begun' | 'node.added' | 'node.changed' | 'node.deleted' | 'node.key-removed' | 'node.access-left' | 'jump-host.registered' | 'jump-host.changed' | 'jump-host.deleted' | 'host-key.seen' | 'host-key.confirmed' | 'invitation.created' | 'invitation.revoked' | 'tunnel.enrolled' | 'tunnel.process-logged-in' | 'tunnel.removal-begun' | 'tunnel.deleted' | 'tunnel.key-change-begun' | 'tunnel.keys-changed' | 'tunnel.move-requested' | 'tunnel.moved' | 'tunnel-keys.replacement-begun' | 'tunnel-keys.retried' | 'tunnel-keys.switched' | 'signer.added' | 'signer.removed' | 'routine-scripts.signed' | 'access-window.opened' | 'access-window.closed' | 'arbiter.registered' | 'arbiter.changed' | 'arbiter.stop-ordered' | 'arbiter.deleted' | 'standby-copy.requested' | 'instance.prepared' | 'instance.created' | 'instance.deleted' | 'instance.unprepared' | 'instance.firewalled' | 'instance.opened' | 'instance.redirected' | 'proofs.started' | 'proofs.ended' | 'ca.created' | 'ca.found' | 'ca.issuing' | 'ca.issuing-withdrawn' | 'ca.distrusted' | 'ca.key-shredded' | 'ca.key-left-in-token' | 'sealing.rekey-begun' | 'sealing.rekeyed' | 'sealing.key-lost' | 'cluster.registered' | 'cluster.changed' | 'cluster.deleted' | 'cluster.forgotten' | 'cluster.guest-not-needed' | 'cluster.guest-needed' | 'cluster.guest-confirmed' | 'cluster.guest-unconfirmed' | 'cluster.moved' | 'cluster.followed' | 'cluster.onboarded' | 'cluster.reconciled' | 'cluster.device-removed' | 'cluster.offboarded' | 'cluster.device-restored' | 'cluster.restricted' | 'cluster.restriction-lifted' | 'node.leftovers-cleared' | 'certificate.reserved' | 'certificate.issued' | 'certificate.installed' | 'certificate.superseded' | 'certificate.discarded' | 'certificate.revoked' | 'certificate.revocation-ordered' | 'certificate.revocation-withdrawn' | 'certificate.revocation-found' | 'certificate.expired' | 'certificate.seen' | 'revocation-list.outdated' | 'revocation-list.signed' | 'job.requested' | 'job.ended' | 'job.cancelled' | 'job.retried' | 'job.undo-requested' | 'job.abandoned' | 'job.taken-over' | 'step.started' | 'step.undo-started' | 'onboarding.created' | 'onboarding.changed' | 'onboarding.deleted' | 'maintenance.planned' | 'maintenance.ended' | 'maintenance.cancelled' | 'reboot-lock.draining' | 'reboot-lock.granted' | 'reboot-lock.returning' | 'reboot-lock.released' | 'reboot-lock.failed' | 'reboot-lock.broken' | 'freeze.set' | 'freeze.released' | 'backup.requested' | 'restore.noticed' | 'restore.compared' | 'restore.access-kept' | 'webhook.created' | 'webhook.changed' | 'webhook.deleted' | 'webhook.secret-rotated' | 'webhook.test-requested' | 'webhook.disabled' | 'mail-recipient.created' | 'mail-recipient.changed' | 'mail-recipient.deleted' | 'mail-recipient.test-requested' | 'delivery.requested-again' | 'alert.opened' | 'alert.updated' | 'alert.resolved' | 'alert.ticket-changed' | 'alert.taken' | 'alert.given-back' | 'alert.note-changed' | 'alert.guests-checked' | 'alert.muted' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'incident.ticket-changed' | 'incident.taken' | 'incident.given-back' | 'incident.note-changed' | 'incident.muted' | 'alert-rule.set' | 'alert-rule.reset' | 'campaign.started' | 'campaign.member-begun' | 'campaign.phase-begun' | 'campaign.stopped' | 'campaign.paused' | 'campaign.resumed' | 'campaign.aborted' | 'campaign.done' | 'renewal-policy.set' | 'renewal-policy.reset' | 'rotation-schedule.created' | 'rotation-schedule.deleted' | 'rotation.asked' | 'report.requested' | 'report.deleted' | 'report-schedule.created' | 'report-schedule.changed' | 'report-schedule.deleted' | 'conformance.changed' | 'vote.changed';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    actor: Actor;
    data: {
        [key: string]: unknown;
    };
    /**
     * `data` for people: each value, or `old → new`. `text` is null for a secret or a note that has changed.
     */
    details: Array<{
        field: string;
        text: string | null;
        /**
         * The name of a changed field in the dashboard’s forms.
         */
        label?: {
            en: string;
            de: string;
            fr: string;
        };
    }>;
    /**
     * The cluster that the event or its job, alert or incident is about.
     */
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    /**
     * The arbiter that the event or its job, alert or incident is about.
     */
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * The job that was requested or told something. `audit.list` has its steps.
     */
    jobId: string | null;
};

export type Briefing = {
    /**
     * How far it looks back, and how far ahead.
     */
    days: number;
    /**
     * The incidents that have ended, and of which people were told.
     */
    notified: EndedIncidents;
    /**
     * Those that ended before a message was due.
     */
    silent: EndedIncidents;
    /**
     * The maintenance windows that are open, or about to open.
     */
    maintenance: {
        total: number;
        /**
         * The three that end first.
         */
        first: Array<MaintenanceWindow>;
    };
    renewals: {
        /**
         * Clusters and qnetds whose certificates are due, or about to be. Umpire renews them.
         */
        due: number;
        /**
         * Those whose last rotation was refused or undone.
         */
        failing: number;
    };
    /**
     * null for a customer’s token.
     */
    backups: Backups | null;
    /**
     * What would notice that Umpire has stopped; null for a customer’s token.
     */
    watcher: Watcher | null;
};

export type EndedIncidents = {
    total: number;
    /**
     * The three that ended last.
     */
    first: Array<Incident>;
};

export type Watcher = {
    /**
     * heartbeat: the watcher at `UMPIRE_HEARTBEAT_URL` took the last beat. failing: it did not get it. metrics: `/metrics` was fetched in the last five minutes. unknown: the process that answers has sent no beat, but another may.
     */
    state: 'heartbeat' | 'metrics' | 'failing' | 'unknown' | 'none';
    /**
     * Why the beat fails.
     */
    problem: string | null;
};

export type Timeline = {
    /**
     * Oldest first.
     */
    items: Array<TimelineEntry>;
    /**
     * False if there were too many entries of one kind, and some are left out.
     */
    complete: boolean;
};

export type TimelineEntry = {
    at: string;
    kind: 'job.began' | 'event.began' | 'alert.began' | 'vote.changed' | 'incident.opened' | 'incident.taken' | 'incident.given-back' | 'incident.note-changed' | 'incident.ticket-changed' | 'incident.muted' | 'alert.guests-checked' | 'event.ended' | 'alert.ended' | 'vote.ok' | 'job.ended' | 'incident.resolved' | 'message';
    /**
     * check: Umpire saw it on a host. journal: a node logged it. umpire: it was done in or by Umpire.
     */
    source: 'check' | 'journal' | 'umpire';
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    /**
     * For `event.began` and `event.ended`.
     */
    event?: ClusterEvent;
    /**
     * For `vote.changed`: what is new since the last change.
     */
    findings?: Array<Finding>;
    alert?: {
        id: string;
        rule: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
        summary: string;
    };
    message?: {
        event: 'alert.opened' | 'alert.updated' | 'alert.resolved' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'audit.events' | 'audit.checkpoint' | 'audit.damaged' | 'report.ready' | 'job.ended' | 'onboarding.done' | 'campaign.ended' | 'certificate.renewed' | 'approval.requested' | 'reboot-lock.changed' | 'report.failed' | 'restore.digest' | 'test';
        state: 'pending' | 'delivered' | 'failed' | 'cancelled';
        channel: 'webhook' | 'mail';
        /**
         * The mail address, or the webhook’s name. null without the scope `admin`.
         */
        recipient: string | null;
    };
    job?: {
        id: string;
        kind: 'prepare-arbiter' | 'retire-instance' | 'firewall' | 'onboard' | 'offboard' | 'move' | 'rotate' | 'verify' | 'install-agent' | 'remove-agent' | 'revoke' | 'trust-ca' | 'distrust-ca' | 'reconcile' | 'prove-arbiter' | 'sync-standby' | 'redirect' | 'start-device' | 'restrict' | 'drain-node' | 'return-node';
        options: {
            [key: string]: unknown;
        };
        state: 'queued' | 'running' | 'done' | 'undone' | 'frozen' | 'cancelled';
    };
    /**
     * Who did it, or requested the job.
     */
    actor?: Actor | null;
    /**
     * As for alerts. merged: the problem is not over, and goes on in another incident.
     */
    resolution?: 'healthy' | 'disabled' | 'gone' | 'merged' | null;
    /**
     * For `incident.ticket-changed`; null if the link was removed.
     */
    ticket?: string | null;
    /**
     * For `incident.note-changed`, unless it was removed or is not for this reader.
     */
    note?: string;
    /**
     * For `incident.muted`; null if muting was ended.
     */
    until?: string | null;
};

export type FleetStatus = {
    /**
     * As in `summary`, or Umpire is not ready.
     */
    needsAttention: boolean;
    /**
     * The findings of `/readyz`. No incident reports these.
     */
    notReady: Array<Finding>;
    summary: FleetSummary;
    freeze: Freeze;
    /**
     * The open ones: the most severe first, and last those that are over.
     */
    incidents: Array<Incident>;
    /**
     * The clusters that are not ok and have no incident for it, by their diagnosis.
     */
    troubles: Array<Trouble>;
    /**
     * Those that are not ok, unless an incident or a diagnosis already says so.
     */
    qnetds: Array<InstanceHealth>;
    /**
     * All that are not ok, the most urgent first.
     */
    clusters?: Array<ClusterWithVote>;
    /**
     * The recent onboardings by invitation that are unfinished.
     */
    invitations: Array<Onboarding>;
    waiting: Array<WaitingCluster>;
    /**
     * Those that wait for a decision.
     */
    approvals: Array<Approval>;
    /**
     * Those that are held, oldest first. An overdue one also is an incident.
     */
    rebootLocks: Array<RebootLock>;
};

export type Trouble = {
    total: number;
    /**
     * At most 5, the most urgent first.
     */
    first: Array<ClusterWithVote>;
    /**
     * Those of `first` for which a maintenance window is open.
     */
    inMaintenance: Array<string>;
};

export type HistoryRowPage = {
    items: Array<HistoryRow>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type HistoryRow = {
    /**
     * When the event or the lock began, or else the last cause of the incident.
     */
    from: string;
    /**
     * null while it lasts.
     */
    to: string | null;
    /**
     * null for a reboot lock, and for an incident that no event shows, such as a full disk.
     */
    event: ClusterEvent | null;
    /**
     * The one that is about the event; of several, one that has sent a message. null if there was none.
     */
    incident: IncidentInHistory | null;
    /**
     * A lock has a row of its own, without an event or an incident.
     */
    rebootLock: RebootLock | null;
};

export type IncidentInHistory = {
    id: string;
    /**
     * What its cause belongs to. At most one incident with the same key is open.
     */
    key: string;
    state: 'open' | 'resolved';
    /**
     * That of its worst alert, or `error` if it has none.
     */
    severity: 'critical' | 'error' | 'warning' | 'info';
    /**
     * The last one that showed its cause. If that has ended but another fault remains, that of this fault.
     */
    diagnosis: Diagnosis;
    /**
     * null if the cause is the provider’s, such as an arbiter.
     */
    customerId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    clusterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    arbiterId: string | null;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * When the problem began.
     */
    since: string;
    /**
     * When the cause in `diagnosis` began. Later than `since` if it followed another one.
     */
    causeSince: string;
    openedAt: string;
    /**
     * Since when its cause is gone; null while another fault remains. It is resolved a little later.
     */
    clearedAt: string | null;
    resolvedAt: string | null;
    /**
     * As for alerts. merged: the problem is not over, and goes on in another incident.
     */
    resolution: 'healthy' | 'disabled' | 'gone' | 'merged' | null;
    /**
     * Whether its first message was sent. One that ends within its grace period sends none.
     */
    notified: boolean;
    /**
     * Its first message was due, but nobody had subscribed to it.
     */
    hadNoReceiver: boolean;
    /**
     * When the first message is due if the problem lasts. null if it was sent, the problem is over, or a maintenance window covers it.
     */
    notifyAt: string | null;
    ticket: {
        system: string;
        id: string;
        /**
         * As the ticket system has last reported it.
         */
        state?: 'open' | 'closed';
        url?: string;
    } | null;
    /**
     * Who is working on it.
     */
    takenBy: Actor | null;
    takenAt: string | null;
    /**
     * The provider’s latest note; for a customer’s token, the customer’s.
     */
    note: string | null;
    /**
     * The customer’s latest note, for the provider; null for a customer’s token.
     */
    customerNote: string | null;
    /**
     * The last 100 of each side, oldest first. A customer’s token sees only the customer’s.
     */
    notes: Array<Note>;
    mutedUntil: string | null;
    version: number;
};

export type RemoveCustomer = {
    /**
     * Also if a cluster still has its vote. A dry run does not need it.
     */
    offboard?: boolean;
    /**
     * Also purge the packages that the onboarding installed.
     */
    removePackages?: boolean;
    /**
     * The arbiter is permanently dead, so nothing is done on it.
     */
    arbiterGone?: boolean;
    /**
     * Answer with the plan (200), and change nothing.
     */
    dryRun?: boolean;
    /**
     * The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.
     */
    confirmed?: Array<string>;
};

export type CustomerRemovalPlan = {
    /**
     * false if the plan of one cluster is refused.
     */
    allowed: boolean;
    clusters: Array<{
        clusterId: string;
        name: string;
        allowed: boolean;
        findings: Array<Finding>;
        /**
         * null if it has no vote.
         */
        offboarding: Plan | null;
    }>;
    /**
     * The customer’s qnetd on each is retired.
     */
    arbiters: Array<{
        id: string;
        name: string;
    }>;
    /**
     * What else is deleted, such as tokens.
     */
    access: Array<{
        noun: string;
        count: number;
    }>;
    /**
     * What the plan says, one statement a line. Send it back unchanged as `confirmed`; its wording may change.
     */
    outline: Array<string>;
};

export type CustomerRemoval = {
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * `waiting`: it goes on when a person has decided the `approvals`, or continued its frozen job. `stopped`: fix what `findings` says, and repeat the request.
     */
    state: 'running' | 'waiting' | 'stopped' | 'done';
    /**
     * Those that it has started.
     */
    jobs: Array<JobSummary>;
    /**
     * Those that it waits for.
     */
    approvals: Array<Approval>;
    deletedClusters: Array<{
        id: string;
        name: string;
        /**
         * What stays on its nodes.
         */
        findings: Array<Finding>;
    }>;
    /**
     * What stays on other hosts, for people.
     */
    leftOnHosts: Array<string>;
    /**
     * Why it has stopped.
     */
    findings: Array<Finding>;
};

export type RenewalPolicyPage = {
    items: Array<RenewalPolicy>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
};

export type RenewalPolicy = {
    certificates: 'client' | 'server';
    /**
     * How long a certificate is valid: 60 (an hour) to 1188000 (825 days). 525600 is a year, 20160 is two weeks.
     */
    validityMinutes: number;
    /**
     * The renewal window: how long before it expires a certificate is renewed at the latest. null means a third of its validity. At most three quarters of the validity; at least a sixth of it, or a week.
     */
    renewBeforeMinutes: number | null;
    /**
     * The renewal window in force. Renewals are spread over a tenth of the validity before it.
     */
    windowMinutes: number;
    /**
     * Where the settings in force come from.
     */
    source: 'default' | 'everybody' | 'customer';
    default: {
        /**
         * How long a certificate is valid: 60 (an hour) to 1188000 (825 days). 525600 is a year, 20160 is two weeks.
         */
        validityMinutes: number;
        /**
         * The renewal window: how long before it expires a certificate is renewed at the latest. null means a third of its validity. At most three quarters of the validity; at least a sixth of it, or a week.
         */
        renewBeforeMinutes: number | null;
    };
    /**
     * 0 while no such policy is set.
     */
    version: number;
    updatedAt: string | null;
};

export type NewRenewalPolicy = {
    /**
     * How long a certificate is valid: 60 (an hour) to 1188000 (825 days). 525600 is a year, 20160 is two weeks.
     */
    validityMinutes: number;
    /**
     * The renewal window: how long before it expires a certificate is renewed at the latest. null means a third of its validity. At most three quarters of the validity; at least a sixth of it, or a week.
     */
    renewBeforeMinutes?: number | null;
};

export type RenewalPolicyChange = {
    /**
     * How long a certificate is valid: 60 (an hour) to 1188000 (825 days). 525600 is a year, 20160 is two weeks.
     */
    validityMinutes?: number;
    /**
     * The renewal window: how long before it expires a certificate is renewed at the latest. null means a third of its validity. At most three quarters of the validity; at least a sixth of it, or a week.
     */
    renewBeforeMinutes?: number | null;
};

export type ExposedClusterPage = {
    items: Array<ExposedCluster>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
    /**
     * How many there are, on all pages.
     */
    counts: {
        stopped: number;
        exposed: number;
        unknown: number;
        unprotected: number;
    };
};

export type ExposedCluster = {
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    arbiterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    arbiterName: string | null;
    /**
     * `stopped`: it has no quorum. `exposed`: one more failure stops it. `unknown`: reports are missing. `unprotected`: two nodes that are not onboarded.
     */
    exposure: 'stopped' | 'exposed' | 'unknown' | 'unprotected';
    /**
     * When its state last changed.
     */
    since: string | null;
    /**
     * The cheapest thing that helps.
     */
    fix: 'start-qnetd' | 'start-qdevice' | 'start-corosync' | 'reconcile' | 'onboard' | 'restore-monitoring' | 'repair-connection' | 'inspect' | 'bring-node-back' | 'move-arbiter';
    /**
     * The addresses of the nodes that the fix is about.
     */
    nodes: Array<string>;
    /**
     * The fix as a sentence.
     */
    advice: string;
};

export type ClusterGuestsPage = {
    items: Array<ClusterGuests>;
    /**
     * Pass it as `cursor` to get the next page; null on the last page.
     */
    nextCursor: string | null;
    /**
     * How many Proxmox VE clusters have each verdict.
     */
    counts: {
        protected: number;
        exposed: number;
        unknown: number;
    };
};

export type ClusterGuests = {
    clusterId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    clusterName: string | null;
    customerId: string;
    /**
     * null if it no longer exists, or the token may not see it.
     */
    customerName: string | null;
    /**
     * `protected`: every guest that is needed would restart by itself, with current data. `exposed`: one would not. `not_applicable`: the cluster is not Proxmox VE.
     */
    verdict: 'protected' | 'exposed' | 'unknown' | 'not_applicable';
    /**
     * Such as "3 of 5 guests would restart."
     */
    headline: string;
    /**
     * The same in each language, without naming the failure.
     */
    headlines: {
        en: string;
        de: string;
        fr: string;
    };
    counts: GuestCounts;
    /**
     * After the loss of any one node; null if unknown. With true, the vote is fine and only the guests are not.
     */
    keepsQuorum: boolean | null;
};

/**
 * Why a request failed (RFC 9457).
 */
export type Problem = {
    type: string;
    title: string;
    status: number;
    detail: string;
    code: FindingCode;
    /**
     * What to do about it.
     */
    remedy: string | null;
    /**
     * Also appears in Umpire’s log.
     */
    requestId: string;
    findings?: Array<Finding>;
};

export type WebhookMessage = AlertOpenedMessage | AlertUpdatedMessage | AlertResolvedMessage | IncidentOpenedMessage | IncidentUpdatedMessage | IncidentResolvedMessage | AuditEventsMessage | AuditCheckpointMessage | AuditDamagedMessage | ReportReadyMessage | JobEndedMessage | OnboardingDoneMessage | CampaignEndedMessage | CertificateRenewedMessage | ApprovalRequestedMessage | RebootLockChangedMessage | ReportFailedMessage | RestoreDigestMessage | TestMessage;

export type AlertOpenedMessage = {
    type: 'alert.opened';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: AlertNews;
};

/**
 * Also has the `details` of the alert, such as `vote`.
 */
export type AlertNews = {
    customer: {
        id: string;
        name: string;
        externalRefs: Array<{
            system: string;
            id: string;
        }>;
    } | null;
    cluster: {
        id: string;
        name: string;
    } | null;
    /**
     * Always null for a webhook with a customer.
     */
    arbiter: {
        id: string;
        name: string;
    } | null;
    /**
     * Paths in the API; `page` is a URL of the dashboard.
     */
    links: {
        [key: string]: string;
    };
    action: 'open' | 'update' | 'resolve';
    /**
     * The same whenever a problem returns. Messages with one key arrive in order.
     */
    dedupKey: string;
    rule: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
    severity: 'critical' | 'error' | 'warning' | 'info';
    summary: string;
    description: string;
    findings: Array<{
        code: FindingCode;
        severity: 'error' | 'warning' | 'info';
        /**
         * What it is about: a host, a cluster or a field.
         */
        subject: string;
        /**
         * What was found.
         */
        message: string;
        params: {
            [key: string]: unknown;
        };
    }>;
    since: string;
    openedAt: string;
    resolvedAt: string | null;
    ticket: {
        system: string;
        id: string;
        /**
         * As the ticket system has last reported it.
         */
        state?: 'open' | 'closed';
        url?: string;
    } | null;
    alertId: string;
    subject: {
        kind: 'cluster' | 'instance' | 'arbiter' | 'job' | 'service';
        id: string;
    };
    updatedAt: string;
    /**
     * healthy: the problem is over; disabled: the rule was disabled; gone: the subject is no longer monitored.
     */
    resolution: 'healthy' | 'disabled' | 'gone' | null;
    /**
     * How many updates were sent.
     */
    updates: number;
    /**
     * How often the problem returned before the alert was resolved.
     */
    recurrences: number;
};

export type AlertUpdatedMessage = {
    type: 'alert.updated';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: AlertNews;
};

export type AlertResolvedMessage = {
    type: 'alert.resolved';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: AlertNews;
};

export type IncidentOpenedMessage = {
    type: 'incident.opened';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: IncidentNews;
};

/**
 * Also has the other fields of its most urgent alert, if it has one.
 */
export type IncidentNews = {
    customer: {
        id: string;
        name: string;
        externalRefs: Array<{
            system: string;
            id: string;
        }>;
    } | null;
    cluster: {
        id: string;
        name: string;
    } | null;
    /**
     * Always null for a webhook with a customer.
     */
    arbiter: {
        id: string;
        name: string;
    } | null;
    /**
     * Paths in the API; `page` is a URL of the dashboard.
     */
    links: {
        [key: string]: string;
    };
    action: 'open' | 'update' | 'resolve';
    /**
     * The same whenever a problem returns. Messages with one key arrive in order.
     */
    dedupKey: string;
    rule: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
    severity: 'critical' | 'error' | 'warning' | 'info';
    summary: string;
    description: string;
    findings: Array<{
        code: FindingCode;
        severity: 'error' | 'warning' | 'info';
        /**
         * What it is about: a host, a cluster or a field.
         */
        subject: string;
        /**
         * What was found.
         */
        message: string;
        params: {
            [key: string]: unknown;
        };
    }>;
    since: string;
    openedAt: string;
    resolvedAt: string | null;
    ticket: {
        system: string;
        id: string;
        /**
         * As the ticket system has last reported it.
         */
        state?: 'open' | 'closed';
        url?: string;
    } | null;
    incidentId: string;
    /**
     * The last one that showed its cause. If that has ended but another fault remains, that of this fault.
     */
    diagnosis: Diagnosis;
    affected: {
        customers: number;
        clusters: number;
        /**
         * At most 50, beginning with those that would not survive another failure.
         */
        first: Array<AffectedCluster>;
    };
    clearedAt: string | null;
    /**
     * As for alerts. merged: the problem is not over, and goes on in another incident.
     */
    resolution: 'healthy' | 'disabled' | 'gone' | 'merged' | null;
};

export type IncidentUpdatedMessage = {
    type: 'incident.updated';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: IncidentNews;
};

export type IncidentResolvedMessage = {
    type: 'incident.resolved';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: IncidentNews;
};

export type AuditEventsMessage = {
    type: 'audit.events';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        events: Array<{
            seq: number;
            id: string;
            at: string;
            kind: string;
            customerId: string | null;
            data: {
                [key: string]: unknown;
            };
        }>;
    };
};

export type AuditCheckpointMessage = {
    type: 'audit.checkpoint';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        size: number;
        rootHash: string;
        checkpoint: string;
    };
};

export type AuditDamagedMessage = {
    type: 'audit.damaged';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        detail: string;
    };
};

export type ReportReadyMessage = {
    type: 'report.ready';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        reportId: string;
        scheduleId: string;
        customerId: string | null;
        kind: string;
        format: string;
        from: string;
        to: string;
        fileName: string;
        bytes: number;
        sha256: string;
        signature: {
            signature: string;
            keyId: string;
            publicKey: string;
        };
        /**
         * Its path in the API.
         */
        file: string;
    };
};

export type JobEndedMessage = {
    type: 'job.ended';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    /**
     * A frozen job ends again after it is continued. Scheduled tests that pass send nothing.
     */
    data: {
        jobId: string;
        kind: 'prepare-arbiter' | 'retire-instance' | 'firewall' | 'onboard' | 'offboard' | 'move' | 'rotate' | 'verify' | 'install-agent' | 'remove-agent' | 'revoke' | 'trust-ca' | 'distrust-ca' | 'reconcile' | 'prove-arbiter' | 'sync-standby' | 'redirect' | 'start-device' | 'restrict' | 'drain-node' | 'return-node';
        state: 'queued' | 'running' | 'done' | 'undone' | 'frozen' | 'cancelled';
        /**
         * Why it did not end `done`. The API has the whole finding.
         */
        findingCode: FindingCode | null;
        customer: {
            id: string;
            name: string;
            externalRefs: Array<{
                system: string;
                id: string;
            }>;
        } | null;
        cluster: {
            id: string;
            name: string;
        } | null;
        /**
         * Always null for a webhook with a customer.
         */
        arbiter: {
            id: string;
            name: string;
        } | null;
        /**
         * Paths in the API; `page` is a URL of the dashboard.
         */
        links: {
            [key: string]: string;
        };
    };
};

export type OnboardingDoneMessage = {
    type: 'onboarding.done';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    /**
     * Its last job is done. If that fails, only `job.ended` is sent.
     */
    data: {
        onboardingId: string;
        jobId: string;
        customer: {
            id: string;
            name: string;
            externalRefs: Array<{
                system: string;
                id: string;
            }>;
        } | null;
        cluster: {
            id: string;
            name: string;
        } | null;
        /**
         * Always null for a webhook with a customer.
         */
        arbiter: {
            id: string;
            name: string;
        } | null;
        /**
         * Paths in the API; `page` is a URL of the dashboard.
         */
        links: {
            [key: string]: string;
        };
    };
};

export type CampaignEndedMessage = {
    type: 'campaign.ended';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    /**
     * It is `done`, `aborted` or `stopped`. A stopped campaign ends again after it is resumed.
     */
    data: {
        campaignId: string;
        kind: 'rotation' | 'ca-rollover' | 'move' | 'rebuild' | 'restriction';
        /**
         * `stopped`: something went wrong, and a user must decide. `paused`: a user paused it.
         */
        state: 'running' | 'paused' | 'stopped' | 'done' | 'aborted';
        /**
         * Why it did not end `done`. The API has the whole finding.
         */
        findingCode: FindingCode | null;
        customer: {
            id: string;
            name: string;
            externalRefs: Array<{
                system: string;
                id: string;
            }>;
        } | null;
        cluster: {
            id: string;
            name: string;
        } | null;
        /**
         * Always null for a webhook with a customer.
         */
        arbiter: {
            id: string;
            name: string;
        } | null;
        /**
         * Paths in the API; `page` is a URL of the dashboard.
         */
        links: {
            [key: string]: string;
        };
    };
};

export type CertificateRenewedMessage = {
    type: 'certificate.renewed';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    /**
     * One for each new certificate of a `rotate` job that is done.
     */
    data: {
        certificateId: string;
        jobId: string;
        purpose: 'server' | 'client';
        serial: string;
        notAfter: string;
        customer: {
            id: string;
            name: string;
            externalRefs: Array<{
                system: string;
                id: string;
            }>;
        } | null;
        cluster: {
            id: string;
            name: string;
        } | null;
        /**
         * Always null for a webhook with a customer.
         */
        arbiter: {
            id: string;
            name: string;
        } | null;
        /**
         * Paths in the API; `page` is a URL of the dashboard.
         */
        links: {
            [key: string]: string;
        };
    };
};

export type ApprovalRequestedMessage = {
    type: 'approval.requested';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        approvalId: string;
        kind: 'offboard' | 'retire-instance' | 'trust-ca' | 'distrust-ca' | 'rotation' | 'ca-rollover' | 'move' | 'forget' | 'waive-approvals' | 'restriction';
        expiresAt: string;
        customer: {
            id: string;
            name: string;
            externalRefs: Array<{
                system: string;
                id: string;
            }>;
        } | null;
        cluster: {
            id: string;
            name: string;
        } | null;
        /**
         * Always null for a webhook with a customer.
         */
        arbiter: {
            id: string;
            name: string;
        } | null;
        /**
         * Paths in the API; `page` is a URL of the dashboard.
         */
        links: {
            [key: string]: string;
        };
    };
};

export type RebootLockChangedMessage = {
    type: 'reboot-lock.changed';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    /**
     * One for each state of a lock, in order. Its jobs send `job.ended` only if they freeze.
     */
    data: {
        lockId: string;
        nodeName: string;
        /**
         * Only in `granted` may the node be upgraded or rebooted, and not while it has the finding `lock_unsafe`. `returning` becomes `released`, or `failed` if nothing was granted. Until then, no other node gets the lock.
         */
        state: 'draining' | 'granted' | 'returning' | 'released' | 'failed';
        owner: string | null;
        /**
         * A person has ended it, without evidence.
         */
        isBroken: boolean;
        /**
         * Why its drain has failed. The API has the whole finding.
         */
        findingCode: FindingCode | null;
        customer: {
            id: string;
            name: string;
            externalRefs: Array<{
                system: string;
                id: string;
            }>;
        } | null;
        cluster: {
            id: string;
            name: string;
        } | null;
        /**
         * Always null for a webhook with a customer.
         */
        arbiter: {
            id: string;
            name: string;
        } | null;
        /**
         * Paths in the API; `page` is a URL of the dashboard.
         */
        links: {
            [key: string]: string;
        };
    };
};

export type ReportFailedMessage = {
    type: 'report.failed';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        reportId: string;
        scheduleId: string;
        customerId: string | null;
        kind: string;
        format: string;
        from: string;
        to: string;
        finding: {
            code: FindingCode;
            severity: 'error' | 'warning' | 'info';
            /**
             * What it is about: a host, a cluster or a field.
             */
            subject: string;
            /**
             * What was found.
             */
            message: string;
            params: {
                [key: string]: unknown;
            };
        };
    };
};

export type RestoreDigestMessage = {
    type: 'restore.digest';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        outages: number;
        unreadClusters: number;
    };
};

export type TestMessage = {
    type: 'test';
    timestamp: string;
    /**
     * Counts the messages to this receiver.
     */
    sequence: number;
    data: {
        message: string;
    };
};

export type AuditListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those about this cluster, or its jobs, alerts and incidents.
         */
        clusterId?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        kind?: 'customer.created' | 'customer.changed' | 'customer.deleted' | 'customer.removal-begun' | 'customer.erasure-begun' | 'status-page.shared' | 'status-page.withdrawn' | 'customer.erased' | 'token.created' | 'token.revoked' | 'token.rotated' | 'sign-in-link.created' | 'sign-in-link.used' | 'request.refused' | 'request.refusals-counted' | 'subject.refused' | 'subject.admitted' | 'approval.asked' | 'approval.approved' | 'approval.rejected' | 'approval.refused' | 'agent-token.created' | 'agent-token.revoked' | 'ssh-credential.created' | 'ssh-credential.changed' | 'ssh-credential.deleted' | 'ssh-credential.rotation-begun' | 'ssh-credential.rotation-cancelled' | 'ssh-credential.key-switched' | 'ssh-credential.rotation-ended' | 'ssh-credential.host-change-begun' | 'node.added' | 'node.changed' | 'node.deleted' | 'node.key-removed' | 'node.access-left' | 'jump-host.registered' | 'jump-host.changed' | 'jump-host.deleted' | 'host-key.seen' | 'host-key.confirmed' | 'invitation.created' | 'invitation.revoked' | 'tunnel.enrolled' | 'tunnel.process-logged-in' | 'tunnel.removal-begun' | 'tunnel.deleted' | 'tunnel.key-change-begun' | 'tunnel.keys-changed' | 'tunnel.move-requested' | 'tunnel.moved' | 'tunnel-keys.replacement-begun' | 'tunnel-keys.retried' | 'tunnel-keys.switched' | 'signer.added' | 'signer.removed' | 'routine-scripts.signed' | 'access-window.opened' | 'access-window.closed' | 'arbiter.registered' | 'arbiter.changed' | 'arbiter.stop-ordered' | 'arbiter.deleted' | 'standby-copy.requested' | 'instance.prepared' | 'instance.created' | 'instance.deleted' | 'instance.unprepared' | 'instance.firewalled' | 'instance.opened' | 'instance.redirected' | 'proofs.started' | 'proofs.ended' | 'ca.created' | 'ca.found' | 'ca.issuing' | 'ca.issuing-withdrawn' | 'ca.distrusted' | 'ca.key-shredded' | 'ca.key-left-in-token' | 'sealing.rekey-begun' | 'sealing.rekeyed' | 'sealing.key-lost' | 'cluster.registered' | 'cluster.changed' | 'cluster.deleted' | 'cluster.forgotten' | 'cluster.guest-not-needed' | 'cluster.guest-needed' | 'cluster.guest-confirmed' | 'cluster.guest-unconfirmed' | 'cluster.moved' | 'cluster.followed' | 'cluster.onboarded' | 'cluster.reconciled' | 'cluster.device-removed' | 'cluster.offboarded' | 'cluster.device-restored' | 'cluster.restricted' | 'cluster.restriction-lifted' | 'node.leftovers-cleared' | 'certificate.reserved' | 'certificate.issued' | 'certificate.installed' | 'certificate.superseded' | 'certificate.discarded' | 'certificate.revoked' | 'certificate.revocation-ordered' | 'certificate.revocation-withdrawn' | 'certificate.revocation-found' | 'certificate.expired' | 'certificate.seen' | 'revocation-list.outdated' | 'revocation-list.signed' | 'job.requested' | 'job.ended' | 'job.cancelled' | 'job.retried' | 'job.undo-requested' | 'job.abandoned' | 'job.taken-over' | 'step.started' | 'step.undo-started' | 'onboarding.created' | 'onboarding.changed' | 'onboarding.deleted' | 'maintenance.planned' | 'maintenance.ended' | 'maintenance.cancelled' | 'reboot-lock.draining' | 'reboot-lock.granted' | 'reboot-lock.returning' | 'reboot-lock.released' | 'reboot-lock.failed' | 'reboot-lock.broken' | 'freeze.set' | 'freeze.released' | 'backup.requested' | 'restore.noticed' | 'restore.compared' | 'restore.access-kept' | 'webhook.created' | 'webhook.changed' | 'webhook.deleted' | 'webhook.secret-rotated' | 'webhook.test-requested' | 'webhook.disabled' | 'mail-recipient.created' | 'mail-recipient.changed' | 'mail-recipient.deleted' | 'mail-recipient.test-requested' | 'delivery.requested-again' | 'alert.opened' | 'alert.updated' | 'alert.resolved' | 'alert.ticket-changed' | 'alert.taken' | 'alert.given-back' | 'alert.note-changed' | 'alert.guests-checked' | 'alert.muted' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'incident.ticket-changed' | 'incident.taken' | 'incident.given-back' | 'incident.note-changed' | 'incident.muted' | 'alert-rule.set' | 'alert-rule.reset' | 'campaign.started' | 'campaign.member-begun' | 'campaign.phase-begun' | 'campaign.stopped' | 'campaign.paused' | 'campaign.resumed' | 'campaign.aborted' | 'campaign.done' | 'renewal-policy.set' | 'renewal-policy.reset' | 'rotation-schedule.created' | 'rotation-schedule.deleted' | 'rotation.asked' | 'report.requested' | 'report.deleted' | 'report-schedule.created' | 'report-schedule.changed' | 'report-schedule.deleted' | 'conformance.changed' | 'vote.changed';
        /**
         * Only what was done with this token, or by this user of the identity provider.
         */
        tokenId?: string;
        /**
         * Only what this job did.
         */
        jobId?: string;
    };
    url: '/v1/audit/events';
};

export type AuditCheckpointsData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/audit/checkpoints';
};

export type AuditProveInclusionData = {
    body?: never;
    path?: never;
    query: {
        eventId: string;
        /**
         * The size of the tree; by default that of the whole log.
         */
        size?: number;
    };
    url: '/v1/audit/proofs/inclusion';
};

export type AuditProveConsistencyData = {
    body?: never;
    path?: never;
    query: {
        from: number;
        /**
         * By default the size of the whole log.
         */
        to?: number;
    };
    url: '/v1/audit/proofs/consistency';
};

export type AuditExportData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        kind?: 'customer.created' | 'customer.changed' | 'customer.deleted' | 'customer.removal-begun' | 'customer.erasure-begun' | 'status-page.shared' | 'status-page.withdrawn' | 'customer.erased' | 'token.created' | 'token.revoked' | 'token.rotated' | 'sign-in-link.created' | 'sign-in-link.used' | 'request.refused' | 'request.refusals-counted' | 'subject.refused' | 'subject.admitted' | 'approval.asked' | 'approval.approved' | 'approval.rejected' | 'approval.refused' | 'agent-token.created' | 'agent-token.revoked' | 'ssh-credential.created' | 'ssh-credential.changed' | 'ssh-credential.deleted' | 'ssh-credential.rotation-begun' | 'ssh-credential.rotation-cancelled' | 'ssh-credential.key-switched' | 'ssh-credential.rotation-ended' | 'ssh-credential.host-change-begun' | 'node.added' | 'node.changed' | 'node.deleted' | 'node.key-removed' | 'node.access-left' | 'jump-host.registered' | 'jump-host.changed' | 'jump-host.deleted' | 'host-key.seen' | 'host-key.confirmed' | 'invitation.created' | 'invitation.revoked' | 'tunnel.enrolled' | 'tunnel.process-logged-in' | 'tunnel.removal-begun' | 'tunnel.deleted' | 'tunnel.key-change-begun' | 'tunnel.keys-changed' | 'tunnel.move-requested' | 'tunnel.moved' | 'tunnel-keys.replacement-begun' | 'tunnel-keys.retried' | 'tunnel-keys.switched' | 'signer.added' | 'signer.removed' | 'routine-scripts.signed' | 'access-window.opened' | 'access-window.closed' | 'arbiter.registered' | 'arbiter.changed' | 'arbiter.stop-ordered' | 'arbiter.deleted' | 'standby-copy.requested' | 'instance.prepared' | 'instance.created' | 'instance.deleted' | 'instance.unprepared' | 'instance.firewalled' | 'instance.opened' | 'instance.redirected' | 'proofs.started' | 'proofs.ended' | 'ca.created' | 'ca.found' | 'ca.issuing' | 'ca.issuing-withdrawn' | 'ca.distrusted' | 'ca.key-shredded' | 'ca.key-left-in-token' | 'sealing.rekey-begun' | 'sealing.rekeyed' | 'sealing.key-lost' | 'cluster.registered' | 'cluster.changed' | 'cluster.deleted' | 'cluster.forgotten' | 'cluster.guest-not-needed' | 'cluster.guest-needed' | 'cluster.guest-confirmed' | 'cluster.guest-unconfirmed' | 'cluster.moved' | 'cluster.followed' | 'cluster.onboarded' | 'cluster.reconciled' | 'cluster.device-removed' | 'cluster.offboarded' | 'cluster.device-restored' | 'cluster.restricted' | 'cluster.restriction-lifted' | 'node.leftovers-cleared' | 'certificate.reserved' | 'certificate.issued' | 'certificate.installed' | 'certificate.superseded' | 'certificate.discarded' | 'certificate.revoked' | 'certificate.revocation-ordered' | 'certificate.revocation-withdrawn' | 'certificate.revocation-found' | 'certificate.expired' | 'certificate.seen' | 'revocation-list.outdated' | 'revocation-list.signed' | 'job.requested' | 'job.ended' | 'job.cancelled' | 'job.retried' | 'job.undo-requested' | 'job.abandoned' | 'job.taken-over' | 'step.started' | 'step.undo-started' | 'onboarding.created' | 'onboarding.changed' | 'onboarding.deleted' | 'maintenance.planned' | 'maintenance.ended' | 'maintenance.cancelled' | 'reboot-lock.draining' | 'reboot-lock.granted' | 'reboot-lock.returning' | 'reboot-lock.released' | 'reboot-lock.failed' | 'reboot-lock.broken' | 'freeze.set' | 'freeze.released' | 'backup.requested' | 'restore.noticed' | 'restore.compared' | 'restore.access-kept' | 'webhook.created' | 'webhook.changed' | 'webhook.deleted' | 'webhook.secret-rotated' | 'webhook.test-requested' | 'webhook.disabled' | 'mail-recipient.created' | 'mail-recipient.changed' | 'mail-recipient.deleted' | 'mail-recipient.test-requested' | 'delivery.requested-again' | 'alert.opened' | 'alert.updated' | 'alert.resolved' | 'alert.ticket-changed' | 'alert.taken' | 'alert.given-back' | 'alert.note-changed' | 'alert.guests-checked' | 'alert.muted' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'incident.ticket-changed' | 'incident.taken' | 'incident.given-back' | 'incident.note-changed' | 'incident.muted' | 'alert-rule.set' | 'alert-rule.reset' | 'campaign.started' | 'campaign.member-begun' | 'campaign.phase-begun' | 'campaign.stopped' | 'campaign.paused' | 'campaign.resumed' | 'campaign.aborted' | 'campaign.done' | 'renewal-policy.set' | 'renewal-policy.reset' | 'rotation-schedule.created' | 'rotation-schedule.deleted' | 'rotation.asked' | 'report.requested' | 'report.deleted' | 'report-schedule.created' | 'report-schedule.changed' | 'report-schedule.deleted' | 'conformance.changed' | 'vote.changed';
        /**
         * Only what was done with this token, or by this user of the identity provider.
         */
        tokenId?: string;
        format?: 'ndjson' | 'csv' | 'cef';
        /**
         * people: without what jobs, campaigns and Umpire did.
         */
        by?: 'people' | 'all';
        /**
         * Only the events with a higher `seq`.
         */
        after?: number;
    };
    url: '/v1/audit/export';
};

export type CustomersListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
    };
    url: '/v1/customers';
};

export type TokensListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
        /**
         * The id of a token, or the `tokenId` of a blocked user. Only the tokens that it created or rotated, directly or through others.
         */
        seenBy?: string;
    };
    url: '/v1/tokens';
};

export type RefusedSubjectsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
    };
    url: '/v1/refused-subjects';
};

export type CredentialsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
    };
    url: '/v1/ssh-credentials';
};

export type HostKeysListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * `unconfirmed` includes hosts whose key has changed.
         */
        status?: 'unconfirmed' | 'confirmed';
    };
    url: '/v1/host-keys';
};

export type ArbitersListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
    };
    url: '/v1/arbiters';
};

export type JumpHostsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
    };
    url: '/v1/jump-hosts';
};

export type InvitationsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        state?: 'open' | 'used' | 'expired' | 'revoked';
    };
    url: '/v1/invitations';
};

export type TunnelsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        state?: 'connected' | 'absent' | 'contested';
    };
    url: '/v1/tunnels';
};

export type ClustersListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Each word must occur in the name of the cluster, its customer or a node, in an address or in a reference.
         */
        q?: string;
        /**
         * Like `q`, but as people type it: `hansen at-risk arbiter:fra tag:ring-1 -customer:"Spedition Krüger"`. A minus excludes.
         */
        filter?: string;
        /**
         * The state of the vote or of the record. `not-ok`: at risk, lost or unknown.
         */
        state?: 'ok' | 'at-risk' | 'lost' | 'unknown' | 'not-ok' | 'in-maintenance' | 'registered' | 'onboarded';
        presence?: 'present' | 'degraded' | 'absent' | 'unknown';
        kind?: 'pve' | 'corosync';
        tag?: string;
        arbiterId?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
        /**
         * `trouble`: most urgent first. `since`: latest change of state first.
         */
        sort?: 'newest' | 'trouble' | 'name' | 'customer' | 'since';
    };
    url: '/v1/clusters';
};

export type RestrictionsDraftData = {
    body?: never;
    path?: never;
    query?: {
        kind?: 'routine' | 'window';
        /**
         * Without it, an access window is for all customers.
         */
        customerId?: string;
    };
    url: '/v1/restrictions/draft';
};

export type CertificatesListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        arbiterId?: string;
        expiresBefore?: string;
        state?: 'reserved' | 'issued' | 'installed' | 'superseded' | 'discarded' | 'revoked' | 'found';
        /**
         * Who issued it. ours: Umpire; stock: corosync-qnetd-certutil; foreign: anybody else.
         */
        origin?: 'ours' | 'stock' | 'foreign';
        purpose?: 'server' | 'client' | 'ca' | 'unknown';
        /**
         * Only revoked certificates whose node has no other.
         */
        unreplaced?: 'true';
    };
    url: '/v1/certificates';
};

export type CertificatesOfClusterData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        state?: 'reserved' | 'issued' | 'installed' | 'superseded' | 'discarded' | 'revoked' | 'found';
    };
    url: '/v1/clusters/{id}/certificates';
};

export type AuthoritiesListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        instanceId?: string;
    };
    url: '/v1/authorities';
};

export type VotesHistoryData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        /**
         * true: what Umpire saw at the time, without the corrections from the journals.
         */
        asSeen?: 'true' | 'false';
    };
    url: '/v1/clusters/{id}/vote-history';
};

export type VotesOutagesData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/clusters/{id}/outages';
};

export type ClusterEventsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        /**
         * Those of the clusters that this arbiter serves now.
         */
        arbiterId?: string;
        kind?: 'no_quorum' | 'node_down' | 'no_vote' | 'unchecked' | 'split_brain';
        /**
         * false: leave out the kind `split_brain`, unless `kind` asks for it.
         */
        withSplitBrains?: 'true' | 'false';
    };
    url: '/v1/cluster-events';
};

export type MaintenanceWindowsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        arbiterId?: string;
        state?: 'planned' | 'open' | 'over';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/maintenance-windows';
};

export type ArbitersClientsData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
    };
    url: '/v1/arbiters/{id}/clients';
};

export type VotesAvailabilityData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * `2026-11`, in UTC. The default is the current month.
         */
        month?: string;
        /**
         * With `to`, instead of `month`.
         */
        from?: string;
        /**
         * Exclusive; at most 366 days after `from`.
         */
        to?: string;
    };
    url: '/v1/clusters/{id}/availability';
};

export type GuestsGetData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * true: read the nodes first. That takes up to ten seconds.
         */
        refresh?: 'true' | 'false';
    };
    url: '/v1/clusters/{id}/guests';
};

export type ApprovalsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        state?: 'awaiting' | 'approved' | 'rejected' | 'refused' | 'expired';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/approvals';
};

export type JobsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        state?: 'queued' | 'running' | 'done' | 'undone' | 'frozen' | 'cancelled';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        arbiterId?: string;
        kind?: 'prepare-arbiter' | 'retire-instance' | 'firewall' | 'onboard' | 'offboard' | 'move' | 'rotate' | 'verify' | 'install-agent' | 'remove-agent' | 'revoke' | 'trust-ca' | 'distrust-ca' | 'reconcile' | 'prove-arbiter' | 'sync-standby' | 'redirect' | 'start-device' | 'restrict' | 'drain-node' | 'return-node';
        /**
         * `hide` leaves out the scheduled proofs and tests of standbys that passed.
         */
        scheduledTests?: 'show' | 'hide';
    };
    url: '/v1/jobs';
};

export type JobsTranscriptData = {
    body?: never;
    path?: never;
    query?: {
        limit?: number;
        cursor?: string;
    };
    url: '/v1/jobs/{id}/transcript';
};

export type OnboardingsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/onboardings';
};

export type WaitingClustersListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
        /**
         * `reading`: Umpire has not asked the host yet. `incomplete`: a node has not connected. `held`: it conflicts with another cluster, and is never approved with the others. `blocked`: a host cannot be read, or the last plan or job has failed. `ready`: it waits for a person. `running`: its job runs.
         */
        state?: 'reading' | 'incomplete' | 'held' | 'blocked' | 'ready' | 'running';
    };
    url: '/v1/waiting-clusters';
};

export type RebootLocksListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        state?: 'draining' | 'granted' | 'returning' | 'released' | 'failed';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/reboot-locks';
};

export type CampaignsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        state?: 'running' | 'paused' | 'stopped' | 'done' | 'aborted';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/campaigns';
};

export type CampaignsMembersData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        state?: 'waiting' | 'under-way' | 'done' | 'failed' | 'refused' | 'dropped';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        phase?: 'rotation' | 'trust' | 'clients' | 'server' | 'distrust' | 'instances' | 'clusters' | 'firewalls' | 'restriction';
    };
    url: '/v1/campaigns/{id}/members';
};

export type RenewalsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        /**
         * The qnetds of this arbiter, and every cluster that they serve.
         */
        arbiterId?: string;
        reason?: 'revoked' | 'latent_expiry' | 'ca_retiring' | 'key_too_weak' | 'profile_changed' | 'renewal_due';
        /**
         * resting: no certificate needs replacing; due: at least one does; asked: a job was requested.
         */
        state?: 'resting' | 'due' | 'asked';
        /**
         * Only those that are due, and whose last rotation was refused or undone.
         */
        failing?: 'true';
        /**
         * Only those that are due in the seven days from this day (UTC).
         */
        week?: string;
    };
    url: '/v1/renewals';
};

export type RenewalsWeeksData = {
    body?: never;
    path?: never;
    query?: {
        clusterId?: string;
    };
    url: '/v1/renewals/weeks';
};

export type RotationSchedulesListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        arbiterId?: string;
    };
    url: '/v1/rotation-schedules';
};

export type ArbitersProofsData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/arbiters/{id}/proofs';
};

export type VotesWhatIfData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * `now`: the failure comes on top of whatever is broken. `healthy`: assume that nothing is broken.
         */
        from?: 'now' | 'healthy';
        /**
         * true: read the nodes first, to see a shutdown that has just begun. That takes up to ten seconds.
         */
        refresh?: 'true' | 'false';
        /**
         * The nodes that fail, each by its node id, name, address or inventory id: `1,2` or `pve-1,pve-2`.
         */
        down?: string;
        /**
         * `down`: no node reaches qnetd. `up`: it stays as it is.
         */
        arbiter?: 'up' | 'down';
        /**
         * How the running nodes are split: `1,2|3`, or with their names. By default nothing changes.
         */
        partitions?: string;
    };
    url: '/v1/clusters/{id}/what-if';
};

export type AlertsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        state?: 'open' | 'resolved';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        rule?: 'split_brain' | 'split_brain_unchecked' | 'two_qnetds' | 'vote_lost' | 'vote_absent' | 'imposter' | 'certificate_expired' | 'device_held' | 'votes_overridden' | 'next_failure_fatal' | 'vote_unknown' | 'arbiter_unreachable' | 'job_frozen' | 'lock_overdue' | 'sbd_resets_nodes' | 'guests_frozen' | 'arbiter_unproven' | 'disk_low' | 'backup_failing' | 'signature_overdue' | 'past_outage' | 'guest_down' | 'vote_at_risk' | 'ha_disarmed' | 'guest_unprotected' | 'membership_differs' | 'arbiter_degraded' | 'standby_not_ready' | 'bad_line' | 'frequent_breaks' | 'certificate_ends_soon' | 'tls_ends_soon' | 'not_conformant' | 'signature_needed' | 'node_output_excessive';
        severity?: 'critical' | 'error' | 'warning' | 'info';
        /**
         * Up to 100 ids, separated by commas.
         */
        clusterIds?: string;
        arbiterId?: string;
        incidentId?: string;
    };
    url: '/v1/alerts';
};

export type AlertRulesListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only for this customer. Default: for everybody.
         */
        customerId?: string;
    };
    url: '/v1/alert-rules';
};

export type AlertRulesResetData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only for this customer. Default: for everybody.
         */
        customerId?: string;
    };
    url: '/v1/alert-rules/{rule}';
};

export type AlertRulesGetData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only for this customer. Default: for everybody.
         */
        customerId?: string;
    };
    url: '/v1/alert-rules/{rule}';
};

export type AlertRulesSetData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only for this customer. Default: for everybody.
         */
        customerId?: string;
    };
    url: '/v1/alert-rules/{rule}';
};

export type IncidentsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        state?: 'open' | 'resolved';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        /**
         * Those that affect this customer.
         */
        customerId?: string;
        /**
         * Those that affect this cluster.
         */
        clusterId?: string;
        /**
         * Those about this arbiter or one of its clusters.
         */
        arbiterId?: string;
    };
    url: '/v1/incidents';
};

export type WebhooksListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
        state?: 'active' | 'disabled';
    };
    url: '/v1/webhooks';
};

export type WebhooksDeliveriesData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        state?: 'pending' | 'delivered' | 'failed' | 'cancelled';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/webhooks/{id}/deliveries';
};

export type MailRecipientsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
    };
    url: '/v1/mail-recipients';
};

export type MailRecipientsDeliveriesData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        state?: 'pending' | 'delivered' | 'failed' | 'cancelled';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
    };
    url: '/v1/mail-recipients/{id}/deliveries';
};

export type ReportsListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        state?: 'queued' | 'running' | 'done' | 'failed';
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        kind?: 'certificates' | 'rotations' | 'access' | 'availability' | 'conformance' | 'changes' | 'exposure' | 'summary' | 'audit';
        scheduleId?: string;
    };
    url: '/v1/reports';
};

export type ReportsCustomersData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those with this whole name, in any letter case.
         */
        name?: string;
    };
    url: '/v1/reports/customers';
};

export type ReportsFileData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * `inline`: a browser shows the file.
         */
        disposition?: 'attachment' | 'inline';
    };
    url: '/v1/reports/{id}/file';
};

export type ReportSchedulesListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
    };
    url: '/v1/report-schedules';
};

export type SearchFindData = {
    body?: never;
    path?: never;
    query: {
        /**
         * A name, `customer/cluster`, a node, an address, a reference or ticket such as `psa:4711`, or an id.
         */
        q: string;
        type?: 'cluster' | 'customer' | 'arbiter';
        /**
         * Only those of this customer.
         */
        customerId?: string;
    };
    url: '/v1/search';
};

export type EventsFollowData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Some of vote, cluster, customer, arbiter, job, alert, incident, approval, freeze, reboot-lock, audit, separated by commas. By default all except audit.
         */
        types?: string;
        /**
         * `id`: send `changed` in place of the whole thing. Much cheaper if you read your lists again anyway.
         */
        detail?: 'whole' | 'id';
        /**
         * `resync`: send that event when something changes that has no type, such as a token or a certificate.
         */
        others?: 'ignore' | 'resync';
    };
    url: '/v1/events';
};

export type VotesFindData = {
    body?: never;
    path?: never;
    query: {
        /**
         * A name, `customer/cluster`, a node, an address, a reference or ticket such as `psa:4711`, or an id.
         */
        q: string;
    };
    url: '/v1/search/vote';
};

export type FleetCheckData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only those of this customer.
         */
        customerId?: string;
        arbiterId?: string;
        /**
         * Leaves the clusters whose vote is ok out of `items`.
         */
        state?: 'not-ok';
        /**
         * true: `others` ignores incidents. Without a customer or an arbiter, a full disk still counts.
         */
        votesOnly?: 'true' | 'false';
    };
    url: '/v1/fleet/check';
};

export type FleetDaysData = {
    body?: never;
    path?: never;
    query: {
        /**
         * Up to 100 ids, separated by commas.
         */
        clusterIds: string;
    };
    url: '/v1/fleet/days';
};

export type FleetCustomersData = {
    body?: never;
    path?: never;
    query: {
        /**
         * Up to 100 ids, separated by commas.
         */
        customerIds: string;
    };
    url: '/v1/fleet/customers';
};

export type AuditActivityData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those about this cluster, or its jobs, alerts and incidents.
         */
        clusterId?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        kind?: 'customer.created' | 'customer.changed' | 'customer.deleted' | 'customer.removal-begun' | 'customer.erasure-begun' | 'status-page.shared' | 'status-page.withdrawn' | 'customer.erased' | 'token.created' | 'token.revoked' | 'token.rotated' | 'sign-in-link.created' | 'sign-in-link.used' | 'request.refused' | 'request.refusals-counted' | 'subject.refused' | 'subject.admitted' | 'approval.asked' | 'approval.approved' | 'approval.rejected' | 'approval.refused' | 'agent-token.created' | 'agent-token.revoked' | 'ssh-credential.created' | 'ssh-credential.changed' | 'ssh-credential.deleted' | 'ssh-credential.rotation-begun' | 'ssh-credential.rotation-cancelled' | 'ssh-credential.key-switched' | 'ssh-credential.rotation-ended' | 'ssh-credential.host-change-begun' | 'node.added' | 'node.changed' | 'node.deleted' | 'node.key-removed' | 'node.access-left' | 'jump-host.registered' | 'jump-host.changed' | 'jump-host.deleted' | 'host-key.seen' | 'host-key.confirmed' | 'invitation.created' | 'invitation.revoked' | 'tunnel.enrolled' | 'tunnel.process-logged-in' | 'tunnel.removal-begun' | 'tunnel.deleted' | 'tunnel.key-change-begun' | 'tunnel.keys-changed' | 'tunnel.move-requested' | 'tunnel.moved' | 'tunnel-keys.replacement-begun' | 'tunnel-keys.retried' | 'tunnel-keys.switched' | 'signer.added' | 'signer.removed' | 'routine-scripts.signed' | 'access-window.opened' | 'access-window.closed' | 'arbiter.registered' | 'arbiter.changed' | 'arbiter.stop-ordered' | 'arbiter.deleted' | 'standby-copy.requested' | 'instance.prepared' | 'instance.created' | 'instance.deleted' | 'instance.unprepared' | 'instance.firewalled' | 'instance.opened' | 'instance.redirected' | 'proofs.started' | 'proofs.ended' | 'ca.created' | 'ca.found' | 'ca.issuing' | 'ca.issuing-withdrawn' | 'ca.distrusted' | 'ca.key-shredded' | 'ca.key-left-in-token' | 'sealing.rekey-begun' | 'sealing.rekeyed' | 'sealing.key-lost' | 'cluster.registered' | 'cluster.changed' | 'cluster.deleted' | 'cluster.forgotten' | 'cluster.guest-not-needed' | 'cluster.guest-needed' | 'cluster.guest-confirmed' | 'cluster.guest-unconfirmed' | 'cluster.moved' | 'cluster.followed' | 'cluster.onboarded' | 'cluster.reconciled' | 'cluster.device-removed' | 'cluster.offboarded' | 'cluster.device-restored' | 'cluster.restricted' | 'cluster.restriction-lifted' | 'node.leftovers-cleared' | 'certificate.reserved' | 'certificate.issued' | 'certificate.installed' | 'certificate.superseded' | 'certificate.discarded' | 'certificate.revoked' | 'certificate.revocation-ordered' | 'certificate.revocation-withdrawn' | 'certificate.revocation-found' | 'certificate.expired' | 'certificate.seen' | 'revocation-list.outdated' | 'revocation-list.signed' | 'job.requested' | 'job.ended' | 'job.cancelled' | 'job.retried' | 'job.undo-requested' | 'job.abandoned' | 'job.taken-over' | 'step.started' | 'step.undo-started' | 'onboarding.created' | 'onboarding.changed' | 'onboarding.deleted' | 'maintenance.planned' | 'maintenance.ended' | 'maintenance.cancelled' | 'reboot-lock.draining' | 'reboot-lock.granted' | 'reboot-lock.returning' | 'reboot-lock.released' | 'reboot-lock.failed' | 'reboot-lock.broken' | 'freeze.set' | 'freeze.released' | 'backup.requested' | 'restore.noticed' | 'restore.compared' | 'restore.access-kept' | 'webhook.created' | 'webhook.changed' | 'webhook.deleted' | 'webhook.secret-rotated' | 'webhook.test-requested' | 'webhook.disabled' | 'mail-recipient.created' | 'mail-recipient.changed' | 'mail-recipient.deleted' | 'mail-recipient.test-requested' | 'delivery.requested-again' | 'alert.opened' | 'alert.updated' | 'alert.resolved' | 'alert.ticket-changed' | 'alert.taken' | 'alert.given-back' | 'alert.note-changed' | 'alert.guests-checked' | 'alert.muted' | 'incident.opened' | 'incident.updated' | 'incident.resolved' | 'incident.ticket-changed' | 'incident.taken' | 'incident.given-back' | 'incident.note-changed' | 'incident.muted' | 'alert-rule.set' | 'alert-rule.reset' | 'campaign.started' | 'campaign.member-begun' | 'campaign.phase-begun' | 'campaign.stopped' | 'campaign.paused' | 'campaign.resumed' | 'campaign.aborted' | 'campaign.done' | 'renewal-policy.set' | 'renewal-policy.reset' | 'rotation-schedule.created' | 'rotation-schedule.deleted' | 'rotation.asked' | 'report.requested' | 'report.deleted' | 'report-schedule.created' | 'report-schedule.changed' | 'report-schedule.deleted' | 'conformance.changed' | 'vote.changed';
        /**
         * Only what was done with this token, or by this user of the identity provider.
         */
        tokenId?: string;
        /**
         * all: also what jobs, campaigns and Umpire did.
         */
        by?: 'people' | 'all';
    };
    url: '/v1/audit/activity';
};

export type FleetStatusData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * true: add `clusters`, which can be thousands.
         */
        withClusters?: 'true' | 'false';
    };
    url: '/v1/fleet/status';
};

export type HistoryListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
        /**
         * Leaves out those that were over before this time.
         */
        from?: string;
        /**
         * Leaves out those that began after this time.
         */
        to?: string;
        /**
         * Of this arbiter and its clusters.
         */
        arbiterId?: string;
    };
    url: '/v1/history';
};

export type RenewalPoliciesListData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only for this customer’s certificates; for everybody’s if you leave it out.
         */
        customerId?: string;
    };
    url: '/v1/renewal-policies';
};

export type RenewalPoliciesResetData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only for this customer’s certificates; for everybody’s if you leave it out.
         */
        customerId?: string;
    };
    url: '/v1/renewal-policies/{certificates}';
};

export type RenewalPoliciesGetData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only for this customer’s certificates; for everybody’s if you leave it out.
         */
        customerId?: string;
    };
    url: '/v1/renewal-policies/{certificates}';
};

export type RenewalPoliciesUpdateData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only for this customer’s certificates; for everybody’s if you leave it out.
         */
        customerId?: string;
    };
    url: '/v1/renewal-policies/{certificates}';
};

export type RenewalPoliciesSetData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * Only for this customer’s certificates; for everybody’s if you leave it out.
         */
        customerId?: string;
    };
    url: '/v1/renewal-policies/{certificates}';
};

export type FleetExposureData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
    };
    url: '/v1/fleet/exposure';
};

export type FleetGuestsData = {
    body?: never;
    path?: never;
    query?: {
        /**
         * How many items, at most 500.
         */
        limit?: number;
        /**
         * `nextCursor` from the previous page.
         */
        cursor?: string;
        /**
         * Only those of this customer.
         */
        customerId?: string;
        /**
         * Only those of this cluster.
         */
        clusterId?: string;
    };
    url: '/v1/fleet/guests';
};
