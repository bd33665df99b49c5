import { SERVER_COMMON_NAME } from '../../../certificates/rules/subject.ts';
import type { InstancePlace } from '../../../corosync/qnetd/instance-place.ts';
import { CertutilUsage, DatabaseDirectory, Nickname, TrustFlags } from '../../../corosync/qnetd/nss.ts';
import type { NssPlace } from './host-certificate.ts';

/** Where a job builds a node's NSS database, and where it is installed. */
export const nodePlace = (jobId: string, clusterName: string): NssPlace => ({
  stage: `${DatabaseDirectory.qdevice}.umpire-${jobId}`,
  live: DatabaseDirectory.qdevice,
  nickname: Nickname.clusterCert,
  commonName: clusterName,
  usage: CertutilUsage.client,
  caTrust: TrustFlags.caOnNode,
  group: 'root',
});

/** Tells `complete-database.sh` to use the group of the directory that contains the database. */
const GROUP_OF_DIRECTORY = '-';

/** Where a job builds a qnetd instance's NSS database, and where it is installed. */
export const instancePlace = (jobId: string, { database, group }: InstancePlace): NssPlace => ({
  stage: `${database}.umpire-${jobId}`,
  live: database,
  nickname: Nickname.qnetdCert,
  commonName: SERVER_COMMON_NAME,
  usage: CertutilUsage.server,
  caTrust: TrustFlags.caOnArbiter,
  group: group ?? GROUP_OF_DIRECTORY,
});
