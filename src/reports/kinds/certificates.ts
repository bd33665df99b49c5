import { Injectable } from '@nestjs/common';
import { presentCertificate } from '../../certificates/certificates.schema.ts';
import { describePem } from '../../certificates/x509/describe-certificate.ts';
import { ListCertificates } from '../../certificates/list-certificates.ts';
import type { Page } from '../../platform/database/page.ts';
import type { Body } from '../rules/document.ts';
import { certificatesBody, type CertificateInReport } from '../rules/kinds/certificates.ts';
import { parseInstant, plus, type Instant } from '../../kernel/time.ts';
import { ProviderSourcesStore, type AuthorityOfQnetd } from '../provider-sources.store.ts';
import type { ReportQuestion, ReportSource, Names } from '../report-source.ts';

/** Leaves out replaced and discarded certificates. */
const STATES = ['installed', 'issued', 'revoked', 'found'] as const;

/** Parsing a certificate takes up to a millisecond, and a page is parsed at once. */
const PAGE_SIZE = 50;

type Shown = Awaited<ReturnType<ListCertificates['run']>>['items'][number];

@Injectable()
export class CertificatesSource implements ReportSource {
  constructor(
    private readonly certificates: ListCertificates,
    private readonly qnetds: ProviderSourcesStore,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const { scope, names, frame, words, pace } = question;
    const all = await this.ofQnetds(question);
    for (const state of STATES) {
      let after: string | null = null;
      do {
        await pace.between();
        const page: Page<Shown> = await this.certificates.run(scope, { state }, { limit: PAGE_SIZE, after });
        pace.take(page.items.length);
        all.push(...page.items.map((shown) => inReport(shown, names)));
        after = page.next;
      } while (after !== null);
    }
    return certificatesBody(all, frame, words);
  }

  private async ofQnetds(question: ReportQuestion): Promise<CertificateInReport[]> {
    const { names, frame, pace } = question;
    const cas = await this.qnetds.authorities(question, { from: frame.madeAt, to: plus(frame.madeAt, 1) });
    const servers = await this.qnetds.serverCertificates(question, cas);
    const rows = servers
      .filter(({ state }) => state !== 'superseded')
      .map((one) => inReport(presentCertificate(one, []), names));
    for (const ca of cas.filter(({ qnetd, distrustedAt }) => qnetd && distrustedAt === null)) {
      await pace.between();
      rows.push(authorityInReport(ca, names));
    }
    pace.take(rows.length);
    return rows;
  }
}

export const authorityInReport = (ca: AuthorityOfQnetd, names: Names): CertificateInReport => {
  const { serial, key } = describePem(ca.pem);
  const host = names.arbiter(ca.qnetd?.arbiterId ?? null);
  const customer = names.customer(ca.qnetd?.customerId ?? null);
  const state = ca.qnetd && ca.distrustedAt === null ? 'installed' : 'superseded';
  const { subject: name, notBefore, notAfter } = ca;
  return { about: host, customer, host, purpose: 'ca', name, serial, origin: 'ours', state, key, notBefore, notAfter };
};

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
