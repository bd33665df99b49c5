import { Injectable } from '@nestjs/common';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import type { Body } from '../rules/document.ts';
import { summaryBody } from '../rules/kinds/summary.ts';
import { Stories } from '../rules/stories.ts';
import { AvailabilitySource } from './availability.ts';
import { ExposureSource } from './exposure.ts';

@Injectable()
export class SummarySource implements ReportSource {
  constructor(
    private readonly availability: AvailabilitySource,
    private readonly exposure: ExposureSource,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const { frame, names, words } = question;
    const stories = new Stories(frame.period, frame.timeZone);
    const past = await this.availability.read(question, (story) => stories.add(story));
    const exposed = await this.exposure.read(question);
    const guests = await this.exposure.readGuests(question);
    const peerOf = (clusterId: string, address: string | null): string | null => names.peer(clusterId, address);
    return summaryBody({ past, stories, exposed, guests, peerOf }, frame, words);
  }
}
