import { Injectable } from '@nestjs/common';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import type { Body } from '../rules/document.ts';
import { summaryBody } from '../rules/kinds/summary.ts';
import { AvailabilitySource } from './availability.ts';
import { ExposureSource } from './exposure.ts';

@Injectable()
export class SummarySource implements ReportSource {
  constructor(
    private readonly availability: AvailabilitySource,
    private readonly exposure: ExposureSource,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const past = await this.availability.read(question);
    const exposed = await this.exposure.read(question);
    return summaryBody(past, exposed, question.frame, question.words);
  }
}
