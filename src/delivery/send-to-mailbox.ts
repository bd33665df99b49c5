import { Injectable } from '@nestjs/common';
import { error } from '../kernel/finding.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Mailer } from '../platform/mail/mailer.ts';
import type { Language } from '../kernel/language.ts';
import { incidentText, isIncidentNews } from '../incidents/rules/notice-text.ts';
import { NoticeAttachments } from './notice-attachments.ts';
import { unanswered, type AttemptOutcome } from './rules/answer.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import type { Delivery, NoticeRow } from './delivery.entity.ts';
import { MailLimits } from './mail-limits.ts';
import { MailRecipientsStore } from './mail-recipients.store.ts';
import { chargedCustomer, isBusyReply, refusesPasswords } from './rules/mail-limits.ts';
import { TEST_WORDS } from './rules/test-words.ts';

/** Makes one attempt to mail a notice. Every mail passes here, so this is where a customer's limit applies. */
@Injectable()
export class SendToMailbox {
  constructor(
    private readonly database: Database,
    private readonly recipients: MailRecipientsStore,
    private readonly deliveries: DeliveriesStore,
    private readonly mailer: Mailer,
    private readonly limits: MailLimits,
    private readonly attachments: NoticeAttachments,
  ) {}

  /** @returns null when the recipient was deleted */
  async run(
    { id, targetId, attempts }: Delivery,
    notice: NoticeRow,
    signal: AbortSignal,
  ): Promise<AttemptOutcome | null> {
    const recipient = await this.recipients.find(this.database.read, EVERYTHING, targetId);
    if (!recipient) return null;
    const { address: to } = recipient;
    const customerId = attempts === 1 ? chargedCustomer(notice, recipient) : null;
    const overLimit =
      customerId === null || (await this.wasPaused(id)) ? null : await this.limits.countMail(customerId, to);
    // Not retried, because a backlog would use up the following days too.
    if (overLimit) return { ...unanswered(overLimit), retry: 'never' };
    const attachments = await this.attachments.of(notice.event, notice.data);
    const answer = await this.mailer.send({ to, ...wordsOf(notice, recipient.language), id, attachments }, signal);
    if (answer === null) return unanswered(error('mail_not_configured', to));
    if (answer.kind === 'unreached') {
      const { reason, server, cause, reply } = answer;
      return { ...unanswered(error('mail_unreached', to, { reason, server, cause })), answer: reply };
    }
    if (answer.kind === 'taken') {
      return { status: 250, answer: answer.reply, finding: null, retryAfterMs: null, retry: 'later' };
    }
    const { status, reply, forGood } = answer;
    const finding = error('mail_refused', to, { status, ...(refusesPasswords(reply) && { needsOauth: true }) });
    const retry = isBusyReply(status) ? 'after-pause' : forGood ? 'never' : 'later';
    return { status, answer: reply, finding, retryAfterMs: null, retry };
  }

  /** The attempt after a pause is the first one again, but the mail has already been counted. */
  private async wasPaused(deliveryId: string): Promise<boolean> {
    const log = await this.deliveries.attemptsOf(this.database.read, [deliveryId]);
    return isBusyReply(log.at(-1)?.status);
  }
}

/** A stored notice is in English, but a test and one about an incident can be said in another language. */
const wordsOf = (
  { event, subject, text, data }: NoticeRow,
  language: Language | null,
): Pick<NoticeRow, 'subject' | 'text'> => {
  if (event === 'test' && language !== null) return TEST_WORDS[language];
  const page = (data['links'] as { page?: string } | undefined)?.page;
  if (language === null || !isIncidentNews(data)) return { subject, text };
  const { title, whole } = incidentText(data, language);
  return { subject: title, text: page ? `${whole}\n\n${page}\n` : whole };
};
