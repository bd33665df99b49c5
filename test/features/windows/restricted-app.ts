import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { ROUTINE_DIGESTS, UMPIRE_GATE } from '../../../src/corosync/scripts.ts';
import { Installation } from '../../../src/inventory/hosts/installation.ts';
import { PermitsStore } from '../../../src/inventory/permits/permits.store.ts';
import { Permits } from '../../../src/inventory/permits/permits.ts';
import type { Action } from '../../../src/kernel/action.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import { customerLabel, type Permit } from '../../../src/kernel/permit.ts';
import { MINUTE_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { Signer } from '../../unit/corosync/gate/signer.ts';
import type { TestApp } from '../app.ts';
import { created, dryRun, startJobsApp, type JobsApp, type ShownJob, type Wishes } from '../changes/jobs-app.ts';
import { closeVotePorts } from '../failover/closed-ports.ts';
import { DONE } from '../fake-cluster.ts';

export type ShownFinding = Finding & { readonly action: Action | null };

export interface ShownPlan {
  readonly allowed: boolean;
  readonly steps: readonly { readonly name: string; readonly lasting: boolean }[];
  readonly findings: readonly ShownFinding[];
  readonly outline: readonly string[];
}

/** The service with one restricted cluster. Only Ada may sign for its nodes, and she has signed the routine scripts. */
export interface RestrictedApp extends JobsApp {
  plan(request: object): Promise<ShownPlan>;
  run(request: object): Promise<ShownJob>;
  openWindow(minutes: number, signer?: 'ada' | 'stranger'): Promise<void>;
  /** @param changed scripts that the permit lists in another version, as after an upgrade */
  signScripts(changed?: readonly string[]): Promise<void>;
  /** The scripts that a gate has refused. */
  refusals(): string[];
}

export const part = <T>({ umpire }: TestApp, type: abstract new (...args: never[]) => T): T =>
  umpire.app.get(type, { strict: false });

export const startRestrictedApp = async (wishes: Wishes & { isOnboarded?: boolean } = {}): Promise<RestrictedApp> => {
  const app = await startJobsApp({ app: { config: { resumesJobs: true } }, ...wishes });
  if (wishes.isOnboarded ?? true) expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  withoutQnetd(app);
  const keys = mkdtempSync(join(tmpdir(), 'umpire-signers-'));
  const signers = { ada: new Signer(keys, 'ada'), stranger: new Signer(keys, 'stranger') };
  const close = app.close.bind(app);
  const installation = await part(app, Installation).id();
  const customer = customerLabel({ id: app.customerId, name: 'The customer' });
  app.hosts.restrict({ installation, customer, signers: [signers.ada.publicKey] });
  const restriction = { customer, signers: [signers.ada.publicKey], gate: UMPIRE_GATE.sha256 };
  await app.database.write((tx) =>
    part(app, PermitsStore).storeRestriction(tx, app.clusterId, restriction, app.clock.now()),
  );
  // Permits have whole seconds, and the newer one counts.
  const issued = () => (app.clock.advance(SECOND_MS), { installation, issuedAt: app.clock.now() });
  const restricted: RestrictedApp = Object.assign(app, {
    plan: async (request: object) => (await dryRun(app, request)) as ShownPlan,
    run: async (request: object) => app.ended(await created(app.admin, '/v1/jobs', request, 202)),
    openWindow: (minutes: number, signer: keyof typeof signers = 'ada') => {
      const now = issued();
      return store(app, signers[signer], {
        kind: 'window',
        ...now,
        customers: 'all',
        until: plus(now.issuedAt, minutes * MINUTE_MS),
      });
    },
    signScripts: (changed: readonly string[] = []) => {
      const scripts = ROUTINE_DIGESTS.map((one) =>
        changed.includes(one.name) ? { ...one, sha256: '0'.repeat(64) } : one,
      );
      return store(app, signers.ada, { kind: 'routine', ...issued(), scripts });
    },
    close: () => close().finally(() => rmSync(keys, { recursive: true })),
    refusals: () => app.hosts.refusedByGates.map(({ script }) => script),
  });
  await restricted.signScripts();
  app.hosts.calls.length = 0;
  return restricted;
};

/** Straight into the records, because the API takes no permit of an earlier release. The public key stands for its fingerprint. */
const store = async (app: TestApp, signer: Signer, permit: Permit): Promise<void> => {
  const { kind, issuedAt } = permit;
  const by = { signerName: signer.publicKey.split(' ')[2] ?? '', signerFingerprint: signer.publicKey };
  const times = { issuedAt, endsAt: kind === 'window' ? permit.until : null, closedAt: null };
  const row = { id: randomUUIDv7(), kind, customerId: null, ...signer.sign(permit), ...by, ...times };
  await app.database.write((tx) => part(app, PermitsStore).insertPermit(tx, row));
  part(app, Permits).forget();
};

/** No real qnetd is listening. Restore the mocks afterwards. */
const withoutQnetd = (app: JobsApp): void => {
  closeVotePorts();
  for (const name of ['probe-qnetd', 'prove-vote'])
    vi.spyOn(part(app, Steps).named(name), 'do').mockResolvedValue(null);
};

/** For tests that are only about what gets through the gates: a script that the fake hosts do not imitate succeeds. */
export const acceptAnyScript = (app: JobsApp): void => {
  const logIn = app.ssh.answer;
  const succeed = (thrown: unknown) => {
    if (!(thrown instanceof Error && thrown.message.includes('does not know'))) throw thrown;
    return { ...DONE, startedAt: app.clock.now(), durationMs: 1 };
  };
  app.ssh.answer = async (target, options) => {
    const connection = await logIn(target, options);
    const script = connection.script.bind(connection);
    return Object.assign(connection, {
      script: (...call: Parameters<typeof script>) => script(...call).catch(succeed),
    });
  };
};
