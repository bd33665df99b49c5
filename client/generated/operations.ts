// Generated from the API document by `npm run client`. Do not edit.
import type { CallOptions, Connection, Ref, StreamOptions } from '../connection.ts';
import type * as T from './types.ts';

export const operationsOn = (connection: Connection) => ({
  alertRules: {
    /** Get an alert rule. Explains why it matters and what to do about it. Needs the scope `read`. */
    get: (rule: Ref, query?: T.AlertRulesGetData['query'], options?: CallOptions) =>
      connection.json<T.AlertRule>('GET', '/v1/alert-rules/{rule}', { ...options, refs: [rule], query }),
    /** List alert rules. With `customerId`, shows the settings that apply to that customer. Needs the scope `read`. */
    list: (query?: T.AlertRulesListData['query'], options?: CallOptions) =>
      connection.json<T.AlertRulePage>('GET', '/v1/alert-rules', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.AlertRulesListData['query'], options?: CallOptions) =>
      connection.all<T.AlertRulePage['items'][number]>('/v1/alert-rules', { ...options, query }),
    /** Reset an alert rule. Removes the settings of one customer, or those for everybody. Needs the scope `admin`. */
    reset: (rule: Ref, query?: T.AlertRulesResetData['query'], options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/alert-rules/{rule}', { ...options, refs: [rule], query }),
    /** Set an alert rule. Sets its severity and delays, for one customer or for everybody. Needs the scope `admin`. */
    set: (rule: Ref, body: T.AlertRuleSettings, query?: T.AlertRulesSetData['query'], options?: CallOptions) =>
      connection.json<T.AlertRule>('PUT', '/v1/alert-rules/{rule}', { ...options, refs: [rule], body, query }),
  },
  alerts: {
    /** Get an alert. Its findings say what is wrong and what to do. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Alert>('GET', '/v1/alerts/{id}', { ...options, refs: [id] }),
    /** List alerts. Filter by `state=open` to see what needs attention. Needs the scope `read`. */
    list: (query?: T.AlertsListData['query'], options?: CallOptions) =>
      connection.json<T.AlertPage>('GET', '/v1/alerts', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.AlertsListData['query'], options?: CallOptions) =>
      connection.all<T.AlertPage['items'][number]>('/v1/alerts', { ...options, query }),
    /** Confirm that no guest runs twice after a split brain. Only for the rule `split_brain_unchecked`. All other alerts end by themselves. Needs the scope `operate`. */
    resolve: (id: Ref, options?: CallOptions) =>
      connection.json<T.Alert>('POST', '/v1/alerts/{id}/resolve', { ...options, refs: [id] }),
    /** Take, mute or annotate an alert. Fields that you leave out keep their values. No notice is sent for this change. Needs the scope `operate`. */
    update: (id: Ref, body: T.AlertChange = {}, options?: CallOptions) =>
      connection.json<T.Alert>('PATCH', '/v1/alerts/{id}', { ...options, refs: [id], body }),
  },
  approvals: {
    /** Approve a job. The job or campaign gets the id of the approval. Needs the scope `operate`. */
    approve: (id: Ref, options?: CallOptions) =>
      connection.json<T.Approval>('POST', '/v1/approvals/{id}/approve', { ...options, refs: [id] }),
    /** Get an approval. Shows who asked for what, and the plan that would run. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Approval>('GET', '/v1/approvals/{id}', { ...options, refs: [id] }),
    /** List approvals. Filter by `state=awaiting` to see what needs a decision. Needs the scope `read`. */
    list: (query?: T.ApprovalsListData['query'], options?: CallOptions) =>
      connection.json<T.ApprovalPage>('GET', '/v1/approvals', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.ApprovalsListData['query'], options?: CallOptions) =>
      connection.all<T.ApprovalPage['items'][number]>('/v1/approvals', { ...options, query }),
    /** Reject a job. Nothing is changed on any host. Needs the scope `operate`. */
    reject: (id: Ref, body: T.Rejection, options?: CallOptions) =>
      connection.json<T.Approval>('POST', '/v1/approvals/{id}/reject', { ...options, refs: [id], body }),
  },
  arbiters: {
    /** List the nodes connected to an arbiter. Includes clients of clusters that are not registered. Needs the scope `read`. */
    clients: (id: Ref, query?: T.ArbitersClientsData['query'], options?: CallOptions) =>
      connection.json<T.ArbiterClientPage>('GET', '/v1/arbiters/{id}/clients', { ...options, refs: [id], query }),
    /** The items of all pages of `clients`. */
    allClients: (id: Ref, query?: T.ArbitersClientsData['query'], options?: CallOptions) =>
      connection.all<T.ArbiterClientPage['items'][number]>('/v1/arbiters/{id}/clients', { ...options, refs: [id], query }),
    /** Register an arbiter. Afterwards, a `prepare-arbiter` job starts a qnetd on it. An onboarding starts that job by itself. Needs the scope `admin`. */
    create: (body: T.NewArbiter, options?: CallOptions) =>
      connection.json<T.Arbiter>('POST', '/v1/arbiters', { ...options, body }),
    /** Delete an arbiter. Refused while it has clusters, a running qnetd, a standby or invitations. For a host that is gone, use `arbiters.forget`. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/arbiters/{id}', { ...options, refs: [id] }),
    /** Get the diagnosis of an arbiter. It covers all qnetds of the arbiter. Needs the scope `read`. */
    diagnosis: (id: Ref, options?: CallOptions) =>
      connection.json<T.ArbiterDiagnosis>('GET', '/v1/arbiters/{id}/diagnosis', { ...options, refs: [id] }),
    /** Forget an arbiter that no longer exists. For a host whose qnetds cannot be retired. Needs the scope `admin`. */
    forget: (id: Ref, body: T.ForgetArbiter = {}, options?: CallOptions) =>
      connection.json<T.Removal | T.Approval>('POST', '/v1/arbiters/{id}/forget', { ...options, refs: [id], body }),
    /** Get an arbiter. Includes its qnetds and their ports. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Arbiter>('GET', '/v1/arbiters/{id}', { ...options, refs: [id] }),
    /** List arbiters. A customer's token sees none. Needs the scope `read`. */
    list: (query?: T.ArbitersListData['query'], options?: CallOptions) =>
      connection.json<T.ArbiterPage>('GET', '/v1/arbiters', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.ArbitersListData['query'], options?: CallOptions) =>
      connection.all<T.ArbiterPage['items'][number]>('/v1/arbiters', { ...options, query }),
    /** Replace an arbiter with its standby. The old host keeps serving until its clusters have left. Refused if the standby has failed its last test. Needs the scope `admin`. */
    promoteStandby: (id: Ref, body: T.Promotion = {}, options?: CallOptions) =>
      connection.json<T.Replacement>('POST', '/v1/arbiters/{id}/promote-standby', { ...options, refs: [id], body }),
    /** List the proofs of an arbiter. A scheduled proof that passes is listed only here. Needs the scope `read`. */
    proofs: (id: Ref, query?: T.ArbitersProofsData['query'], options?: CallOptions) =>
      connection.json<T.ProofPage>('GET', '/v1/arbiters/{id}/proofs', { ...options, refs: [id], query }),
    /** The items of all pages of `proofs`. */
    allProofs: (id: Ref, query?: T.ArbitersProofsData['query'], options?: CallOptions) =>
      connection.all<T.ProofPage['items'][number]>('/v1/arbiters/{id}/proofs', { ...options, refs: [id], query }),
    /** Rebuild a lost arbiter. Recreates its qnetds on a fresh host. If the address stays the same, the devices reconnect by themselves. Needs the scope `admin`. */
    rebuild: (id: Ref, body: T.Rebuild = {}, options?: CallOptions) =>
      connection.json<T.Replacement>('POST', '/v1/arbiters/{id}/rebuild', { ...options, refs: [id], body }),
    /** Ask whether an arbiter may be restarted. Check this before each reboot. A cluster whose state is unknown counts as unsafe. Needs the scope `read`. */
    restartImpact: (id: Ref, options?: CallOptions) =>
      connection.json<T.RestartImpact>('GET', '/v1/arbiters/{id}/restart-impact', { ...options, refs: [id] }),
    /** Get the test results of an arbiter. Every night each qnetd has to decide the split of a stand-in cluster. Needs the scope `read`. */
    tests: (id: Ref, options?: CallOptions) =>
      connection.json<T.ArbiterTests>('GET', '/v1/arbiters/{id}/tests', { ...options, refs: [id] }),
    /** Change an arbiter. After a change of the address that nodes dial, a `move` campaign tells the clusters. Needs the scope `admin`. */
    update: (id: Ref, body: T.ArbiterChange = {}, options?: CallOptions) =>
      connection.json<T.ChangedArbiter>('PATCH', '/v1/arbiters/{id}', { ...options, refs: [id], body }),
  },
  audit: {
    /** List what people did. The audit events of tokens and users, without what jobs, campaigns and Umpire did by themselves. Taking, muting or linking an incident with its alerts is listed once. Needs the scope `read`. */
    activity: (query?: T.AuditActivityData['query'], options?: CallOptions) =>
      connection.json<T.ActivityPage>('GET', '/v1/audit/activity', { ...options, query }),
    /** The items of all pages of `activity`. */
    allActivity: (query?: T.AuditActivityData['query'], options?: CallOptions) =>
      connection.all<T.ActivityPage['items'][number]>('/v1/audit/activity', { ...options, query }),
    /** Check the audit log now. Umpire compares every event with its hash and the checkpoints. `umpire audit verify` does so without trusting Umpire. Needs the scope `operate`. */
    check: (options?: CallOptions) =>
      connection.json<T.AuditCheck>('POST', '/v1/audit/check', { ...options }),
    /** Get a checkpoint of the audit log. A signed statement of the size and content of the log. Store it elsewhere to prove later that nothing was rewritten. Needs the scope `read`. */
    checkpoint: (options?: CallOptions) =>
      connection.json<T.Checkpoint>('GET', '/v1/audit/checkpoint', { ...options }),
    /** List stored checkpoints. Umpire stores one at regular intervals. Needs the scope `read`. */
    checkpoints: (query?: T.AuditCheckpointsData['query'], options?: CallOptions) =>
      connection.json<T.StoredCheckpointPage>('GET', '/v1/audit/checkpoints', { ...options, query }),
    /** The items of all pages of `checkpoints`. */
    allCheckpoints: (query?: T.AuditCheckpointsData['query'], options?: CallOptions) =>
      connection.all<T.StoredCheckpointPage['items'][number]>('/v1/audit/checkpoints', { ...options, query }),
    /** Export the audit log. NDJSON is for verifying, CSV for spreadsheets, and CEF for a SIEM. Needs the scope `read`. */
    export: (query?: T.AuditExportData['query'], options?: CallOptions) =>
      connection.send('GET', '/v1/audit/export', { ...options, query }),
    /** Get the key of the audit log. Keep it outside Umpire. `umpire audit verify` needs it. Needs the scope `read`. */
    key: (options?: CallOptions) =>
      connection.json<T.AuditKey>('GET', '/v1/audit/key', { ...options }),
    /** Get the last check of the audit log. Umpire checks all of it about once a day. Needs the scope `read`. */
    lastCheck: (options?: CallOptions) =>
      connection.json<T.AuditCheck>('GET', '/v1/audit/check', { ...options }),
    /** List audit events. Who did what, and when. Each event is recorded in the transaction that makes it. A customer’s events include the provider’s changes that concern it. Needs the scope `read`. */
    list: (query?: T.AuditListData['query'], options?: CallOptions) =>
      connection.json<T.AuditEventPage>('GET', '/v1/audit/events', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.AuditListData['query'], options?: CallOptions) =>
      connection.all<T.AuditEventPage['items'][number]>('/v1/audit/events', { ...options, query }),
    /** Prove that the log has only grown. Returns the Merkle proof between two sizes of the log (RFC 9162). Needs the scope `read`. */
    proveConsistency: (query: T.AuditProveConsistencyData['query'], options?: CallOptions) =>
      connection.json<T.ConsistencyProof>('GET', '/v1/audit/proofs/consistency', { ...options, query }),
    /** Prove that an event is in the log. Returns the Merkle path from the event to a checkpoint (RFC 9162). Needs the scope `read`. */
    proveInclusion: (query: T.AuditProveInclusionData['query'], options?: CallOptions) =>
      connection.json<T.InclusionProof>('GET', '/v1/audit/proofs/inclusion', { ...options, query }),
  },
  authorities: {
    /** List certificate authorities. Each qnetd has its own. A rollover adds a generation. Needs the scope `read`. */
    list: (query?: T.AuthoritiesListData['query'], options?: CallOptions) =>
      connection.json<T.AuthorityPage>('GET', '/v1/authorities', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.AuthoritiesListData['query'], options?: CallOptions) =>
      connection.all<T.AuthorityPage['items'][number]>('/v1/authorities', { ...options, query }),
  },
  backups: {
    /** Make a backup now. The process that answers writes it to its `UMPIRE_BACKUP_DIR`, where the newest three extra backups stay. Needs the scope `admin`. */
    create: (options?: CallOptions) =>
      connection.json<T.Backups>('POST', '/v1/backups', { ...options }),
    /** Get the time of the last backup. It says nothing about copies on other machines. Needs the scope `admin`. */
    get: (options?: CallOptions) =>
      connection.json<T.Backups>('GET', '/v1/backups', { ...options }),
  },
  campaigns: {
    /** Abort a campaign. What it has already changed stays changed. Needs the scope `operate`. */
    abort: (id: Ref, options?: CallOptions) =>
      connection.json<T.Campaign>('POST', '/v1/campaigns/{id}/abort', { ...options, refs: [id] }),
    /** Plan or start a campaign. Changes many clusters in waves, canaries first, and stops at the first failure. Needs the scope `operate`. */
    create: (body: T.NewCampaign, options?: CallOptions) =>
      connection.json<T.Waves | T.Approval | T.Campaign>('POST', '/v1/campaigns', { ...options, body }),
    /** Get a campaign. Includes an estimate of the remaining time. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Campaign>('GET', '/v1/campaigns/{id}', { ...options, refs: [id] }),
    /** List campaigns. Filter by `state=stopped` to see those that need a person. Needs the scope `read`. */
    list: (query?: T.CampaignsListData['query'], options?: CallOptions) =>
      connection.json<T.CampaignSummaryPage>('GET', '/v1/campaigns', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.CampaignsListData['query'], options?: CallOptions) =>
      connection.all<T.CampaignSummaryPage['items'][number]>('/v1/campaigns', { ...options, query }),
    /** List the members of a campaign. Each has its wave, its state and its job. Needs the scope `read`. */
    members: (id: Ref, query?: T.CampaignsMembersData['query'], options?: CallOptions) =>
      connection.json<T.CampaignMemberPage>('GET', '/v1/campaigns/{id}/members', { ...options, refs: [id], query }),
    /** The items of all pages of `members`. */
    allMembers: (id: Ref, query?: T.CampaignsMembersData['query'], options?: CallOptions) =>
      connection.all<T.CampaignMemberPage['items'][number]>('/v1/campaigns/{id}/members', { ...options, refs: [id], query }),
    /** Pause a campaign. No further job begins until you resume it. Needs the scope `operate`. */
    pause: (id: Ref, options?: CallOptions) =>
      connection.json<T.Campaign>('POST', '/v1/campaigns/{id}/pause', { ...options, refs: [id] }),
    /** Resume a campaign. For one that was paused, has stopped, or has `leftToDo`. Needs the scope `operate`. */
    resume: (id: Ref, options?: CallOptions) =>
      connection.json<T.Campaign>('POST', '/v1/campaigns/{id}/resume', { ...options, refs: [id] }),
  },
  certificates: {
    /** List certificates. Filter by `expiresBefore` to see what ends soon. Needs the scope `read`. */
    list: (query?: T.CertificatesListData['query'], options?: CallOptions) =>
      connection.json<T.CertificatePage>('GET', '/v1/certificates', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.CertificatesListData['query'], options?: CallOptions) =>
      connection.all<T.CertificatePage['items'][number]>('/v1/certificates', { ...options, query }),
    /** List the certificates of a cluster. Includes those that were replaced or revoked. Needs the scope `read`. */
    ofCluster: (id: Ref, query?: T.CertificatesOfClusterData['query'], options?: CallOptions) =>
      connection.json<T.CertificatePage>('GET', '/v1/clusters/{id}/certificates', { ...options, refs: [id], query }),
    /** The items of all pages of `ofCluster`. */
    allOfCluster: (id: Ref, query?: T.CertificatesOfClusterData['query'], options?: CallOptions) =>
      connection.all<T.CertificatePage['items'][number]>('/v1/clusters/{id}/certificates', { ...options, refs: [id], query }),
    /** Revoke a certificate. The same as a `revoke` job, for a certificate whose id you know. Needs the scope `operate`. */
    revoke: (id: Ref, body: T.NewRevocation = {}, options?: CallOptions) =>
      connection.json<T.Plan | T.Job>('POST', '/v1/certificates/{id}/revoke', { ...options, refs: [id], body }),
  },
  clusterEvents: {
    /** List what happened to clusters. Each loss of quorum, absent node and absence of the arbiter’s vote, also from times in which Umpire could not see the cluster. Needs the scope `read`. */
    list: (query?: T.ClusterEventsListData['query'], options?: CallOptions) =>
      connection.json<T.ClusterEventPage>('GET', '/v1/cluster-events', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.ClusterEventsListData['query'], options?: CallOptions) =>
      connection.all<T.ClusterEventPage['items'][number]>('/v1/cluster-events', { ...options, query }),
  },
  clusters: {
    /** Add a node to the record. A `reconcile` job finds new nodes by itself. Use this if it cannot guess the address. Needs the scope `operate`. */
    addNode: (id: Ref, body: T.NewNode, options?: CallOptions) =>
      connection.json<T.Cluster>('POST', '/v1/clusters/{id}/nodes', { ...options, refs: [id], body }),
    /** Register a cluster. Give the address of one node, or list all nodes. Afterwards, an `onboard` job gives the cluster its vote. Needs the scope `operate`. */
    create: (body: T.NewCluster, options?: CallOptions) =>
      connection.json<T.Cluster>('POST', '/v1/clusters', { ...options, body }),
    /** Delete a node from the record. For a node that has left the cluster. Takes the ETag of the cluster. Needs the scope `operate`. */
    deleteNode: (id: Ref, nodeId: Ref, options?: CallOptions) =>
      connection.json<T.Removal>('DELETE', '/v1/clusters/{id}/nodes/{nodeId}', { ...options, refs: [id, nodeId] }),
    /** Discover a cluster from one node. Logs in to that node and reads the name, the kind and the other nodes. A node has a host key here only if the first one vouches for it. Needs the scope `operate`. */
    discover: (body: T.NewDiscovery, options?: CallOptions) =>
      connection.json<T.Discovery>('POST', '/v1/clusters/discovery', { ...options, body }),
    /** Forget a cluster that no longer exists. For a cluster that cannot be off-boarded, for example because it was reinstalled. Needs the scope `operate`. */
    forget: (id: Ref, body: T.ForgetCluster = {}, options?: CallOptions) =>
      connection.json<T.Removal | T.Approval>('POST', '/v1/clusters/{id}/forget', { ...options, refs: [id], body }),
    /** Get a cluster. Includes its nodes. For its vote, use `votes.get`. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Cluster>('GET', '/v1/clusters/{id}', { ...options, refs: [id] }),
    /** List clusters with their votes. To see what needs attention, ask for `state=not-ok&sort=trouble`. Needs the scope `read`. */
    list: (query?: T.ClustersListData['query'], options?: CallOptions) =>
      connection.json<T.ClusterWithVotePage>('GET', '/v1/clusters', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.ClustersListData['query'], options?: CallOptions) =>
      connection.all<T.ClusterWithVotePage['items'][number]>('/v1/clusters', { ...options, query }),
    /** Remove a cluster, and the SSH key from its nodes. Off-board it first. For a cluster that no longer exists, use `clusters.forget`. Needs the scope `operate`. */
    remove: (id: Ref, body: T.RemoveCluster = {}, options?: CallOptions) =>
      connection.json<T.Removal>('POST', '/v1/clusters/{id}/removal', { ...options, refs: [id], body }),
    /** Tag or rename a cluster. The name can change only before onboarding. Afterwards, rename it on its nodes and run a `reconcile` job. Needs the scope `operate`. */
    update: (id: Ref, body: T.ClusterChange = {}, options?: CallOptions) =>
      connection.json<T.Cluster>('PATCH', '/v1/clusters/{id}', { ...options, refs: [id], body }),
    /** Change how a node is reached. Sets its SSH address, port, credential or host key. Takes the ETag of the cluster. Needs the scope `operate`. */
    updateNode: (id: Ref, nodeId: Ref, body: T.HostChange = {}, options?: CallOptions) =>
      connection.json<T.Cluster>('PATCH', '/v1/clusters/{id}/nodes/{nodeId}', { ...options, refs: [id, nodeId], body }),
  },
  conformance: {
    /** Check an arbiter now. Use it to confirm a fix without waiting for the next scheduled check. Needs the scope `operate`. */
    checkArbiter: (id: Ref, options?: CallOptions) =>
      connection.json<T.Conformance>('POST', '/v1/arbiters/{id}/conformance', { ...options, refs: [id] }),
    /** Check a cluster now. Use it to confirm a fix without waiting for the next scheduled check. Needs the scope `operate`. */
    checkCluster: (id: Ref, options?: CallOptions) =>
      connection.json<T.Conformance>('POST', '/v1/clusters/{id}/conformance', { ...options, refs: [id] }),
    /** Get the conformance of an arbiter. Each failed check says how to fix it. Needs the scope `read`. */
    ofArbiter: (id: Ref, options?: CallOptions) =>
      connection.json<T.Conformance>('GET', '/v1/arbiters/{id}/conformance', { ...options, refs: [id] }),
    /** Get the conformance of a cluster. Each failed check says how to fix it. Needs the scope `read`. */
    ofCluster: (id: Ref, options?: CallOptions) =>
      connection.json<T.Conformance>('GET', '/v1/clusters/{id}/conformance', { ...options, refs: [id] }),
  },
  credentials: {
    /** Cancel the rotation of an SSH key. Possible while the new key is still being installed. Needs the scope `admin`. */
    cancelRotation: (id: Ref, options?: CallOptions) =>
      connection.json<T.Credential>('DELETE', '/v1/ssh-credentials/{id}/rotation', { ...options, refs: [id] }),
    /** Add an SSH credential. Let Umpire generate the key, and add its public key to `authorized_keys` on your hosts. Needs the scope `admin`. */
    create: (body: T.NewCredential, options?: CallOptions) =>
      connection.json<T.Credential>('POST', '/v1/ssh-credentials', { ...options, body }),
    /** Get the SSH credential for a customer’s new nodes. Generates a key for this customer alone, unless it has one, its nodes use one of yours, or one of yours has `isShared`. Needs the scope `operate`. */
    defaultFor: (body: T.DefaultCredential, options?: CallOptions) =>
      connection.json<T.Credential>('POST', '/v1/ssh-credentials/default', { ...options, body }),
    /** Delete an SSH credential. Refused while a host uses it. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/ssh-credentials/{id}', { ...options, refs: [id] }),
    /** Get an SSH credential. Includes the progress of a key rotation. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Credential>('GET', '/v1/ssh-credentials/{id}', { ...options, refs: [id] }),
    /** List SSH credentials. One without a customer is the provider’s. Needs the scope `read`. */
    list: (query?: T.CredentialsListData['query'], options?: CallOptions) =>
      connection.json<T.CredentialPage>('GET', '/v1/ssh-credentials', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.CredentialsListData['query'], options?: CallOptions) =>
      connection.all<T.CredentialPage['items'][number]>('/v1/ssh-credentials', { ...options, query }),
    /** Replace an SSH key on all hosts. The old key is removed only after the new one works everywhere. Needs the scope `admin`. */
    rotate: (id: Ref, options?: CallOptions) =>
      connection.json<T.Credential>('POST', '/v1/ssh-credentials/{id}/rotation', { ...options, refs: [id] }),
    /** Give each customer an SSH key of its own. For the customers in `sharedKeys` of `fleet.summary`. The old key is removed from their hosts. Needs the scope `admin`. */
    separate: (options?: CallOptions) =>
      connection.json<T.KeySeparation>('POST', '/v1/ssh-credentials/separation', { ...options }),
    /** Change an SSH credential. Use this if you have already changed the user or the key on the hosts. Needs the scope `admin`. */
    update: (id: Ref, body: T.CredentialChange = {}, options?: CallOptions) =>
      connection.json<T.Credential>('PATCH', '/v1/ssh-credentials/{id}', { ...options, refs: [id], body }),
  },
  customers: {
    /** Add a customer. A customer owns clusters. By default it gets a qnetd and a CA of its own on each arbiter. Needs the scope `admin`. */
    create: (body: T.NewCustomer, options?: CallOptions) =>
      connection.json<T.Customer>('POST', '/v1/customers', { ...options, body }),
    /** Delete a customer. Refused while it has anything else. The findings name each kind, with the `ids`. `customers.remove` removes it with all of that. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/customers/{id}', { ...options, refs: [id] }),
    /** Erase the history of a customer. For a request to be forgotten. Repeat the customer's name to confirm. Needs the scope `admin`. */
    erase: (id: Ref, body: T.NewErasure, options?: CallOptions) =>
      connection.json<T.Erasure>('POST', '/v1/customers/{id}/erasure', { ...options, refs: [id], body }),
    /** Get a customer. Includes its references in other systems. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Customer>('GET', '/v1/customers/{id}', { ...options, refs: [id] }),
    /** Find a customer by an external reference. Uses the id that the customer has in your ticket system or inventory. Needs the scope `read`. */
    getByRef: (system: Ref, id: Ref, options?: CallOptions) =>
      connection.json<T.Customer>('GET', '/v1/customers/by-ref/{system}/{id}', { ...options, refs: [system, id] }),
    /** List customers. To find one by its name, use `search.find`. Needs the scope `read`. */
    list: (query?: T.CustomersListData['query'], options?: CallOptions) =>
      connection.json<T.CustomerPage>('GET', '/v1/customers', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.CustomersListData['query'], options?: CallOptions) =>
      connection.all<T.CustomerPage['items'][number]>('/v1/customers', { ...options, query }),
    /** Follow the removal of a customer. It can be read until the customer is erased. Needs the scope `read`. */
    removal: (id: Ref, options?: CallOptions) =>
      connection.json<T.CustomerRemoval>('GET', '/v1/customers/{id}/removal', { ...options, refs: [id] }),
    /** Remove a customer with all that it has. Off-boards and deletes its clusters, deletes its tokens, keys and receivers, retires its qnetds, and deletes it. Each part needs the approval and the access window of its single request. Repeating the request changes nothing, except that a removal that has stopped is planned and begun again. To stop one, cancel its job or reject its approval. Needs the scope `admin`. */
    remove: (id: Ref, body: T.RemoveCustomer = {}, options?: CallOptions) =>
      connection.json<T.CustomerRemovalPlan | T.CustomerRemoval>('POST', '/v1/customers/{id}/removal', { ...options, refs: [id], body }),
    /** Create a customer’s status page and badge. Anyone with a link can see the names and states of the customer’s clusters, and nothing else. Earlier links stop working. Needs the scope `admin`. */
    shareStatus: (id: Ref, options?: CallOptions) =>
      connection.json<T.StatusPageLinks>('POST', '/v1/customers/{id}/status-page', { ...options, refs: [id] }),
    /** Ask whether a customer has a status page. Its links cannot be shown again. Needs the scope `read`. */
    statusPage: (id: Ref, options?: CallOptions) =>
      connection.json<T.StatusPage>('GET', '/v1/customers/{id}/status-page', { ...options, refs: [id] }),
    /** Change a customer. Fields that you leave out keep their values. `externalRefs` replaces the whole list. Needs the scope `admin`. */
    update: (id: Ref, body: T.CustomerChange = {}, options?: CallOptions) =>
      connection.json<T.Customer>('PATCH', '/v1/customers/{id}', { ...options, refs: [id], body }),
    /** Ask to switch off approvals for a customer. One person alone cannot switch them off. Needs the scope `admin`. */
    waiveApprovals: (id: Ref, options?: CallOptions) =>
      connection.json<T.Approval>('POST', '/v1/customers/{id}/waive-approvals', { ...options, refs: [id] }),
    /** Delete a customer’s status page and badge. Their links stop working at once. Needs the scope `admin`. */
    withdrawStatus: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/customers/{id}/status-page', { ...options, refs: [id] }),
  },
  events: {
    /** Follow everything that changes. Each event has the whole thing as it is now, and may arrive twice. A new stream begins with `resync`: read your lists after that, and you miss nothing. Needs the scope `read`. */
    follow: (query?: T.EventsFollowData['query'], options?: StreamOptions) =>
      connection.events<T.Event>('/v1/events', { ...options, query }),
  },
  fleet: {
    /** Make the records match a fleet file. Adds and changes records, but deletes only the schedules that the file replaces. It changes no host, but lists the jobs for that. Except in a dry run, each change also needs the scope of its own route. If one fails, the earlier ones stay, and repeating the request continues there. Needs the scope `read`. */
    apply: (body: T.FleetToApply, options?: CallOptions) =>
      connection.json<T.AppliedFleet>('POST', '/v1/fleet/apply', { ...options, body }),
    /** Get the past and the coming week. For what is wrong now, use `fleet.summary`. Needs the scope `read`. */
    briefing: (options?: CallOptions) =>
      connection.json<T.Briefing>('GET', '/v1/fleet/briefing', { ...options }),
    /** Check all clusters for a monitoring system. A status and a sentence for each cluster, without pages. `umpire check` and the template for Zabbix show this answer. Needs the scope `read`. */
    check: (query?: T.FleetCheckData['query'], options?: CallOptions) =>
      connection.json<T.FleetCheck>('GET', '/v1/fleet/check', { ...options, query }),
    /** Count the clusters of several customers. A state in which a customer has no cluster is left out. Needs the scope `read`. */
    customers: (query: T.FleetCustomersData['query'], options?: CallOptions) =>
      connection.json<T.ClusterCounts>('GET', '/v1/fleet/customers', { ...options, query }),
    /** Get the last 30 days of several clusters. For the changes of one cluster, use `votes.history`. Needs the scope `read`. */
    days: (query: T.FleetDaysData['query'], options?: CallOptions) =>
      connection.json<T.FleetDays>('GET', '/v1/fleet/days', { ...options, query }),
    /** Get the fleet as a file. Applying it changes nothing. It has no private keys and no URLs of webhooks. Webhooks are listed only with the scope `admin`, and report schedules with `report`. Needs the scope `read`. */
    export: (options?: CallOptions) =>
      connection.json<T.ExportedFleet>('GET', '/v1/fleet/export', { ...options }),
    /** List who would not survive the next failure. Each cluster comes with the cheapest way to fix it. A cluster whose state is unknown is listed too. Needs the scope `read`. */
    exposure: (query?: T.FleetExposureData['query'], options?: CallOptions) =>
      connection.json<T.ExposedClusterPage>('GET', '/v1/fleet/exposure', { ...options, query }),
    /** The items of all pages of `exposure`. */
    allExposure: (query?: T.FleetExposureData['query'], options?: CallOptions) =>
      connection.all<T.ExposedClusterPage['items'][number]>('/v1/fleet/exposure', { ...options, query }),
    /** Get the fleet as a picture. Names only the clusters with a problem, so it stays small. Needs the scope `read`. */
    field: (options?: CallOptions) =>
      connection.json<T.Field>('GET', '/v1/fleet/field', { ...options }),
    /** List the clusters whose guests would not all restart. A cluster whose guests are not known is listed too. `guests.get` has the reasons. Needs the scope `read`. */
    guests: (query?: T.FleetGuestsData['query'], options?: CallOptions) =>
      connection.json<T.ClusterGuestsPage>('GET', '/v1/fleet/guests', { ...options, query }),
    /** The items of all pages of `guests`. */
    allGuests: (query?: T.FleetGuestsData['query'], options?: CallOptions) =>
      connection.all<T.ClusterGuestsPage['items'][number]>('/v1/fleet/guests', { ...options, query }),
    /** Get all that needs attention. `umpire status` shows this. No host is contacted. Needs the scope `read`. */
    status: (query?: T.FleetStatusData['query'], options?: CallOptions) =>
      connection.json<T.FleetStatus>('GET', '/v1/fleet/status', { ...options, query }),
    /** Get an overview of the fleet. One request for a status page or a wall display. Needs the scope `read`. */
    summary: (options?: CallOptions) =>
      connection.json<T.FleetSummary>('GET', '/v1/fleet/summary', { ...options }),
  },
  freeze: {
    /** Get the state of the change freeze. A start from a restored backup begins one too. Needs the scope `read`. */
    get: (options?: CallOptions) =>
      connection.json<T.Freeze>('GET', '/v1/freeze', { ...options }),
    /** End the change freeze. Cancel the queued jobs that you no longer want first. Needs the scope `admin`. */
    release: (options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/freeze', { ...options }),
    /** Stop all jobs. The emergency stop. Votes continue, and are still watched. Needs the scope `admin`. */
    set: (body: T.NewFreeze, options?: CallOptions) =>
      connection.json<T.Freeze>('POST', '/v1/freeze', { ...options, body }),
  },
  guests: {
    /** Confirm that a guest restarts. Only for one with a storage, folder or setting that Umpire cannot evaluate. Needs the scope `operate`. */
    confirm: (id: Ref, guestId: Ref, options?: CallOptions) =>
      connection.json<void>('PUT', '/v1/clusters/{id}/guests/{guestId}/confirmation', { ...options, refs: [id, guestId] }),
    /** Ask whether the guests of a cluster would restart. For each guest, the worst that the loss of any one node would do to it. The cluster must also keep its quorum. Needs the scope `read`. */
    get: (id: Ref, query?: T.GuestsGetData['query'], options?: CallOptions) =>
      connection.json<T.Guests>('GET', '/v1/clusters/{id}/guests', { ...options, refs: [id], query }),
    /** Let a guest count again. Removes the mark that it is not needed. Needs the scope `operate`. */
    markNeeded: (id: Ref, guestId: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/clusters/{id}/guests/{guestId}/not-needed', { ...options, refs: [id, guestId] }),
    /** Mark a guest as not needed. It is still listed, but no longer counts. Needs the scope `operate`. */
    markNotNeeded: (id: Ref, guestId: Ref, options?: CallOptions) =>
      connection.json<void>('PUT', '/v1/clusters/{id}/guests/{guestId}/not-needed', { ...options, refs: [id, guestId] }),
    /** Withdraw the confirmation of a guest. Its outcome is unknown again. Needs the scope `operate`. */
    unconfirm: (id: Ref, guestId: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/clusters/{id}/guests/{guestId}/confirmation', { ...options, refs: [id, guestId] }),
  },
  history: {
    /** List what has happened. Events, incidents and reboot locks as one list, in which each fault appears once. `umpire history` and the dashboard show it. Needs the scope `read`. */
    list: (query?: T.HistoryListData['query'], options?: CallOptions) =>
      connection.json<T.HistoryRowPage>('GET', '/v1/history', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.HistoryListData['query'], options?: CallOptions) =>
      connection.all<T.HistoryRowPage['items'][number]>('/v1/history', { ...options, query }),
  },
  hostKeys: {
    /** Confirm an SSH host key. Send the fingerprint that you compared. This also accepts the new key of a reinstalled host. Needs the scope `operate`. */
    confirm: (id: Ref, body: T.HostKeyConfirmation = {}, options?: CallOptions) =>
      connection.json<T.HostKey>('POST', '/v1/host-keys/{id}/confirm', { ...options, refs: [id], body }),
    /** Get an SSH host key. Compare its fingerprint with `ssh-keygen -lf` on the host. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.HostKey>('GET', '/v1/host-keys/{id}', { ...options, refs: [id] }),
    /** List SSH host keys. Umpire runs nothing on a host until its key is confirmed. Needs the scope `read`. */
    list: (query?: T.HostKeysListData['query'], options?: CallOptions) =>
      connection.json<T.HostKeyPage>('GET', '/v1/host-keys', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.HostKeysListData['query'], options?: CallOptions) =>
      connection.all<T.HostKeyPage['items'][number]>('/v1/host-keys', { ...options, query }),
    /** Read the SSH host key of any host. Shows the key as Umpire sees it, so that you can compare it before you register the host. For a customer’s token, a private address gives the finding `address_not_allowed`. Needs the scope `operate`. */
    scan: (body: T.NewScan, options?: CallOptions) =>
      connection.json<T.Scan>('POST', '/v1/host-keys/scan', { ...options, body }),
  },
  incidents: {
    /** Get an incident. A customer’s token sees only that customer’s part. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Incident>('GET', '/v1/incidents/{id}', { ...options, refs: [id] }),
    /** List incidents. Alerts with one cause are one incident. Filter by `state=open` to see what needs attention. Needs the scope `read`. */
    list: (query?: T.IncidentsListData['query'], options?: CallOptions) =>
      connection.json<T.IncidentPage>('GET', '/v1/incidents', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.IncidentsListData['query'], options?: CallOptions) =>
      connection.all<T.IncidentPage['items'][number]>('/v1/incidents', { ...options, query }),
    /** Get the timeline of an incident. A customer’s token sees only that customer’s part. Messages are deleted after 30 days, or with their receiver. Needs the scope `read`. */
    timeline: (id: Ref, options?: CallOptions) =>
      connection.json<T.Timeline>('GET', '/v1/incidents/{id}/timeline', { ...options, refs: [id] }),
    /** Take, mute or annotate an incident. Fields that you leave out keep their values. No notice is sent for this change. Needs the scope `operate`. */
    update: (id: Ref, body: T.IncidentChange = {}, options?: CallOptions) =>
      connection.json<T.Incident>('PATCH', '/v1/incidents/{id}', { ...options, refs: [id], body }),
  },
  invitations: {
    /** Invite nodes to connect through a tunnel. Each node runs one command, which sets up its tunnel. Needs the scope `operate`. */
    create: (body: T.NewInvitation = {}, options?: CallOptions) =>
      connection.json<T.IssuedInvitation>('POST', '/v1/invitations', { ...options, body }),
    /** Revoke an invitation. Hosts that have enrolled keep their tunnels. To see which, get the invitation afterwards. Needs the scope `operate`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/invitations/{id}', { ...options, refs: [id] }),
    /** Get an invitation. Shows which nodes have connected. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Invitation>('GET', '/v1/invitations/{id}', { ...options, refs: [id] }),
    /** List invitations. Each is listed until a week after it has expired. Needs the scope `read`. */
    list: (query?: T.InvitationsListData['query'], options?: CallOptions) =>
      connection.json<T.InvitationPage>('GET', '/v1/invitations', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.InvitationsListData['query'], options?: CallOptions) =>
      connection.all<T.InvitationPage['items'][number]>('/v1/invitations', { ...options, query }),
  },
  jobs: {
    /** Give up a frozen job. Touches no host, and frees the cluster or qnetd for other jobs. Use it if the job can be neither continued nor undone. Needs the scope `operate`. */
    abandon: (id: Ref, options?: CallOptions) =>
      connection.json<T.Job>('POST', '/v1/jobs/{id}/abandon', { ...options, refs: [id] }),
    /** Stop a job. Refused once the job has begun a step that cannot be undone. Needs the scope `operate`. */
    cancel: (id: Ref, options?: CallOptions) =>
      connection.json<T.Job>('POST', '/v1/jobs/{id}/cancel', { ...options, refs: [id] }),
    /** Plan or start a job. Every change on a host is a job. Send `dryRun` first to see its steps, their undo and the change of `corosync.conf`, then its `outline` as `confirmed`, so that the job does exactly that. Planning reads the hosts, which can take up to 25 s. Needs the scope `operate`. */
    create: (body: T.NewJob, options?: CallOptions) =>
      connection.json<T.Plan | T.Approval | T.Job>('POST', '/v1/jobs', { ...options, body }),
    /** Follow a job. Begins with what has already happened, so you cannot miss anything. Needs the scope `read`. */
    events: (id: Ref, options?: StreamOptions) =>
      connection.events<T.JobEvent>('/v1/jobs/{id}/events', { ...options, refs: [id] }),
    /** Get the evidence of a job. Its digest is in the audit log, so an auditor can check it. Needs the scope `read`. */
    evidence: (id: Ref, options?: CallOptions) =>
      connection.json<T.Evidence>('GET', '/v1/jobs/{id}/evidence', { ...options, refs: [id] }),
    /** Get a job. If it did not end as `done`, `finding` says why. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Job>('GET', '/v1/jobs/{id}', { ...options, refs: [id] }),
    /** List jobs. Filter by `state=frozen` to see those that need a person. Needs the scope `read`. */
    list: (query?: T.JobsListData['query'], options?: CallOptions) =>
      connection.json<T.JobSummaryPage>('GET', '/v1/jobs', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.JobsListData['query'], options?: CallOptions) =>
      connection.all<T.JobSummaryPage['items'][number]>('/v1/jobs', { ...options, query }),
    /** Continue a frozen job. Fix what its finding says first. Needs the scope `operate`. */
    retry: (id: Ref, options?: CallOptions) =>
      connection.json<T.Job>('POST', '/v1/jobs/{id}/retry', { ...options, refs: [id] }),
    /** List the commands of a job. Shows exactly what ran on each host. Secrets are masked. Needs the scope `read`. */
    transcript: (id: Ref, query?: T.JobsTranscriptData['query'], options?: CallOptions) =>
      connection.json<T.CommandPage>('GET', '/v1/jobs/{id}/transcript', { ...options, refs: [id], query }),
    /** The items of all pages of `transcript`. */
    allTranscript: (id: Ref, query?: T.JobsTranscriptData['query'], options?: CallOptions) =>
      connection.all<T.CommandPage['items'][number]>('/v1/jobs/{id}/transcript', { ...options, refs: [id], query }),
    /** Undo a frozen job. Fix what its finding says first. Needs the scope `operate`. */
    undo: (id: Ref, options?: CallOptions) =>
      connection.json<T.Job>('POST', '/v1/jobs/{id}/undo', { ...options, refs: [id] }),
  },
  jumpHosts: {
    /** Register a jump host. Afterwards, give its id as `via` to the hosts behind it. Needs the scope `admin`. */
    create: (body: T.NewJumpHost, options?: CallOptions) =>
      connection.json<T.JumpHost>('POST', '/v1/jump-hosts', { ...options, body }),
    /** Delete a jump host. Refused while a host is reached through it. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/jump-hosts/{id}', { ...options, refs: [id] }),
    /** Get a jump host. For its SSH host key, use `hostKeys.get`. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.JumpHost>('GET', '/v1/jump-hosts/{id}', { ...options, refs: [id] }),
    /** List jump hosts. Each serves one customer, or only arbiters. Needs the scope `read`. */
    list: (query?: T.JumpHostsListData['query'], options?: CallOptions) =>
      connection.json<T.JumpHostPage>('GET', '/v1/jump-hosts', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.JumpHostsListData['query'], options?: CallOptions) =>
      connection.all<T.JumpHostPage['items'][number]>('/v1/jump-hosts', { ...options, query }),
    /** Change a jump host. The hosts behind it need no change. Needs the scope `admin`. */
    update: (id: Ref, body: T.JumpHostChange = {}, options?: CallOptions) =>
      connection.json<T.JumpHost>('PATCH', '/v1/jump-hosts/{id}', { ...options, refs: [id], body }),
  },
  mailRecipients: {
    /** Add a mail recipient. Needs a mail server in `UMPIRE_SMTP_URL`. Needs the scope `admin`. */
    create: (body: T.NewMailRecipient, options?: CallOptions) =>
      connection.json<T.MailRecipient>('POST', '/v1/mail-recipients', { ...options, body }),
    /** Delete a mail recipient. Pending mails are not sent. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/mail-recipients/{id}', { ...options, refs: [id] }),
    /** List deliveries. A failed delivery is retried for 24 hours. Needs the scope `admin`. */
    deliveries: (id: Ref, query?: T.MailRecipientsDeliveriesData['query'], options?: CallOptions) =>
      connection.json<T.DeliveryPage>('GET', '/v1/mail-recipients/{id}/deliveries', { ...options, refs: [id], query }),
    /** The items of all pages of `deliveries`. */
    allDeliveries: (id: Ref, query?: T.MailRecipientsDeliveriesData['query'], options?: CallOptions) =>
      connection.all<T.DeliveryPage['items'][number]>('/v1/mail-recipients/{id}/deliveries', { ...options, refs: [id], query }),
    /** Get a delivery. Includes each attempt with its answer. Needs the scope `admin`. */
    delivery: (id: Ref, deliveryId: Ref, options?: CallOptions) =>
      connection.json<T.Delivery>('GET', '/v1/mail-recipients/{id}/deliveries/{deliveryId}', { ...options, refs: [id, deliveryId] }),
    /** Get a mail recipient. Shows which events are sent to it. Needs the scope `admin`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.MailRecipient>('GET', '/v1/mail-recipients/{id}', { ...options, refs: [id] }),
    /** List mail recipients. A recipient without a customer gets the notices of all customers. Needs the scope `admin`. */
    list: (query?: T.MailRecipientsListData['query'], options?: CallOptions) =>
      connection.json<T.MailRecipientPage>('GET', '/v1/mail-recipients', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.MailRecipientsListData['query'], options?: CallOptions) =>
      connection.all<T.MailRecipientPage['items'][number]>('/v1/mail-recipients', { ...options, query }),
    /** Deliver a notice again. For a delivery that has ended, or waits for a retry. Needs the scope `admin`. */
    redeliver: (id: Ref, deliveryId: Ref, options?: CallOptions) =>
      connection.json<T.Delivery>('POST', '/v1/mail-recipients/{id}/deliveries/{deliveryId}/redeliver', { ...options, refs: [id, deliveryId] }),
    /** Send a test notice. It goes the same way as a real one. Needs the scope `admin`. */
    test: (id: Ref, options?: CallOptions) =>
      connection.json<T.Delivery>('POST', '/v1/mail-recipients/{id}/test', { ...options, refs: [id] }),
    /** Change a mail recipient. Fields that you leave out keep their values. Needs the scope `admin`. */
    update: (id: Ref, body: T.MailRecipientChange = {}, options?: CallOptions) =>
      connection.json<T.MailRecipient>('PATCH', '/v1/mail-recipients/{id}', { ...options, refs: [id], body }),
  },
  maintenanceWindows: {
    /** Plan a maintenance window. Outages in it do not count against availability, and most alerts stay quiet. A lost quorum is excused only with `stopsCluster`. The same work for as long, from up to 30 seconds ago, counts as the same period. Needs the scope `operate`. */
    create: (body: T.NewMaintenanceWindow, options?: CallOptions) =>
      connection.json<T.MaintenanceWindow>('POST', '/v1/maintenance-windows', { ...options, body }),
    /** End or cancel a maintenance window. The part that has already passed stays in the history. Needs the scope `operate`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/maintenance-windows/{id}', { ...options, refs: [id] }),
    /** Get a maintenance window. It covers one customer, cluster or arbiter. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.MaintenanceWindow>('GET', '/v1/maintenance-windows/{id}', { ...options, refs: [id] }),
    /** List maintenance windows. Includes those that are over. Filter by `state=open` for the present ones. Needs the scope `read`. */
    list: (query?: T.MaintenanceWindowsListData['query'], options?: CallOptions) =>
      connection.json<T.MaintenanceWindowPage>('GET', '/v1/maintenance-windows', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.MaintenanceWindowsListData['query'], options?: CallOptions) =>
      connection.all<T.MaintenanceWindowPage['items'][number]>('/v1/maintenance-windows', { ...options, query }),
  },
  me: {
    /** Sign a browser out. Ends the session of the cookie. The token stays valid. Needs no token. */
    closeSession: (options?: CallOptions) =>
      connection.json<void>('DELETE', '/session', { ...options }),
    /** Create a link that signs a browser in. The link stands for the token of this request. It works once, within ten minutes. Works with any valid token. */
    createLink: (options?: CallOptions) =>
      connection.json<T.SignInLink>('POST', '/session/links', { ...options }),
    /** Ask who you are. Use it to test a token, and to offer only what the token may do. Works with any valid token. */
    get: (options?: CallOptions) =>
      connection.json<T.Me>('GET', '/v1/me', { ...options }),
    /** Sign a browser in. Turns the token of this request into a cookie, which Umpire’s own pages can send instead. It lasts 12 hours, and ends with the token. Works with any valid token. */
    openSession: (options?: CallOptions) =>
      connection.json<void>('POST', '/session', { ...options }),
    /** Ask how to sign in. Names the identity provider from which `umpire login --sso` gets its token. Needs no token. */
    signIn: (options?: CallOptions) =>
      connection.json<T.SignIn>('GET', '/v1/sign-in', { ...options }),
    /** Sign a browser in by a link. Turns the code of a link into a cookie. Only Umpire’s own pages can do so. Needs no token. */
    useLink: (body: T.SignInCode, options?: CallOptions) =>
      connection.json<void>('POST', '/session/by-link', { ...options, body }),
  },
  onboardings: {
    /** Approve the plan of an onboarding. Starts the job that gives the cluster its vote. If the plan has changed, the answer is 409 `plan_changed`: continue, and read the new one. Repeating it starts no second job. Needs the scope `operate`. */
    approve: (id: Ref, body: T.OnboardingApproval, options?: CallOptions) =>
      connection.json<T.Onboarding>('POST', '/v1/onboardings/{id}/approve', { ...options, refs: [id], body }),
    /** Continue an onboarding. Reads the nodes, registers the cluster, starts the customer’s qnetd if there is none, and makes the plan, as far as that is possible now. Repeating it is harmless. Needs the scope `operate`. */
    continue: (id: Ref, body: T.OnboardingInput = {}, options?: CallOptions) =>
      connection.json<T.Onboarding>('POST', '/v1/onboardings/{id}/continue', { ...options, refs: [id], body }),
    /** Begin to onboard a cluster. Give the address of a node, ask for an invitation, or name a waiting cluster. A new customer needs the scope `admin`. If an earlier onboarding has the same node or cluster, you get that one, while it is unfinished or its cluster has the vote. Needs the scope `operate`. */
    create: (body: T.NewOnboarding = {}, options?: CallOptions) =>
      connection.json<T.Onboarding>('POST', '/v1/onboardings', { ...options, body }),
    /** Delete an onboarding. Its invitations are revoked. Its customer, cluster, tunnels and job stay as they are. Needs the scope `operate`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/onboardings/{id}', { ...options, refs: [id] }),
    /** Get an onboarding. Its `stage` says what it waits for. No host is contacted. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Onboarding>('GET', '/v1/onboardings/{id}', { ...options, refs: [id] }),
    /** Get new invitation commands for the missing nodes. For commands that were lost or have expired, or a cluster with more nodes than were invited. Needs the scope `operate`. */
    invite: (id: Ref, body: T.FurtherLines = {}, options?: CallOptions) =>
      connection.json<T.Onboarding>('POST', '/v1/onboardings/{id}/invite', { ...options, refs: [id], body }),
    /** List onboardings. A customer’s token sees only those that the customer has begun. Needs the scope `read`. */
    list: (query?: T.OnboardingsListData['query'], options?: CallOptions) =>
      connection.json<T.OnboardingPage>('GET', '/v1/onboardings', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.OnboardingsListData['query'], options?: CallOptions) =>
      connection.all<T.OnboardingPage['items'][number]>('/v1/onboardings', { ...options, query }),
    /** See what an onboarding would choose. Takes the same request as `onboardings.create`. With `clusterId`, it reads the hosts and makes the plan. Needs the scope `operate`. */
    preview: (body: T.NewOnboarding = {}, options?: CallOptions) =>
      connection.json<T.OnboardingPreview>('POST', '/v1/onboardings/preview', { ...options, body }),
  },
  rebootLocks: {
    /** Break a reboot lock. Ends it without evidence, and changes no host. Make sure first that its owner will not reboot the node any more. Needs the scope `operate`. */
    break: (id: Ref, options?: CallOptions) =>
      connection.json<T.RebootLock>('POST', '/v1/reboot-locks/{id}/break', { ...options, refs: [id] }),
    /** Take the reboot lock for a node. Umpire drains the node. Wait for `granted` before you upgrade or reboot it. Its owner can repeat the request: once the lock is granted, that reads the hosts again, and is refused if the node must not go now. Needs the scope `operate`. */
    create: (body: T.NewRebootLock, options?: CallOptions) =>
      connection.json<T.Plan | T.RebootLock>('POST', '/v1/reboot-locks', { ...options, body }),
    /** Get a reboot lock. Follow it until it is `granted`, and later `released`. No host is contacted. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.RebootLock>('GET', '/v1/reboot-locks/{id}', { ...options, refs: [id] }),
    /** List reboot locks. Includes those that have ended. Needs the scope `read`. */
    list: (query?: T.RebootLocksListData['query'], options?: CallOptions) =>
      connection.json<T.RebootLockPage>('GET', '/v1/reboot-locks', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.RebootLocksListData['query'], options?: CallOptions) =>
      connection.all<T.RebootLockPage['items'][number]>('/v1/reboot-locks', { ...options, query }),
    /** Ask for the release of a reboot lock. Umpire waits for the node, ends its maintenance mode and brings its guests back. Only its owner can ask, and can repeat that. Needs the scope `operate`. */
    release: (id: Ref, body: T.RebootLockRelease = {}, options?: CallOptions) =>
      connection.json<T.RebootLock>('POST', '/v1/reboot-locks/{id}/release', { ...options, refs: [id], body }),
  },
  refusedSubjects: {
    /** Block a user of the identity provider. Takes effect at once, even if the user's token is still valid. Needs the scope `admin`. */
    create: (body: T.NewRefusedSubject, options?: CallOptions) =>
      connection.json<T.RefusedSubject>('POST', '/v1/refused-subjects', { ...options, body }),
    /** Unblock a user. Their groups decide again what they may do. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/refused-subjects/{id}', { ...options, refs: [id] }),
    /** Get a blocked user. Shows the reason that was given. Needs the scope `admin`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.RefusedSubject>('GET', '/v1/refused-subjects/{id}', { ...options, refs: [id] }),
    /** List blocked users. Needs a token that is not restricted to a customer. Needs the scope `admin`. */
    list: (query?: T.RefusedSubjectsListData['query'], options?: CallOptions) =>
      connection.json<T.RefusedSubjectPage>('GET', '/v1/refused-subjects', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.RefusedSubjectsListData['query'], options?: CallOptions) =>
      connection.all<T.RefusedSubjectPage['items'][number]>('/v1/refused-subjects', { ...options, query }),
  },
  renewalPolicies: {
    /** Get a renewal policy. Says how long certificates last, and when they are renewed. Needs the scope `read`. */
    get: (certificates: Ref, query?: T.RenewalPoliciesGetData['query'], options?: CallOptions) =>
      connection.json<T.RenewalPolicy>('GET', '/v1/renewal-policies/{certificates}', { ...options, refs: [certificates], query }),
    /** List renewal policies. There is one for the certificates of nodes, and one for those of arbiters. Needs the scope `read`. */
    list: (query?: T.RenewalPoliciesListData['query'], options?: CallOptions) =>
      connection.json<T.RenewalPolicyPage>('GET', '/v1/renewal-policies', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.RenewalPoliciesListData['query'], options?: CallOptions) =>
      connection.all<T.RenewalPolicyPage['items'][number]>('/v1/renewal-policies', { ...options, query }),
    /** Reset a renewal policy. Removes the policy of one customer, or that for everybody. Needs the scope `admin`. */
    reset: (certificates: Ref, query?: T.RenewalPoliciesResetData['query'], options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/renewal-policies/{certificates}', { ...options, refs: [certificates], query }),
    /** Set a renewal policy. Applies to one customer or to everybody. Needs the scope `admin`. */
    set: (certificates: Ref, body: T.NewRenewalPolicy, query?: T.RenewalPoliciesSetData['query'], options?: CallOptions) =>
      connection.json<T.RenewalPolicy>('PUT', '/v1/renewal-policies/{certificates}', { ...options, refs: [certificates], body, query }),
    /** Change a renewal policy. Use this to change one of its two durations. Needs the scope `admin`. */
    update: (certificates: Ref, body: T.RenewalPolicyChange = {}, query?: T.RenewalPoliciesUpdateData['query'], options?: CallOptions) =>
      connection.json<T.RenewalPolicy>('PATCH', '/v1/renewal-policies/{certificates}', { ...options, refs: [certificates], body, query }),
  },
  renewals: {
    /** Get a renewal. Says what the renewal waits for, if it is due. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Renewal>('GET', '/v1/renewals/{id}', { ...options, refs: [id] }),
    /** List renewals. An entry with `failures` needs attention before `endsAt`. Needs the scope `read`. */
    list: (query?: T.RenewalsListData['query'], options?: CallOptions) =>
      connection.json<T.RenewalPage>('GET', '/v1/renewals', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.RenewalsListData['query'], options?: CallOptions) =>
      connection.all<T.RenewalPage['items'][number]>('/v1/renewals', { ...options, query }),
    /** Count renewals by week. To list those of one week, pass its `week` to `renewals.list`. Needs the scope `read`. */
    weeks: (query?: T.RenewalsWeeksData['query'], options?: CallOptions) =>
      connection.json<T.RenewalWeeks>('GET', '/v1/renewals/weeks', { ...options, query }),
  },
  reportSchedules: {
    /** Schedule a report. Each run covers the previous day, week or month. Needs the scope `report`. */
    create: (body: T.NewReportSchedule, options?: CallOptions) =>
      connection.json<T.ReportSchedule>('POST', '/v1/report-schedules', { ...options, body }),
    /** Delete a report schedule. No further report is made. Needs the scope `report`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/report-schedules/{id}', { ...options, refs: [id] }),
    /** Get a report schedule. Includes the time of its next run. Needs the scope `report`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.ReportSchedule>('GET', '/v1/report-schedules/{id}', { ...options, refs: [id] }),
    /** List report schedules. Each has the time of its next run. Needs the scope `report`. */
    list: (query?: T.ReportSchedulesListData['query'], options?: CallOptions) =>
      connection.json<T.ReportSchedulePage>('GET', '/v1/report-schedules', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.ReportSchedulesListData['query'], options?: CallOptions) =>
      connection.all<T.ReportSchedulePage['items'][number]>('/v1/report-schedules', { ...options, query }),
    /** Change a report schedule. Fields that you leave out keep their values. Needs the scope `report`. */
    update: (id: Ref, body: T.ReportScheduleChange = {}, options?: CallOptions) =>
      connection.json<T.ReportSchedule>('PATCH', '/v1/report-schedules/{id}', { ...options, refs: [id], body }),
  },
  reports: {
    /** Make a report. Covers a past period, for one customer or for all. Needs the scope `report`. */
    create: (body: T.NewReport, options?: CallOptions) =>
      connection.json<T.Report>('POST', '/v1/reports', { ...options, body }),
    /** List the customers for reports. For a token that may only make reports. Needs the scope `report`. */
    customers: (query?: T.ReportsCustomersData['query'], options?: CallOptions) =>
      connection.json<T.ReportCustomerPage>('GET', '/v1/reports/customers', { ...options, query }),
    /** The items of all pages of `customers`. */
    allCustomers: (query?: T.ReportsCustomersData['query'], options?: CallOptions) =>
      connection.all<T.ReportCustomerPage['items'][number]>('/v1/reports/customers', { ...options, query }),
    /** Delete a report. Old reports are also deleted automatically. Needs the scope `report`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/reports/{id}', { ...options, refs: [id] }),
    /** Download a report. The content type depends on the format of the report. Needs the scope `report`. */
    file: (id: Ref, query?: T.ReportsFileData['query'], options?: CallOptions) =>
      connection.send('GET', '/v1/reports/{id}/file', { ...options, refs: [id], query }),
    /** Get a report. Its file is ready when the state is `done`. Needs the scope `report`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Report>('GET', '/v1/reports/{id}', { ...options, refs: [id] }),
    /** List reports. Includes those that schedules have made. Needs the scope `report`. */
    list: (query?: T.ReportsListData['query'], options?: CallOptions) =>
      connection.json<T.ReportPage>('GET', '/v1/reports', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.ReportsListData['query'], options?: CallOptions) =>
      connection.all<T.ReportPage['items'][number]>('/v1/reports', { ...options, query }),
    /** Get the signature of a report. Lets the recipient verify that the file is unchanged. Needs the scope `report`. */
    signature: (id: Ref, options?: CallOptions) =>
      connection.json<T.ReportSignature>('GET', '/v1/reports/{id}/signature', { ...options, refs: [id] }),
  },
  restore: {
    /** Compare the hosts with the database. Use it if you know that the database is out of date. It ends all browser sessions, and suspends invitations, waiting hosts and all tokens but the first admin token, including yours. No host is changed. Needs the scope `admin`. */
    compare: (options?: CallOptions) =>
      connection.json<T.Restore>('POST', '/v1/restore', { ...options }),
    /** Get the result of the last restore. Read it before you end the change freeze. Needs the scope `read`. */
    get: (options?: CallOptions) =>
      connection.json<T.Restore>('GET', '/v1/restore', { ...options }),
    /** Keep suspended tokens, invitations and tunnels. To drop one instead, revoke or delete it. Needs the scope `admin`. */
    keep: (body: T.KeptAccess, options?: CallOptions) =>
      connection.json<void>('POST', '/v1/restore/keep', { ...options, body }),
  },
  restrictions: {
    /** Add a signer. The nodes of a cluster learn of it from its next `restrict` job. Needs the scope `admin`. */
    addSigner: (body: T.NewSigner, options?: CallOptions) =>
      connection.json<T.Signer>('POST', '/v1/restrictions/signers', { ...options, body }),
    /** Close access windows. Needs no signature, and also works during a change freeze. Repeat it to ask the nodes again. Needs the scope `operate`. */
    closeWindows: (body: T.WindowsToClose = {}, options?: CallOptions) =>
      connection.json<T.ClosedWindows>('POST', '/v1/restrictions/close', { ...options, body }),
    /** Get the values for a permit. Write the text yourself, and read it before you sign it. The signature is what protects the nodes from this server. Needs the scope `operate`. */
    draft: (query?: T.RestrictionsDraftData['query'], options?: CallOptions) =>
      connection.json<T.PermitDraft>('GET', '/v1/restrictions/draft', { ...options, query }),
    /** Get the restricted clusters and the open access windows. The provider also sees the signers, and what has to be signed or updated. Needs the scope `read`. */
    get: (options?: CallOptions) =>
      connection.json<T.Restrictions>('GET', '/v1/restrictions', { ...options }),
    /** Remove a signer. Closes its access windows. The nodes of a cluster accept its key until their next `restrict` job. Needs the scope `admin`. */
    removeSigner: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/restrictions/signers/{id}', { ...options, refs: [id] }),
    /** Store a signed permit. Opens an access window, or replaces the permit of the allow-list. It must have been signed in the last ten minutes. Needs the scope `operate`. */
    storePermit: (body: T.NewPermit, options?: CallOptions) =>
      connection.json<T.Permit>('POST', '/v1/restrictions/permits', { ...options, body }),
  },
  rotationSchedules: {
    /** Limit renewals to certain hours. Applies to one customer, cluster or arbiter. For the whole fleet, leave out `customerId`, `clusterId` and `arbiterId`. Needs the scope `operate`. */
    create: (body: T.NewRotationSchedule, options?: CallOptions) =>
      connection.json<T.RotationSchedule>('POST', '/v1/rotation-schedules', { ...options, body }),
    /** Delete a rotation schedule. Without a schedule, renewals may begin at any time. Needs the scope `operate`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/rotation-schedules/{id}', { ...options, refs: [id] }),
    /** Get a rotation schedule. Includes the time at which it next opens. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.RotationSchedule>('GET', '/v1/rotation-schedules/{id}', { ...options, refs: [id] }),
    /** List rotation schedules. Each has the time at which it next opens. Needs the scope `read`. */
    list: (query?: T.RotationSchedulesListData['query'], options?: CallOptions) =>
      connection.json<T.RotationSchedulePage>('GET', '/v1/rotation-schedules', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.RotationSchedulesListData['query'], options?: CallOptions) =>
      connection.all<T.RotationSchedulePage['items'][number]>('/v1/rotation-schedules', { ...options, query }),
  },
  sealing: {
    /** Get the key-encryption keys. Tells you whether an old key can be removed from the key file. Needs the scope `admin`. */
    get: (options?: CallOptions) =>
      connection.json<T.Sealing>('GET', '/v1/sealing', { ...options }),
    /** Encrypt all secrets with the newest key. Put the new key first in the key file of every process, then call this. Needs the scope `admin`. */
    rekey: (options?: CallOptions) =>
      connection.json<T.Rekeyed>('POST', '/v1/sealing/rekey', { ...options }),
  },
  search: {
    /** Find a cluster, customer or arbiter. Ignores letter case and accents. Needs the scope `read`. */
    find: (query: T.SearchFindData['query'], options?: CallOptions) =>
      connection.json<T.Hits>('GET', '/v1/search', { ...options, query }),
  },
  service: {
    /** Download the umpire command. One file of the same version as the server. It runs on Node 26. Needs no token. */
    cli: (options?: CallOptions) =>
      connection.send('GET', '/cli', { ...options }),
    /** Check that the process is alive. Answers as long as the process runs, and names its version. Use it as a liveness probe, and in a load balancer. Needs no token. */
    health: (options?: CallOptions) =>
      connection.json<T.Health>('GET', '/healthz', { ...options }),
    /** Get Prometheus metrics. Includes the vote state of every cluster that the caller may see. Needs the scope `read`. */
    metrics: (options?: CallOptions) =>
      connection.send('GET', '/metrics', { ...options }),
    /** Check that Umpire is ready. Tests the database, the queue, and that an alarm would arrive. The heartbeat gives the same answer. Needs no token. */
    readiness: (options?: CallOptions) =>
      connection.json<T.Readiness>('GET', '/readyz', { ...options }),
  },
  standby: {
    /** Give Umpire’s own server a standby. The host becomes the standby of the arbiter on this server, and gets a stopped copy of Umpire. `fleet.summary` shows the progress. Needs the scope `admin`. */
    add: (body: T.NewStandby, options?: CallOptions) =>
      connection.json<T.AddedStandby>('POST', '/v1/standby', { ...options, body }),
  },
  tokens: {
    /** Create a token. A token can have no rights that the caller lacks. Needs the scope `admin`. */
    create: (body: T.NewToken, options?: CallOptions) =>
      connection.json<T.IssuedToken>('POST', '/v1/tokens', { ...options, body }),
    /** Revoke a token. It stops working at once. Its name stays in the audit log. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/tokens/{id}', { ...options, refs: [id] }),
    /** Get a token. Shows its scopes and when it expires. Needs the scope `admin`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Token>('GET', '/v1/tokens/{id}', { ...options, refs: [id] }),
    /** List tokens. Shows when each was last used, but never its secret. Needs the scope `admin`. */
    list: (query?: T.TokensListData['query'], options?: CallOptions) =>
      connection.json<T.TokenPage>('GET', '/v1/tokens', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.TokensListData['query'], options?: CallOptions) =>
      connection.all<T.TokenPage['items'][number]>('/v1/tokens', { ...options, query }),
    /** Give a token a new secret. The previous secret stays valid for a while, so that you can update your tools. Needs the scope `admin`. */
    rotate: (id: Ref, body: T.TokenRotation = {}, options?: CallOptions) =>
      connection.json<T.IssuedToken>('POST', '/v1/tokens/{id}/rotate', { ...options, refs: [id], body }),
  },
  tunnelAddress: {
    /** Get the address of the tunnel server. Shows which nodes still use another one. Needs the scope `admin`. */
    get: (options?: CallOptions) =>
      connection.json<T.TunnelAddress>('GET', '/v1/tunnel-address', { ...options }),
    /** Move the tunnels to the address of the tunnel server. Each node keeps its old address unless a test connection to the new one works. Repeat it to try the failed nodes at once. Needs the scope `admin`. */
    move: (body: T.TunnelMove = {}, options?: CallOptions) =>
      connection.json<T.TunnelAddress>('POST', '/v1/tunnel-address/move', { ...options, body }),
  },
  tunnelKeys: {
    /** Switch to the new keys without some nodes. These cannot connect again until somebody runs a command on them. It is refused if others are missing too. Needs the scope `admin`. */
    force: (body: T.TunnelKeySwitch, options?: CallOptions) =>
      connection.json<T.TunnelKeys>('POST', '/v1/tunnel-keys/switch', { ...options, body }),
    /** Get the keys of the tunnel server. Shows what their replacement is waiting for. Needs the scope `admin`. */
    get: (options?: CallOptions) =>
      connection.json<T.TunnelKeys>('GET', '/v1/tunnel-keys', { ...options }),
    /** Replace the keys of the tunnel server. The server switches once every node has the new keys. Until then, this only tries the failed nodes again. Needs the scope `admin`. */
    replace: (options?: CallOptions) =>
      connection.json<T.TunnelKeys>('POST', '/v1/tunnel-keys/replacement', { ...options }),
    /** Try the failed nodes again. It begins no new replacement. Needs the scope `admin`. */
    retry: (options?: CallOptions) =>
      connection.json<T.TunnelKeys>('POST', '/v1/tunnel-keys/retry', { ...options }),
  },
  tunnels: {
    /** Delete a tunnel. Only if no node uses it. Nothing is changed on the host. Needs the scope `operate`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/tunnels/{id}', { ...options, refs: [id] }),
    /** Get a tunnel. It leads to one node, whatever its address. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Tunnel>('GET', '/v1/tunnels/{id}', { ...options, refs: [id] }),
    /** List tunnels. Shows which nodes are connected now. Needs the scope `read`. */
    list: (query?: T.TunnelsListData['query'], options?: CallOptions) =>
      connection.json<T.TunnelPage>('GET', '/v1/tunnels', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.TunnelsListData['query'], options?: CallOptions) =>
      connection.all<T.TunnelPage['items'][number]>('/v1/tunnels', { ...options, query }),
  },
  votes: {
    /** Get the availability of a vote. Give either `month`, or `from` and `to`. Needs the scope `read`. */
    availability: (id: Ref, query?: T.VotesAvailabilityData['query'], options?: CallOptions) =>
      connection.json<T.Availability>('GET', '/v1/clusters/{id}/availability', { ...options, refs: [id], query }),
    /** Get the vote of a cluster by its name. For monitoring, in one request. The whole text must fit exactly one cluster. Otherwise the answer is 404, and `search.find` shows what fits. Needs the scope `read`. */
    find: (query: T.VotesFindData['query'], options?: CallOptions) =>
      connection.json<T.FoundVote>('GET', '/v1/search/vote', { ...options, query }),
    /** Get the vote of a cluster. The state is `ok` only if the nodes and the arbiter have both confirmed it recently. Needs the scope `read`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Vote>('GET', '/v1/clusters/{id}/vote', { ...options, refs: [id] }),
    /** Read the nodes, and get the vote. It takes up to ten seconds. Before a reboot, require the state `ok` and an empty `notReady`. Needs the scope `read`. */
    getFresh: (id: Ref, options?: CallOptions) =>
      connection.json<T.Vote>('GET', '/v1/clusters/{id}/fresh-vote', { ...options, refs: [id] }),
    /** List the changes of a vote. Time in which Umpire was not watching appears as `unknown`, until the journals of the nodes tell what happened. Needs the scope `read`. */
    history: (id: Ref, query?: T.VotesHistoryData['query'], options?: CallOptions) =>
      connection.json<T.VoteChangePage>('GET', '/v1/clusters/{id}/vote-history', { ...options, refs: [id], query }),
    /** The items of all pages of `history`. */
    allHistory: (id: Ref, query?: T.VotesHistoryData['query'], options?: CallOptions) =>
      connection.all<T.VoteChangePage['items'][number]>('/v1/clusters/{id}/vote-history', { ...options, refs: [id], query }),
    /** List when nodes were down. A node that Umpire merely cannot reach is not down. Needs the scope `read`. */
    outages: (id: Ref, query?: T.VotesOutagesData['query'], options?: CallOptions) =>
      connection.json<T.NodeOutagePage>('GET', '/v1/clusters/{id}/outages', { ...options, refs: [id], query }),
    /** The items of all pages of `outages`. */
    allOutages: (id: Ref, query?: T.VotesOutagesData['query'], options?: CallOptions) =>
      connection.all<T.NodeOutagePage['items'][number]>('/v1/clusters/{id}/outages', { ...options, refs: [id], query }),
    /** Send the report of an agent. Only for the agents that an `install-agent` job puts on nodes. Needs the token of an agent. */
    report: (id: Ref, body: T.AgentReport, options?: CallOptions) =>
      connection.json<void>('POST', '/v1/clusters/{id}/readings', { ...options, refs: [id], body }),
    /** Ask what a failure would do. Name the nodes that fail, whether the arbiter does, and how the network is split. The answer starts from the cluster as it is now. Needs the scope `read`. */
    whatIf: (id: Ref, query?: T.VotesWhatIfData['query'], options?: CallOptions) =>
      connection.json<T.WhatIf>('GET', '/v1/clusters/{id}/what-if', { ...options, refs: [id], query }),
  },
  waitingClusters: {
    /** Read the waiting hosts now. Only those whose cluster is not ready. Umpire also does this by itself. Needs the scope `operate`. */
    check: (options?: CallOptions) =>
      connection.json<T.WaitingClusters>('POST', '/v1/waiting-clusters/check', { ...options }),
    /** List the clusters that wait for approval. Their hosts have run the command of a reusable invitation. No host is contacted. Needs the scope `read`. */
    list: (query?: T.WaitingClustersListData['query'], options?: CallOptions) =>
      connection.json<T.WaitingClusters>('GET', '/v1/waiting-clusters', { ...options, query }),
  },
  webhooks: {
    /** Add a webhook. In the format `umpire`, it gets a signed `WebhookMessage` for each event. A receiver at a private address needs its range in the setting `UMPIRE_WEBHOOK_ALLOW`. Needs the scope `admin`. */
    create: (body: T.NewWebhook, options?: CallOptions) =>
      connection.json<T.RepeatedWebhook | T.WebhookWithSecret>('POST', '/v1/webhooks', { ...options, body }),
    /** Delete a webhook. Pending deliveries are not sent. Needs the scope `admin`. */
    delete: (id: Ref, options?: CallOptions) =>
      connection.json<void>('DELETE', '/v1/webhooks/{id}', { ...options, refs: [id] }),
    /** List deliveries. A failed delivery is retried for 24 hours. Needs the scope `admin`. */
    deliveries: (id: Ref, query?: T.WebhooksDeliveriesData['query'], options?: CallOptions) =>
      connection.json<T.DeliveryPage>('GET', '/v1/webhooks/{id}/deliveries', { ...options, refs: [id], query }),
    /** The items of all pages of `deliveries`. */
    allDeliveries: (id: Ref, query?: T.WebhooksDeliveriesData['query'], options?: CallOptions) =>
      connection.all<T.DeliveryPage['items'][number]>('/v1/webhooks/{id}/deliveries', { ...options, refs: [id], query }),
    /** Get a delivery. Includes each attempt with its answer. Needs the scope `admin`. */
    delivery: (id: Ref, deliveryId: Ref, options?: CallOptions) =>
      connection.json<T.Delivery>('GET', '/v1/webhooks/{id}/deliveries/{deliveryId}', { ...options, refs: [id, deliveryId] }),
    /** Get a webhook. If it was disabled automatically, `disabledBy` says why. Needs the scope `admin`. */
    get: (id: Ref, options?: CallOptions) =>
      connection.json<T.Webhook>('GET', '/v1/webhooks/{id}', { ...options, refs: [id] }),
    /** List webhooks. A webhook without a customer gets the notices of all customers. Needs the scope `admin`. */
    list: (query?: T.WebhooksListData['query'], options?: CallOptions) =>
      connection.json<T.WebhookPage>('GET', '/v1/webhooks', { ...options, query }),
    /** The items of all pages of `list`. */
    all: (query?: T.WebhooksListData['query'], options?: CallOptions) =>
      connection.all<T.WebhookPage['items'][number]>('/v1/webhooks', { ...options, query }),
    /** Deliver a notice again. For a delivery that has ended, or waits for a retry. Needs the scope `admin`. */
    redeliver: (id: Ref, deliveryId: Ref, options?: CallOptions) =>
      connection.json<T.Delivery>('POST', '/v1/webhooks/{id}/deliveries/{deliveryId}/redeliver', { ...options, refs: [id, deliveryId] }),
    /** Report the number or state of a ticket. For the receiver of a webhook. It needs no token: send the webhook’s secret as a bearer token, or sign the body with it in `X-Hub-Signature`. Needs no token. */
    reportTicket: (id: Ref, body: T.TicketReport, options?: CallOptions) =>
      connection.json<void>('POST', '/v1/webhooks/{id}/tickets', { ...options, refs: [id], body }),
    /** Give a webhook a new secret. For a while, requests are signed with both secrets. Needs the scope `admin`. */
    rotateSecret: (id: Ref, body: T.SecretRotation = {}, options?: CallOptions) =>
      connection.json<T.WebhookWithSecret>('POST', '/v1/webhooks/{id}/rotate-secret', { ...options, refs: [id], body }),
    /** Send a test notice. It goes the same way as a real one. Needs the scope `admin`. */
    test: (id: Ref, options?: CallOptions) =>
      connection.json<T.Delivery>('POST', '/v1/webhooks/{id}/test', { ...options, refs: [id] }),
    /** Change a webhook. Set `state` to disable it, or to enable it again. Needs the scope `admin`. */
    update: (id: Ref, body: T.WebhookChange = {}, options?: CallOptions) =>
      connection.json<T.Webhook>('PATCH', '/v1/webhooks/{id}', { ...options, refs: [id], body }),
  },
});
