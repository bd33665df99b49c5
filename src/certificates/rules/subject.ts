import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import type { ClusterName } from '../../kernel/names.ts';

/** A certificate's whole subject: one CN. Only the functions below create one, and none of them reads a certificate request. */
export type CommonName = string & { readonly __brand: 'CommonName' };

/**
 * The subject of qnetd's certificate. corosync-qdevice expects exactly this name, whatever the host's name is
 * (`qnet-config.h`: QDEVICE_NET_DEFAULT_NSS_QNETD_CN).
 */
export const SERVER_COMMON_NAME = 'Qnetd Server' as CommonName;

/** The subject of a node's certificate. qnetd compares it with the cluster name (`qnetd-client-msg-received.c`: check_tls). */
export const clientCommonName = (name: ClusterName): CommonName => name as string as CommonName;

const UUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-(?<node>[0-9a-f]{12})$/;

/**
 * The subject of a qnetd instance's CA. Each generation has its own, because NSS stores certificates with the same subject under one
 * nickname, and because two CAs must be distinguishable during a rollover.
 * @param instanceId the instance's UUID; the name contains its last group, because the first group of a UUIDv7 is a time
 * @param generation 1 for the first CA of the instance
 */
export const caCommonName = (instanceId: string, generation: number): Result<CommonName> => {
  const shortId = UUID.exec(instanceId)?.groups?.['node'];
  if (shortId === undefined || !Number.isSafeInteger(generation) || generation < 1 || generation > 9_999)
    return fail(error('invalid_ca_name', 'certificateAuthority', { generation }));
  return succeed(`Umpire QNet CA ${shortId} G${generation}` as CommonName);
};
