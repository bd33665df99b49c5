import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROUTINE_DIGESTS } from '../../../src/corosync/scripts.ts';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { Installation } from '../../../src/inventory/hosts/installation.ts';
import { PermitsStore } from '../../../src/inventory/permits/permits.store.ts';
import { Permits } from '../../../src/inventory/permits/permits.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import type { Permit } from '../../../src/kernel/permit.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { HOUR_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { fingerprintOfKey, readSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { ReadVotes } from '../../../src/votes/read/read-votes.ts';
import { must } from '../../unit/certificates/x509/authority.ts';
import { Signer } from '../../unit/corosync/gate/signer.ts';
import { addressOf } from '../fake-cluster.ts';
import { keyOf, patch, shown } from '../records/requests.ts';
import { created, type JobsApp, type ShownJob } from './jobs-app.ts';

export const NODES = [addressOf(1), addressOf(2)] as const;

/** Several test files share it. It goes with Vitest's scratch directory. */
const directory = mkdtempSync(join(tmpdir(), 'umpire-signers-'));
export const [ANNA, BEN] = [new Signer(directory, 'anna'), new Signer(directory, 'ben')];

export const fingerprintOf = ({ publicKey }: { publicKey: string }): string =>
  fingerprintOfKey(publicKey.split(' ')[1] ?? '');

interface ShownPlan {
  readonly allowed: boolean;
  readonly steps: readonly { readonly name: string }[];
  readonly findings: readonly Finding[];
}

/** A cluster of fake nodes that the `restrict` job itself restricts. */
export class Restrictable {
  credential = { id: '', publicKey: '' };

  constructor(private readonly app: JobsApp) {}

  /** Gives the nodes a generated key of their own, which they check at each login. */
  async useOwnKey(isFileShared: boolean): Promise<void> {
    const { admin, clusterId, customerId, hosts, ssh } = this.app;
    const own = { name: 'own', user: 'root', generate: true, customerId };
    this.credential = (await admin.post('/v1/ssh-credentials').send(own).expect(201)).body;
    for (const { id, address } of (await shown(admin, `/v1/clusters/${clusterId}`)).nodes) {
      const change = { credentialId: this.credential.id, hostKeyFingerprint: keyOf(address) };
      await patch(admin, `/v1/clusters/${clusterId}/nodes/${id}`, change).expect(200);
    }
    const shared = new Set([this.credential.publicKey]);
    for (const address of NODES) hosts.authorizedKeys.set(address, isFileShared ? shared : new Set(shared));
    ssh.answer = async (target, options) => {
      if (hosts.authorizedKeys.get(target.address)?.has(must(readSshKey(target.privateKey, 'key')).publicKey) === false)
        throw new SshFailure('ssh_authentication_failed', target.address);
      return hosts.connect(target, options);
    };
  }

  /** Makes them the only signers. */
  async trust(...signers: readonly Signer[]): Promise<void> {
    const store = this.part(PermitsStore);
    await this.app.database.write(async (tx) => {
      for (const { id } of await store.signers(tx)) await store.deleteSigner(tx, id);
      for (const signer of signers) {
        const [type, key, name = ''] = signer.publicKey.split(' ');
        const row = { name, publicKey: `${type} ${key}`, fingerprint: fingerprintOf(signer) };
        await store.insertSigner(tx, { ...row, id: randomUUIDv7(), createdAt: this.app.clock.now() });
      }
    });
  }

  async signScripts(signer = ANNA, scripts = ROUTINE_DIGESTS): Promise<void> {
    await this.store(signer, { kind: 'routine', ...(await this.issued()), scripts });
  }

  async openWindow(signer = ANNA): Promise<void> {
    const issued = await this.issued();
    await this.store(signer, { kind: 'window', ...issued, customers: 'all', until: plus(issued.issuedAt, HOUR_MS) });
  }

  async plan(options = {}, kind = 'restrict'): Promise<ShownPlan> {
    const request = { kind, clusterId: this.app.clusterId, options, dryRun: true };
    return (await this.app.admin.post('/v1/jobs').send(request).expect(200)).body;
  }

  async run(options = {}): Promise<ShownJob> {
    const request = { kind: 'restrict', clusterId: this.app.clusterId, options };
    return this.app.ended(await created(this.app.admin, '/v1/jobs', request, 202));
  }

  cluster() {
    return this.part(ClustersStore).require(this.app.database.read, EVERYTHING, this.app.clusterId);
  }

  /** Reads the nodes over the logins that stay open. @returns those that answered */
  async watch(): Promise<string[]> {
    const cluster = await this.cluster();
    return (await this.part(ReadVotes).ofNodes(cluster, cluster.nodes)).map(({ node }) => node.address);
  }

  /** The nodes whose key is restricted, those that have a gate, and whether the record says so. */
  async state() {
    const { access } = this.app.hosts;
    return {
      restricted: NODES.filter((address) => access.isRestricted(address)),
      gates: NODES.filter((address) => access.installedOn(address)),
      isRecorded: (await this.cluster()).restriction !== null,
    };
  }

  part<T>(type: abstract new (...args: never[]) => T): T {
    return this.app.umpire.app.get(type, { strict: false });
  }

  /** Permits have whole seconds, and the newer one counts. */
  private async issued() {
    this.app.clock.advance(SECOND_MS);
    return { installation: await this.part(Installation).id(), issuedAt: this.app.clock.now() };
  }

  private async store(signer: Signer, permit: Permit): Promise<void> {
    const { kind, issuedAt } = permit;
    const by = { signerName: 'a signer', signerFingerprint: fingerprintOf(signer) };
    const times = { issuedAt, endsAt: kind === 'window' ? permit.until : null, closedAt: null };
    const row = { id: randomUUIDv7(), kind, customerId: null, ...signer.sign(permit), ...by, ...times };
    await this.app.database.write((tx) => this.part(PermitsStore).insertPermit(tx, row));
    this.part(Permits).forget();
  }
}

export const RESTRICTED = { restricted: NODES, gates: NODES, isRecorded: true };
export const UNRESTRICTED = { restricted: [], gates: [], isRecorded: false };

/** Afterwards a `restrict` job is allowed, with Anna as the signer. @param isFileShared as on Proxmox VE */
export const prepareRestriction = async (app: JobsApp, isFileShared = false): Promise<Restrictable> => {
  const cluster = new Restrictable(app);
  await cluster.useOwnKey(isFileShared);
  await cluster.trust(ANNA);
  await cluster.signScripts();
  return cluster;
};
