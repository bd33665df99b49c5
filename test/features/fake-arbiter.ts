import { basename } from 'node:path';
import { clientLines } from '../../src/changes/steps/qnetd/rules/clients.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { certificateDatabaseWith } from '../unit/certificates/x509/nss-database.ts';
import { DONE, refusing, sha256, told, type FakeCluster } from './fake-cluster.ts';
import { listIn, textOf, type ScriptRun } from './fake-payloads.ts';

/* What the scripts that change an arbiter do on a fake one. */

type ArbiterScript = (run: ScriptRun) => ToolOutput;

/** A script whose effect the fake does not store. */
const ignored: ArbiterScript = () => DONE;

const requireNoClients: ArbiterScript = ({ cluster, args: [instance] }) =>
  clientLines(cluster.arbiterView(instance).clients.stdout) === '' ? DONE : refusing('qnetd_in_use');

export const clientsDigest = (cluster: FakeCluster, instance?: string): string =>
  sha256(clientLines(cluster.arbiterView(instance).clients.stdout));

const serialsOf = (list: FakeCluster['revocations']): string[] => list?.entries.map(({ serial }) => serial) ?? [];
const leftOutIn = ({ payload }: ScriptRun): string[] => textOf(payload['PAYLOAD_LEFT_OUT']).split('\n');
const isPartOf = (serials: readonly string[], others: readonly string[]): boolean =>
  serials.every((serial) => others.includes(serial));

const OVERTAKEN = refusing('crl_overtaken');

export const ARBITER_SCRIPTS: Readonly<Record<string, ArbiterScript>> = {
  'distrust-certificate.sh': ({ cluster, args: [, nickname = ''] }) => {
    cluster.distrusted.add(nickname);
    return DONE;
  },
  'trust-certificate.sh': ({ cluster, args: [, nickname = ''] }) => {
    cluster.distrusted.delete(nickname);
    return DONE;
  },
  'look-refusals.sh': ({ cluster }) => {
    const distrusted = [...cluster.distrusted].map((nickname) => nickname.replace('umpire-revoked-', ''));
    return told([...distrusted, ...serialsOf(cluster.revocations)].map((serial) => `${serial}\n`).join(''));
  },
  'read-revocations.sh': ({ cluster: { revocations }, args: [, , known] }) => {
    if (!revocations) return DONE;
    const { number, der } = revocations;
    const proof = number > Number(known) ? ['database', certificateDatabaseWith(der).toString('base64')] : [];
    return told(`${[number, ...serialsOf(revocations), ...proof].join('\n')}\n`);
  },
  'publish-revocations.sh': (run) => {
    const { cluster, args, payload } = run;
    const list = listIn(payload);
    const installed = serialsOf(cluster.revocations);
    if ((cluster.revocations?.number ?? 0) >= Number(args[2]))
      return isPartOf(serialsOf(list), installed) ? DONE : OVERTAKEN;
    if (!isPartOf(installed, [...serialsOf(list), ...leftOutIn(run)])) return OVERTAKEN;
    cluster.revocations = list;
    return DONE;
  },
  'withdraw-revocations.sh': (run) => {
    const { cluster, args } = run;
    if ((cluster.revocations?.number ?? 0) > Number(args[2])) return DONE;
    if (!isPartOf(serialsOf(cluster.revocations), leftOutIn(run))) return OVERTAKEN;
    cluster.revocations = null;
    return DONE;
  },
  'request-key.sh': ({ cluster }) => told(cluster.serverRequest),
  'build-database.sh': ignored,
  'remove-certificates.sh': ignored,
  'restore-unit.sh': ignored,
  'start-instance.sh': (run) => (run.args[3] === 'keep-stopped' ? DONE : requireNoClients(run)),
  'stop-instance.sh': requireNoClients,
  'delete-instance.sh': requireNoClients,
  'replace-qnetd-database.sh': ({ cluster, args: [stage = '', , digest, instance] }) => {
    const { qnetd } = cluster;
    if (qnetd.database === basename(stage)) return DONE;
    if (digest !== clientsDigest(cluster, instance)) return refusing('clients_changed');
    Object.assign(qnetd, { before: qnetd.database, database: basename(stage), restarts: qnetd.restarts + 1 });
    return DONE;
  },
  'restore-qnetd-database.sh': ({ cluster, args: [stage = '', , digest, instance] }) => {
    const { qnetd } = cluster;
    if (qnetd.database !== basename(stage)) return DONE;
    if (digest !== clientsDigest(cluster, instance)) return refusing('clients_changed');
    if (qnetd.before === null) return refusing('database_not_swapped');
    Object.assign(qnetd, { before: null, database: qnetd.before, restarts: qnetd.restarts + 1 });
    return DONE;
  },
  'delete-old-databases.sh': ({ cluster }) => {
    cluster.qnetd.before = null;
    return DONE;
  },
};
