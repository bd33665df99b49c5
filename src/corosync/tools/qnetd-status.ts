import type { LineReader } from './line-reader.ts';
import { endpoint, oneOf, size, type Printed } from './printed-values.ts';

/** `corosync-qnetd-tool -s -v` */
export interface QnetdStatus {
  /** `*` or the address given with `-l`. */
  readonly host: string;
  readonly port: number;
  readonly tls: 'unsupported' | 'supported' | 'required';
  readonly clientCertificateRequired: boolean;
  readonly connectedClients: number;
  readonly connectedClusters: number;
  readonly maximumClients: number | null;
  readonly maximumSendBytes: number;
  readonly maximumReceiveBytes: number;
}

type Tls = Pick<QnetdStatus, 'tls' | 'clientCertificateRequired'>;

const tls = oneOf<Tls>({
  Unsupported: { tls: 'unsupported', clientCertificateRequired: false },
  Supported: { tls: 'supported', clientCertificateRequired: false },
  'Supported (client certificate required)': { tls: 'supported', clientCertificateRequired: true },
  Required: { tls: 'required', clientCertificateRequired: false },
  'Required (client certificate required)': { tls: 'required', clientCertificateRequired: true },
});

/** `32768/32768 bytes` */
const maximumSizes: Printed<Pick<QnetdStatus, 'maximumSendBytes' | 'maximumReceiveBytes'>> = (text) => {
  const [maximumSendBytes, maximumReceiveBytes] = /^(\d+)\/(\d+) bytes$/.exec(text)?.slice(1).map(size) ?? [];
  return maximumSendBytes === undefined || maximumReceiveBytes === undefined
    ? undefined
    : { maximumSendBytes, maximumReceiveBytes };
};

/** Reads what `qnetd_ipc_cmd_status` writes. @throws Unreadable */
export const readStatus = (lines: LineReader): QnetdStatus => ({
  ...lines.field('QNetd address:\t\t\t', endpoint),
  ...lines.field('TLS:\t\t\t\t', tls),
  connectedClients: lines.field('Connected clients:\t\t', size),
  connectedClusters: lines.field('Connected clusters:\t\t', size),
  maximumClients: lines.optionalField('Maximum allowed clients:\t', size),
  ...lines.field('Maximum send/receive size:\t', maximumSizes),
});
