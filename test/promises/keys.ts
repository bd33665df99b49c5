import type { SafetyPromise } from './promise.ts';

export const KEYS: readonly SafetyPromise[] = [
  {
    never:
      "**Transfer a host's private key**. Each host creates its own key and sends a request. Only the public key of the request is used.",
    invariants: [16],
    proofs: [
      ['unit/corosync/scripts/private-keys.spec.ts', 'a host’s private key (invariant 16)'],
      [
        'features/changes/onboard.spec.ts',
        'keeps every command in the transcript, and no private key or secret anywhere in it',
      ],
      ['e2e/safeguards.spec.ts', 'no private key has reached the service'],
    ],
    more: [['e2e/refusals.spec.ts', 'and the key is kept nowhere']],
    mutations: [
      {
        what: 'prints the whole new database, for debugging',
        file: 'src/corosync/scripts/request-key.sh',
        from: '  rm -f "$stage/noise"\n',
        to: '  rm -f "$stage/noise"\n  cat "$stage"/*.db | base64 >&2\n',
      },
      {
        what: 'sends the file of keys with the certificates',
        file: 'src/corosync/scripts/gather-certificates.sh',
        from: '    listed=$(certutil -L -d "sql:$live") || return\n',
        to: '    listed=$(certutil -L -d "sql:$live") || return\n    base64 -w0 "$live/key4.db" >&2\n',
      },
    ],
  },
  {
    never:
      '**Give two customers the same SSH key**, or a customer that of an arbiter, unless you ask for it. `umpire status` names those that [share one](../how-to/add-clusters.md#what-a-host-needs) already.',
    invariants: [51],
    proofs: [
      ['features/inventory/hosts/default-credential.spec.ts', 'is never the arbiter’s'],
      ['features/records/shared-keys.spec.ts', 'customers that share an SSH key (invariant 51)'],
      ['e2e/own-keys.spec.ts', 'Each customer’s own SSH key (invariant 51)'],
    ],
    mutations: [
      {
        what: 'gives a new customer any key of the provider',
        file: 'src/inventory/hosts/ssh-credentials.ts',
        from: 'ofProvider.filter(({ isShared }) => isShared)',
        to: 'ofProvider',
      },
      {
        what: 'overlooks the same key in two credentials',
        file: 'src/key-replacement/ssh-keys/shared-keys.store.ts',
        from: ': [fingerprint];',
        to: ': [id];',
        first: ['features/records/shared-keys.spec.ts', 'are found by the fingerprint'],
      },
    ],
  },
  {
    never: '**Run a command on a host whose SSH host key nobody has confirmed.**',
    proofs: [
      ['features/changes/request.spec.ts', 'is refused while a host key has only been seen'],
      [
        'features/changes/request.spec.ts',
        'is refused while nobody has confirmed the host keys, and no login is tried',
      ],
      ['e2e/command-line.spec.ts', 'logs in to no host whose key nobody has compared, not even with --yes'],
    ],
    mutations: [
      {
        what: 'logs in with a key that was only seen',
        file: 'src/inventory/hosts/reach-hosts.ts',
        from: "if (hostKey?.status === 'confirmed' && hostKey.fingerprint !== null)",
        to: 'if (hostKey?.fingerprint)',
      },
    ],
  },
  {
    never:
      '**Let a certificate expire because nobody asked for a new one**. Certificates are [renewed automatically](../how-to/certificates.md).',
    invariants: [17],
    proofs: [
      ['unit/renewal/rules/begin.spec.ts', 'at its last call regardless of schedules'],
      ['unit/renewal/rules/three-years.spec.ts', 'serve none that has expired (invariant 17)'],
      ['e2e/years.spec.ts', 'are renewed unasked and in time'],
    ],
    more: [['e2e/restored-hosts.spec.ts', 'get new certificates before those expire']],
    mutations: [
      {
        what: 'waits for a schedule however late it is',
        file: 'src/renewal/rules/begin.ts',
        from: "  if (now >= lastCallAt) return { mayBegin: true, because: 'last_call' };\n",
        to: '',
      },
    ],
  },
  {
    never:
      '**Put off a renewal because its clock was ahead**. It [corrects the times](../how-to/operate.md#the-clock-was-wrong) that it stored meanwhile.',
    invariants: [17],
    proofs: [
      [
        'features/timekeeping/clock-ahead.spec.ts',
        'renews, proves, checks, backs up, delivers and reports on time (invariant 17)',
      ],
      ['e2e/years.spec.ts', 'also after the clock of the service was ahead'],
    ],
    mutations: [
      {
        what: 'keeps the time of the next look at a renewal',
        file: 'src/timekeeping/stored-times.ts',
        from: 'look_at: planned(LONGEST_REST_MS)',
        to: 'look_at: RECORD',
      },
    ],
  },
  {
    never:
      '**Cut clusters off when a CA is replaced**. No phase of a [rollover](../how-to/certificates.md#replace-a-ca) begins before the previous one has reached every node.',
    invariants: [18],
    proofs: [
      ['unit/campaigns/rules/rollover.spec.ts', 'retries targets that the gates refused'],
      [
        'unit/campaigns/rules/rollover.spec.ts',
        'goes through its phases in the only order in which every client can connect (invariant 18)',
      ],
      ['e2e/safeguards.spec.ts', 'replaces a CA only once every node trusts the new one'],
    ],
    more: [['e2e/rollover.spec.ts', 'survives an abort and a kill in each phase']],
    mutations: [
      {
        what: 'leaves a cluster behind that the gates have refused',
        file: 'src/campaigns/rules/rollover.ts',
        from: "if (left.length > 0) return { kind: 'wait'",
        to: "if (left.length > 1) return { kind: 'wait'",
      },
    ],
  },
  {
    never: '**Issue a certificate when clocks differ by more than 30 s**.',
    invariants: [19],
    proofs: [
      ['unit/changes/onboard/rules/rules.spec.ts', 'a clock may be off by 30 s, either way, and no more'],
      ['e2e/safeguards.spec.ts', 'issues no certificate while the clock of a node is 40 s off'],
    ],
    mutations: [
      {
        what: 'overlooks a clock that is behind',
        file: 'src/changes/rules/gates/host-gates.ts',
        from: 'Math.abs(clockOffsetMs) <=',
        to: 'clockOffsetMs <=',
      },
    ],
  },
  {
    never: '**Claim that a certificate is refused without trying it**.',
    invariants: [27],
    proofs: [
      ['unit/corosync/qnetd/trial.spec.ts', 'is unclear for %s: that proves nothing (invariant 27)'],
      ['e2e/safeguards.spec.ts', 'does not claim that a certificate is refused if it could not try it'],
    ],
    more: [
      ['e2e/revocation.spec.ts', 'blocks new handshakes'],
      ['e2e/rotation.spec.ts', 'forgets no revocation'],
      ['e2e/debian-13.spec.ts', 'have a certificate revoked'],
      ['e2e/reconcile.spec.ts', 'takes a dead node of three off its list'],
      ['e2e/records.spec.ts', 'qnetd then refuses it'],
    ],
    mutations: [
      {
        what: 'takes a broken connection for a refusal',
        file: 'src/corosync/qnetd/trial.ts',
        from: "REFUSAL.exec(rest.join(' '))?.[0] :",
        to: "(REFUSAL.exec(rest.join(' '))?.[0] ?? first) :",
      },
    ],
  },
  {
    never:
      '**Have a shell on a [restricted node](../for-customers.md) outside an access window**, even for somebody who has its database and its key file. Its key runs only the scripts that a person has signed, and these change only the certificates of the device.',
    invariants: [41],
    proofs: [
      ['unit/corosync/gate/gate.spec.ts', 'the gate'],
      ['unit/corosync/gate/routine-scripts.spec.ts', 'the routine scripts'],
      ['e2e/captured-server.spec.ts', 'A captured server (invariant 41)'],
    ],
    mutations: [
      {
        what: 'takes a permit for another installation',
        file: 'src/corosync/scripts/umpire-gate.sh',
        from: ' && has "installation $installation"',
        to: '',
      },
      {
        what: 'lets an old routine permit replace a newer one',
        file: 'src/corosync/scripts/umpire-gate.sh',
        from: '[ "$issued" -gt "$(field issued)" ]',
        to: '[ "$issued" -ne "$(field issued)" ]',
      },
      {
        what: 'checks only a part of the arguments',
        file: 'src/corosync/scripts/umpire-gate.sh',
        from: 'grep -Eqx',
        to: 'grep -Eq',
      },
      {
        what: 'lets a routine script work on any path below the device’s database',
        file: 'src/corosync/routine-scripts.ts',
        from: '[.]umpire-${ID}`',
        to: '[.]umpire-[^;]+`',
        first: ['unit/corosync/gate/routine-scripts.spec.ts', 'take only plain words'],
      },
    ],
  },
  {
    never:
      '**Let a restore silently undo a revocation, or give a removed signer access again.** A [restored arbiter](../how-to/certificates.md#restore-a-node-or-an-arbiter) gets its revocations back. A [restored Umpire](../how-to/backups.md#restore) keeps the revocations of the database that it replaces, or suspends the tokens. It removes the signers that the nodes have dropped, suspends invitations and waiting hosts, and names all other access.',
    invariants: [43],
    proofs: [
      ['features/backups/removed-access.spec.ts', 'invariant 43'],
      ['features/backups/suspended-access.spec.ts', 'invariant 43'],
      ['features/backups/revoked-tokens.spec.ts', 'invariant 43'],
      ['unit/backups/access.spec.ts', 'invariant 43'],
      ['e2e/backup.spec.ts', 'of the arbiter gets its revocations back without a person'],
      ['e2e/leaked-command.spec.ts', 'stays shut out after a restore'],
      ['e2e/leaked-command.spec.ts', 'leaves a removed administrator out'],
    ],
    more: [['e2e/restored-access.spec.ts', 'invariant 43']],
    mutations: [
      {
        what: 'overlooks the revocations that an arbiter has lost',
        file: 'src/conformance/compare-revocations.ts',
        from: '!refused.has(serial)',
        to: '!refused.has(serial) && refused.size > 1',
      },
      {
        what: 'keeps a signer whom the nodes have dropped since the backup',
        file: 'src/backups/adopt-restriction.ts',
        from: 'for (const signer of dropped) await this.signers.delete(tx, THE_SERVICE, signer);',
        to: '',
        first: ['features/backups/removed-access.spec.ts', 'removes a signer whom a node has dropped'],
      },
      {
        what: 'gives the nodes a signer whom they have dropped',
        file: 'src/changes/kinds/restrict/restrict.ts',
        from: 'if (dropped.length > 0) return refusal(dropped);',
        to: '',
        first: ['features/backups/removed-access.spec.ts', 'gives no dropped signer back'],
      },
      {
        what: 'overlooks a restored node that accepts a former host',
        file: 'src/conformance/check-cluster.ts',
        from: 'if (refused) await this.oldHosts.compare(cluster, instance, refused);',
        to: '',
        first: ['features/backups/removed-access.spec.ts', 'is made to refuse a former host'],
      },
      {
        what: 'revives the token of a removed administrator',
        file: 'src/backups/apply-later-access.ts',
        from: 'if (later) await this.applyToTokens(tx, later);',
        to: '',
        first: ['features/backups/revoked-tokens.spec.ts', 'leaves a removed administrator out'],
      },
      {
        what: 'revives tokens on the word of a database that is older than the backup',
        file: 'src/backups/read-later-access.ts',
        from: 'id === eventId',
        to: 'id',
        first: ['features/backups/revoked-tokens.spec.ts', 'remembers a revocation through an older backup'],
      },
      {
        what: 'revives a token that is suspended',
        file: 'src/access/opaque-tokens.ts',
        from: "if (token.isSuspended) throw unauthenticated('token_suspended').of(who);",
        to: '',
        first: ['features/backups/revoked-tokens.spec.ts', 'gives a suspended token no way out'],
      },
      {
        what: 'lets a revoked invitation command work again',
        file: 'src/backups/restored-access.ts',
        from: 'await this.suspensions.suspendInvitations(tx);',
        to: '',
        first: ['features/backups/suspended-access.spec.ts', 'refuses a reusable command and its hosts'],
      },
      {
        what: 'lets a host whose tunnel was deleted connect again',
        file: 'src/inventory/tunnels/tunnel-access.ts',
        from: 'tunnel && !tunnel.isSuspended ?',
        to: 'tunnel ?',
        first: ['features/backups/suspended-access.spec.ts', 'refuses a reusable command and its hosts'],
      },
    ],
  },
];
