import { readRequest } from '../../../src/certificates/x509/request.ts';
import { generateKeys } from '../../../src/certificates/x509/keys.ts';
import type { IssuedCertificate } from '../../../src/certificates/x509/issue.ts';
import type { SubjectKey } from '../../../src/certificates/rules/order.ts';
import { CertutilUsage, Nickname, TrustFlags } from '../../../src/corosync/qnetd/nss.ts';
import type { Script } from '../../../src/platform/ssh/script.ts';
import { makeAuthority, must, orderFor } from '../certificates/x509/authority.ts';
import { LIVE, QNETD_LIVE, type LateCall } from './case.ts';

export const AUTHORITY = await makeAuthority('p256');

type Side = 'client' | 'server';

const issue = async (side: Side, key: SubjectKey): Promise<IssuedCertificate> =>
  must(await AUTHORITY.issuer.issue(orderFor(AUTHORITY, side, key), AUTHORITY.profile(side)));

export const anyCertificate = async (side: Side): Promise<IssuedCertificate> =>
  issue(side, (await generateKeys('p256')).publicKey);

/** Whether the service accepts what request-key.sh has printed. */
export const isRequest = (printed: string): boolean => readRequest(Buffer.from(printed, 'base64'), 'host').ok;

const PLACES = {
  client: [LIVE, Nickname.clusterCert, 'lab1', CertutilUsage.client, TrustFlags.caOnNode, 'root'],
  server: [QNETD_LIVE, Nickname.qnetdCert, 'Qnetd Server', CertutilUsage.server, TrustFlags.caOnArbiter, '-'],
};

/** The call of a script that completes a database, with a certificate for the request that was just printed. */
export const completion = (script: Script, stage: string, side: Side = 'client'): LateCall => ({
  script,
  prepare: async ({ printed }) => {
    const { pem, fingerprint } = await issue(side, must(readRequest(Buffer.from(printed, 'base64'), 'host')));
    const payload = { PAYLOAD_CA: AUTHORITY.ca.pem, PAYLOAD_CERTIFICATE: pem };
    return { args: [stage, ...PLACES[side], fingerprint, Nickname.qnetCa], payload };
  },
});
