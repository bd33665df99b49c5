import { X509Certificate } from 'node:crypto';
import { basename } from 'node:path';
import type { Payload } from '../../../src/platform/ssh/script.ts';
import { textOf } from '../fake-payloads.ts';

/** The certificates that jobs have put on one host. The fake hosts store only the names of the databases. */
export class NssDatabases {
  readonly #byName = new Map<string, { readonly nickname: string; readonly certificate: X509Certificate }>();

  /** @param args of any script, beginning with those of change.sh */
  store([, , , stage = '', , nickname = '']: readonly string[], payload: Payload = {}): void {
    const pem = textOf(payload['PAYLOAD_CERTIFICATE']);
    if (pem && payload['PAYLOAD_CA'])
      this.#byName.set(basename(stage), { nickname, certificate: new X509Certificate(pem) });
  }

  serialIn(database: string | null): string | undefined {
    return this.#byName.get(database ?? '')?.certificate.serialNumber;
  }

  /** What `gather-certificates.sh` prints. */
  listOf(database: string | null): string {
    const own = this.#byName.get(database ?? '');
    return own ? `${btoa(own.nickname)} u,u,u ${own.certificate.raw.toString('base64')}\n` : '';
  }
}
