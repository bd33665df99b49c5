import { Module } from '@nestjs/common';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { CampaignsModule } from '../campaigns/campaigns.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { IncidentsModule } from '../incidents/incidents.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { OnboardingsModule } from '../onboardings/onboardings.module.ts';
import { AttemptDelivery } from './attempt-delivery.ts';
import { AuditFeed } from './audit-feed.ts';
import { CallWebhook } from './call-webhook.ts';
import { CheckReceiver } from './check-receiver.ts';
import { ClaimDeliveries } from './claim-deliveries.ts';
import { DeliverNotices } from './deliver-notices.ts';
import { MailDeliveriesController, WebhookDeliveriesController } from './deliveries.controller.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import { Deliveries } from './deliveries.ts';
import { DeliveryOutcomes } from './delivery-outcomes.ts';
import { EnqueueNotice } from './enqueue-notice.ts';
import { MailLimits } from './mail-limits.ts';
import { MailRecipientsController } from './mail-recipients.controller.ts';
import { MailRecipientsStore } from './mail-recipients.store.ts';
import { MailRecipients } from './mail-recipients.ts';
import { NoticeAttachments } from './notice-attachments.ts';
import { PacesStore } from './paces.store.ts';
import { RepeatIncidents } from './repeat-incidents.ts';
import { SendAuditLog } from './send-audit-log.ts';
import { SendToMailbox } from './send-to-mailbox.ts';
import { SendToWebhook } from './send-to-webhook.ts';
import { SendWorkNotices } from './send-work-notices.ts';
import { SentLabelsStore } from './sent-labels.store.ts';
import { FindSilence } from './silence/find-silence.ts';
import { SilenceStore } from './silence/silence.store.ts';
import { TestReceivers } from './silence/test-receivers.ts';
import { HearTickets } from './tickets/hear-tickets.ts';
import { KeepTickets } from './tickets/keep-tickets.ts';
import { TicketsController } from './tickets/tickets.controller.ts';
import { TicketsStore } from './tickets/tickets.store.ts';
import { WebhookSecrets } from './webhook-secrets.ts';
import { WebhooksController } from './webhooks.controller.ts';
import { WebhooksStore } from './webhooks.store.ts';
import { Webhooks } from './webhooks.ts';

@Module({
  imports: [
    CustomersModule,
    ArbitersModule,
    RebootLocksModule,
    ApprovalsModule,
    CertificatesModule,
    JobsModule,
    OnboardingsModule,
    CampaignsModule,
    AlertsModule,
    IncidentsModule,
  ],
  controllers: [
    WebhooksController,
    WebhookDeliveriesController,
    MailRecipientsController,
    MailDeliveriesController,
    TicketsController,
  ],
  providers: [
    WebhooksStore,
    CheckReceiver,
    WebhookSecrets,
    Webhooks,
    MailRecipientsStore,
    MailRecipients,
    MailLimits,
    PacesStore,
    ClaimDeliveries,
    SentLabelsStore,
    DeliveriesStore,
    Deliveries,
    EnqueueNotice,
    DeliverNotices,
    AttemptDelivery,
    SendToWebhook,
    SendToMailbox,
    SendWorkNotices,
    AuditFeed,
    SendAuditLog,
    NoticeAttachments,
    DeliveryOutcomes,
    CallWebhook,
    TicketsStore,
    KeepTickets,
    SilenceStore,
    FindSilence,
    TestReceivers,
    HearTickets,
    RepeatIncidents,
  ],
  exports: [EnqueueNotice, DeliveryOutcomes, NoticeAttachments, FindSilence, PacesStore, Webhooks, MailRecipients],
})
export class DeliveryModule {}
