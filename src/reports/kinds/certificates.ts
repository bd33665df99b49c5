import { Injectable } from '@nestjs/common';
import { ListCertificates } from '../../certificates/list-certificates.ts';
import type { Page } from '../../platform/database/page.ts';
import type { Body } from '../rules/document.ts';
import { certificatesBody, type CertificateInReport } from '../rules/kinds/certificates.ts';
import { parseInstant, type Instant } from '../../kernel/time.ts';
import type { ReportQuestion, ReportSource, Names } from '../report-source.ts';
import { ROWS_PER_QUERY } from '../walk-rows.store.ts';

/** Leaves out replaced and discarded certificates. */
const STATES = ['installed', 'issued', 'revoked', 'found'] as const;

type Shown = Awaited<ReturnType<ListCertificates['run']>>['items'][number];

@Injectable()
export class CertificatesSource implements ReportSource {
  constructor(private readonly certificates: ListCertificates) {}

  async gather({ scope, names, frame, words, pace }: ReportQuestion): Promise<Body> {
    const all: CertificateInReport[] = [];
    for (const state of STATES) {
      let after: string | null = null;
      do {
        await pace.between();
        const page: Page<Shown> = await this.certificates.run(scope, { state }, { limit: ROWS_PER_QUERY, after });
        pace.take(page.items.length);
        all.push(...page.items.map((shown) => inReport(shown, names)));
        after = page.next;
      } while (after !== null);
    }
    return certificatesBody(all, frame, words);
  }
}

const inReport = (shown: Shown, names: Names): CertificateInReport => ({
  about: shown.clusterId === null ? names.arbiter(shown.arbiterId) : names.cluster(shown.clusterId),
  customer: names.customer(shown.customerId),
  host: names.host(shown.nodeId) || (shown.sightings[0]?.host ?? names.arbiter(shown.arbiterId)),
  purpose: shown.purpose,
  name: shown.subject,
  serial: shown.serial,
  origin: shown.origin,
  state: shown.state,
  key: shown.key,
  notBefore: moment(shown.notBefore),
  notAfter: moment(shown.notAfter),
});

const moment = (text: string | null): Instant | null => (text === null ? null : parseInstant(text));
