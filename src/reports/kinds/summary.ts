import { Injectable } from '@nestjs/common';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';
import type { Body } from '../rules/document.ts';
import { summaryBody } from '../rules/kinds/summary.ts';
import { ShortBreaks } from '../rules/short-breaks.ts';
import { AvailabilitySource } from './availability.ts';
import { ExposureSource } from './exposure.ts';

@Injectable()
export class SummarySource implements ReportSource {
  constructor(
    private readonly availability: AvailabilitySource,
    private readonly exposure: ExposureSource,
    private readonly sources: ReportSourcesStore,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const past = await this.availability.read(question);
    const exposed = await this.exposure.read(question);
    const breaks = await this.shortBreaks(question);
    return summaryBody({ past, breaks, exposed }, question.frame, question.words);
  }

  private async shortBreaks(question: ReportQuestion): Promise<ShortBreaks> {
    const breaks = new ShortBreaks();
    for await (const { assessment, customerId, since, clearedAt, resolvedAt } of this.sources.silentIncidents(question))
      breaks.add({
        assessment,
        lengthMs: (clearedAt ?? resolvedAt ?? since) - since,
        customer: question.names.customer(customerId),
      });
    return breaks;
  }
}
