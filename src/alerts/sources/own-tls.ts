import { X509Certificate } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { Installation } from '../../inventory/hosts/installation.ts';
import { DAY_MS, instant, iso, MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { readKeyPair } from '../../platform/config/tls-config.ts';
import type { Session } from '../../platform/database/database.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import { bad, type AlertSubject, type Symptom } from '../rules/symptom.ts';

const SOON_MS = 14 * DAY_MS;
/** Programs such as certbot renew when a third of the lifetime is left. They get time to do that first. */
const SOON_SHARE = 1 / 5;

/** The certificate with which the service itself answers over HTTPS. */
@Injectable()
export class OwnTlsSource implements AlertSource {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['tls_ends_soon'];

  constructor(
    private readonly installation: Installation,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  async due(): Promise<readonly AlertSubject[]> {
    return [{ kind: 'service', id: await this.installation.id() }];
  }

  statusOf(_session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    const symptoms = [this.symptom(now)];
    return Promise.resolve({ customerId: null, clusterId: null, arbiterId: null, jobId: null, symptoms });
  }

  private symptom(now: Instant): Symptom {
    const summary = 'Umpire’s own TLS certificate needs to be renewed.';
    const symptom = { rule: 'tls_ends_soon', since: now, summary, findings: [], details: {} } as const;
    if (this.config.tls === null) return { ...symptom, verdict: 'fine' };
    const pair = readKeyPair(this.config.tls);
    // While the files are unusable, the earlier certificate stays in use.
    if (typeof pair === 'string') return { ...symptom, verdict: 'unclear' };
    const { validFromDate, validToDate } = new X509Certificate(pair.cert);
    const end = instant(validToDate.getTime());
    const soon = plus(end, -Math.min(SOON_MS, Math.round((end - validFromDate.getTime()) * SOON_SHARE)));
    return { ...symptom, verdict: bad(now >= soon), details: { tls: { notAfter: iso(end) } } };
  }
}
