import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import type { InstancePlace } from '../../../corosync/qnetd/instance-place.ts';
import { revokedNickname } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';

interface Input {
  readonly certificates: readonly { readonly id: string; readonly serial: string }[];
  /** By default the job's own. */
  readonly qnetd?: Pick<InstancePlace, 'key' | 'database'>;
}

export const distrustCertificates = (
  subject: string,
  hostId: string,
  certificates: Input['certificates'],
  place?: InstancePlace,
) => {
  const input: Input = {
    certificates: certificates.map(({ id, serial }) => ({ id, serial })),
    ...(place && { qnetd: { key: place.key, database: place.database } }),
  };
  return distrustCertificatesStep(subject, hostId, input);
};

export const distrustCertificate = (
  host: HostSession,
  { database, key }: Pick<InstancePlace, 'key' | 'database'>,
  serial: string,
  pem: string,
): Promise<string> =>
  host.change(SCRIPTS.distrustCertificate, {
    args: [database, revokedNickname(serial), key],
    payload: { PAYLOAD_CERTIFICATE: pem },
  });

/** Makes qnetd refuse certificates from the next handshake on. Its other clusters are not affected. */
const distrustCertificatesStep = hostStep({
  name: 'distrust-certificates',
  title: 'Make qnetd refuse the old certificates',
  undoTitle: 'Make it accept them again',
  uses: { certificates: IssueCertificate },

  async do({ host, input, qnetd: own }: HostStepWork<Input>, { certificates }): Promise<void> {
    const { qnetd = own } = input;
    for (const certificate of input.certificates) {
      const { pem } = await certificates.issued(certificate.id);
      await distrustCertificate(host(), qnetd, certificate.serial, pem);
    }
  },

  async undo({ host, input, qnetd: own }: HostStepWork<Input>): Promise<void> {
    const { qnetd = own } = input;
    for (const certificate of input.certificates)
      await host().change(SCRIPTS.trustCertificate, { args: [qnetd.database, revokedNickname(certificate.serial)] });
  },
});
