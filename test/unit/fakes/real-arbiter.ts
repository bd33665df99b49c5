import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect } from 'vitest';
import { readRevocationList } from '../../../src/certificates/rules/revocation-list-reading.ts';
import { Nickname, TrustFlags } from '../../../src/corosync/qnetd/nss.ts';
import { revocationListsIn } from '../../../src/platform/crypto/nss-lists.ts';
import { ARBITER_ADDRESS } from '../../features/fake-cluster.ts';
import type { FakeHosts } from '../../features/fake-hosts.ts';
import { must } from '../certificates/x509/authority.ts';
import { STATE, type Sandbox } from '../corosync/scripts/sandbox/sandbox.ts';
import { AUTHORITY } from './certificates.ts';
import { addLogin, addPlainDatabase, realHostState, restartCounter, stagePlainDatabase } from './real-host.ts';
import { OWN_PORT, QNETD_LIVE, type ArbiterState } from './case.ts';

const QNETD = 'corosync-qnetd.service';

/** qnetd keeps open the database that it has started with. */
const RESTART_QNETD = `pid=$(($(cat ${STATE}/units/${QNETD}) + 1))
echo $pid >${STATE}/units/${QNETD}
mkdir -p /proc/$pid/fd && ln -s "$(readlink -f ${QNETD_LIVE})/cert9.db" /proc/$pid/fd/3
exit`;

/** The tool prints what that of the fake does. */
const runQnetd = (host: Sandbox, { cluster }: FakeHosts, instance: string, unit: string, socket: string): void => {
  const { status, clients } = cluster.arbiterView(instance);
  host.start(unit);
  host.write(`${STATE}/status.${instance}`, status.stdout);
  host.write(`${STATE}/clients.${instance}`, clients.stdout);
  host.on('corosync-qnetd-tool', `*${socket} -s*`, `exec cat ${STATE}/status.${instance}`);
  host.on('corosync-qnetd-tool', `*${socket} -l*`, `exec cat ${STATE}/clients.${instance}`);
};

const addNssDatabase = async (host: Sandbox, name: string): Promise<void> => {
  host.write(`${dirname(QNETD_LIVE)}/${name}/pwdfile.txt`);
  host.link(QNETD_LIVE, name);
  const database = `-d sql:${QNETD_LIVE} -f ${QNETD_LIVE}/pwdfile.txt`;
  const addCa = `certutil -A -n '${Nickname.qnetCa}' -t ${TrustFlags.caOnArbiter} -a ${database}`;
  expect(await host.shell(`certutil -N ${database} && ${addCa}`, AUTHORITY.ca.pem)).toMatchObject({ exitCode: 0 });
};

/** Builds a real arbiter in the state of a fake one. @returns a function that reads its state, to be called after each script */
export const buildArbiter = async (
  host: Sandbox,
  hosts: FakeHosts,
  hasNss: boolean,
): Promise<() => Promise<ArbiterState>> => {
  const { qnetd, nodes } = hosts.cluster;
  addLogin(host, hosts.authorizedKeys.get(ARBITER_ADDRESS));
  host.write('/var/lib/dpkg/status', 'Package: corosync-qnetd\nStatus: install ok installed\nVersion: 1.0\n');
  host.link(`/etc/systemd/system/multi-user.target.wants/${QNETD}`, `/lib/systemd/system/${QNETD}`);
  host.on('systemctl', `restart ${QNETD}`, RESTART_QNETD);
  runQnetd(host, hosts, 'stock', QNETD, 'corosync-qnetd.sock');
  if (nodes.some(({ instance }) => instance === OWN_PORT))
    runQnetd(host, hosts, OWN_PORT, `umpire-qnetd@${OWN_PORT}.service`, `${OWN_PORT}/qnetd.sock`);
  if (hasNss) await addNssDatabase(host, qnetd.database);
  else {
    addPlainDatabase(host, QNETD_LIVE, qnetd.database);
    host.link(QNETD_LIVE, qnetd.database);
    stagePlainDatabase(host, QNETD_LIVE);
  }
  const restarts = restartCounter(host, QNETD);
  return async () => ({
    ...realHostState(host, QNETD_LIVE, restarts()),
    ...(hasNss ? await refusedBy(host) : { distrusted: [], revocations: null }),
  });
};

const refusedBy = async (host: Sandbox): Promise<Pick<ArbiterState, 'distrusted' | 'revocations'>> => {
  const { stdout } = await host.shell(`certutil -L -d sql:${QNETD_LIVE}`);
  const [der] = revocationListsIn(readFileSync(host.path(`${QNETD_LIVE}/cert9.db`)));
  const list = der && must(readRevocationList(der, 'list'));
  return {
    distrusted: stdout.match(/^\S+(?= +p,, *$)/gm) ?? [],
    revocations: list ? { number: list.number, serials: list.entries.map(({ serial }) => serial) } : null,
  };
};
