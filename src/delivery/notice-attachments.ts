import { Injectable } from '@nestjs/common';
import type { NoticeEvent } from '../kernel/notice.ts';

export interface Attachment {
  readonly fileName: string;
  readonly mediaType: string;
  readonly bytes: Uint8Array;
}

type Provider = (data: Readonly<Record<string, unknown>>) => Promise<readonly Attachment[]>;

/** Attachments for the mails of some events, registered by the parts of the service that create the files. */
@Injectable()
export class NoticeAttachments {
  private readonly providers = new Map<NoticeEvent, Provider>();

  /** @param provider returns the files for the data of a notice, or none if they were deleted */
  provide(event: NoticeEvent, provider: Provider): void {
    this.providers.set(event, provider);
  }

  async of(event: NoticeEvent, data: Readonly<Record<string, unknown>>): Promise<readonly Attachment[]> {
    return (await this.providers.get(event)?.(data)) ?? [];
  }
}
