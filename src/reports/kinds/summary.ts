import { Injectable } from '@nestjs/common';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import type { Body } from '../rules/document.ts';
import { isOnlyGuestsIssue } from '../rules/kinds/exposure.ts';
import { MOST_TASKS } from '../rules/kinds/summary-tasks.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';
import { summaryBody } from '../rules/kinds/summary.ts';
import { Stories } from '../rules/stories.ts';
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
    const { frame, words } = question;
    const stories = new Stories(frame.period, frame.timeZone);
    const past = await this.availability.read(question, stories);
    const exposed = await this.exposure.read(question);
    const guests = await this.exposure.readGuests(question);
    const unprotected = await this.exposure.readUnprotected(
      guests.filter(isOnlyGuestsIssue).slice(0, MOST_TASKS),
      question,
    );
    const down = await this.exposure.readDown(guests, question);
    const shortBreaks = await this.sources.countSilentIncidents(question);
    return summaryBody({ past, stories, shortBreaks, exposed, guests, unprotected, down }, frame, words);
  }
}
