import { basename } from 'node:path';
import { clientLines } from '../../src/changes/steps/qnetd/rules/clients.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import type { Payload } from '../../src/platform/ssh/script.ts';
import { certificateDatabaseWith } from '../unit/certificates/x509/nss-database.ts';
import { refusing, sha256, told, type FakeCluster } from './fake-cluster.ts';
import { listIn, textOf } from './fake-payloads.ts';

/* What the scripts that change an arbiter do on a fake one. */

export const changeArbiter = (
  cluster: FakeCluster,
  script: string,
  args: readonly string[],
  payload: Payload,
): ToolOutput => {
  const [first = '', second = '', third = ''] = args;
  const digest = third;
  const { qnetd, distrusted } = cluster;
  const standing = cluster.revocations?.number ?? 0;
  switch (script) {
    case 'distrust-certificate.sh':
      distrusted.add(second);
      return told('');
    case 'trust-certificate.sh':
      distrusted.delete(second);
      return told('');
    case 'read-revocations.sh':
      return told(listAbove(cluster, Number(third)));
    case 'publish-revocations.sh': {
      if (standing >= Number(third)) return told('');
      const list = listIn(payload);
      const allowed = [...list.entries.map(({ serial }) => serial), ...textOf(payload['PAYLOAD_LEFT_OUT']).split('\n')];
      if (cluster.revocations?.entries.some(({ serial }) => !allowed.includes(serial)))
        return refusing('crl_overtaken');
      cluster.revocations = list;
      return told('');
    }
    case 'withdraw-revocations.sh':
      if (standing <= Number(third)) cluster.revocations = null;
      return told('');
    case 'request-key.sh':
      return told(`${cluster.serverRequest}\n`);
    case 'build-database.sh':
    case 'remove-certificates.sh':
      return told('');
    case 'restore-unit.sh':
    case 'start-instance.sh':
    case 'stop-instance.sh':
    case 'delete-instance.sh':
      return told('');
    case 'replace-qnetd-database.sh':
      if (qnetd.database === basename(first)) return told('');
      if (digest !== clientsDigest(cluster)) return refusing('clients_changed');
      Object.assign(qnetd, { before: qnetd.database, database: basename(first), restarts: qnetd.restarts + 1 });
      return told('');
    case 'restore-qnetd-database.sh':
      if (qnetd.database !== basename(first)) return told('');
      if (digest !== clientsDigest(cluster)) return refusing('clients_changed');
      Object.assign(qnetd, { before: null, database: qnetd.before, restarts: qnetd.restarts + 1 });
      return told('');
    case 'delete-old-databases.sh':
      qnetd.before = null;
      return told('');
    default:
      throw new Error(`${script} is not for the arbiter of this test`);
  }
};

/** What `read-revocations.sh` prints: with the certificate database if the list's number is higher than the known one. */
const listAbove = (cluster: FakeCluster, known: number): string => {
  const { revocations } = cluster;
  if (!revocations) return '';
  const { number, entries, der } = revocations;
  const lines = [number, ...entries.map(({ serial }) => serial)];
  const proof = number > known ? ['database', certificateDatabaseWith(der).toString('base64')] : [];
  return `${[...lines, ...proof].join('\n')}\n`;
};

const clientsDigest = (cluster: FakeCluster): string => sha256(clientLines(cluster.arbiterView().clients.stdout));
