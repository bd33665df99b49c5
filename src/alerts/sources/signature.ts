import { Injectable } from '@nestjs/common';
import { Installation } from '../../inventory/hosts/installation.ts';
import { PermitsStore } from '../../inventory/permits/permits.store.ts';
import { Permits } from '../../inventory/permits/permits.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import { signatureSymptoms } from '../rules/signature-symptoms.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { WatchedStore } from '../watched.store.ts';

/** Whether restricted nodes run the scripts on the allow-list of this release. One signature is enough for all, so it is one alert. */
@Injectable()
export class SignatureSource implements AlertSource {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['signature_needed', 'signature_overdue'];

  constructor(
    private readonly installation: Installation,
    private readonly permits: Permits,
    private readonly store: PermitsStore,
    private readonly watched: WatchedStore,
  ) {}

  async due(): Promise<readonly AlertSubject[]> {
    return [{ kind: 'service', id: await this.installation.id() }];
  }

  async statusOf(session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    const { routine } = await this.permits.stored(session);
    const isNeeded = !routine?.isComplete && (await this.store.restrictedClusters(session, EVERYTHING)).length > 0;
    const symptoms = signatureSymptoms(isNeeded ? await this.watched.renewalsAwaitingSignature(session) : null, now);
    return { customerId: null, clusterId: null, arbiterId: null, jobId: null, symptoms };
  }
}
