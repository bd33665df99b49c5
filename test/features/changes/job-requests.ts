import { X509Certificate } from 'node:crypto';
import { Authorities } from '../../../src/certificates/authorities.ts';
import { CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { JOB_KINDS, type JobKindName } from '../../../src/changes/engine/records/job-requests.schema.ts';
import { theJob } from '../../../src/kernel/actor.ts';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { created, type JobsApp } from './jobs-app.ts';
import { takeOwnForPrepared } from './own-instance.ts';
import { prepareRestriction } from './restrictable.ts';

const nextCa = async (app: JobsApp): Promise<CertificateAuthority> => {
  const first = await app.database.read.manager.findOneByOrFail(CertificateAuthority, { generation: 1 });
  return app.umpire.app.get(Authorities, { strict: false }).next(first, theJob(randomUUIDv7()));
};

const ownInstance = async (app: JobsApp, customerId: string): Promise<{ customerId: string }> => {
  await takeOwnForPrepared(app, app.arbiterId, customerId);
  return { customerId };
};

/** Only a reboot lock starts the others, so `drain-node.spec.ts` tries those. */
export type RequestedKind = Exclude<JobKindName, 'drain-node' | 'return-node'>;
export const REQUESTED_KINDS = JOB_KINDS.filter((kind) => kind !== 'drain-node' && kind !== 'return-node');

/** For each kind, prepares the hosts and returns a request that is allowed once the cluster is onboarded. */
export const requestsOf = (app: JobsApp): Record<Exclude<RequestedKind, 'onboard'>, () => object | Promise<object>> => {
  const ofCluster = (kind: JobKindName, options: object = {}) => ({ kind, clusterId: app.clusterId, options });
  const ofArbiter = (kind: JobKindName, options: object = {}) => ({ kind, arbiterId: app.arbiterId, options });
  return {
    'prepare-arbiter': () => {
      app.hosts.printed.set(ARBITER_ADDRESS, { database: told('absent\n') });
      return ofArbiter('prepare-arbiter', { customerId: app.customerId });
    },
    'retire-instance': async () => ofArbiter('retire-instance', await ownInstance(app, await app.customer('Going'))),
    firewall: () => ofArbiter('firewall'),
    redirect: async () => ofArbiter('redirect', { ...(await ownInstance(app, app.customerId)), on: false }),
    'prove-arbiter': () => ofArbiter('prove-arbiter'),
    'sync-standby': async () => {
      const { credentialId, arbiterId: standbyFor } = app;
      const host = { address: '192.0.2.201', credentialId, hostKeyFingerprint: `SHA256:${'1'.repeat(42)}A` };
      await created(app.admin, '/v1/arbiters', { name: 'standby', standbyFor, ...host });
      // The standby is another host that looks like the arbiter, without a running qnetd.
      app.ssh.answer = (target, options) =>
        app.hosts.connect(
          target.address === host.address ? { ...target, address: ARBITER_ADDRESS as HostAddress } : target,
          options,
        );
      app.hosts.printed.set(ARBITER_ADDRESS, { status: { exitCode: 1, stdout: '', stderr: '' }, addresses: told('') });
      return ofArbiter('sync-standby');
    },
    reconcile: () => {
      app.hosts.cluster.node(addressOf(2)).runsDevice = false;
      return ofCluster('reconcile');
    },
    offboard: () => ofCluster('offboard'),
    move: async () => (await ownInstance(app, app.customerId), ofCluster('move', { to: 'own' })),
    rotate: () => ofCluster('rotate'),
    verify: () => ofCluster('verify'),
    'start-device': () => {
      app.hosts.cluster.node(addressOf(2)).runsDevice = false;
      return ofCluster('start-device');
    },
    'install-agent': () => ofCluster('install-agent', { reportTo: 'https://umpire.example' }),
    'remove-agent': () => ofCluster('remove-agent'),
    restrict: async () => {
      const lift = app.hosts.gates.size > 0;
      if (!lift) await prepareRestriction(app);
      return ofCluster('restrict', { lift });
    },
    revoke: () => ofCluster('revoke', { nodeId: 1 }),
    'trust-ca': async () => ofCluster('trust-ca', { caId: (await nextCa(app)).id }),
    'distrust-ca': async () => {
      const { id, pem } = await nextCa(app);
      const line = `${Buffer.from('QNet CA 2').toString('base64')} C,, ${new X509Certificate(pem).raw.toString('base64')}\n`;
      for (const node of [1, 2]) app.hosts.cluster.databases.set(addressOf(node), line);
      return ofCluster('distrust-ca', { caId: id });
    },
  };
};
