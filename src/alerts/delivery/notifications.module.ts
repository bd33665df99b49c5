import { Module } from '@nestjs/common';
import { CustomersModule } from '../../customers/customers.module.ts';
import { AttemptDelivery } from './attempt-delivery.ts';
import { DeliverNotices } from './deliver-notices.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import { Deliveries } from './deliveries.ts';
import { DeliveryMetrics } from './delivery-metrics.ts';
import { EnqueueNotice } from './enqueue-notice.ts';
import { MailDeliveriesController, WebhookDeliveriesController } from './deliveries.controller.ts';
import { MailLimits } from './mail-limits.ts';
import { MailUsageStore } from './mail-usage.store.ts';
import { MailRecipientsController } from './mail-recipients.controller.ts';
import { MailRecipientsStore } from './mail-recipients.store.ts';
import { MailRecipients } from './mail-recipients.ts';
import { NoticeAttachments } from './notice-attachments.ts';
import { PruneNotices } from './prune-notices.ts';
import { SealClearUrls } from './seal-clear-urls.ts';
import { SendToMailbox } from './send-to-mailbox.ts';
import { SendToWebhook } from './send-to-webhook.ts';
import { SendCheckpoints } from './send-checkpoints.ts';
import { WebhookSecrets } from './webhook-secrets.ts';
import { WebhooksController } from './webhooks.controller.ts';
import { WebhooksStore } from './webhooks.store.ts';
import { Webhooks } from './webhooks.ts';
import { AlertsStore } from '../alerts.store.ts';
import { IncidentsStore } from '../incidents/incidents.store.ts';
import { MembersStore } from '../incidents/members.store.ts';
import { KeepTickets } from '../tickets/keep-tickets.ts';
import { TicketsStore } from '../tickets/tickets.store.ts';
import { CallWebhook } from './call-webhook.ts';
import { ClaimDeliveries } from './claim-deliveries.ts';
import { ForgetReceiver } from './forget-receiver.ts';
import { PacesStore } from './paces.store.ts';
import { SentLabelsStore } from './sent-labels.store.ts';

@Module({
  imports: [CustomersModule],
  controllers: [WebhooksController, WebhookDeliveriesController, MailRecipientsController, MailDeliveriesController],
  providers: [
    WebhooksStore,
    WebhookSecrets,
    SealClearUrls,
    Webhooks,
    MailRecipientsStore,
    MailRecipients,
    MailUsageStore,
    MailLimits,
    PacesStore,
    ClaimDeliveries,
    SentLabelsStore,
    ForgetReceiver,
    DeliveriesStore,
    Deliveries,
    EnqueueNotice,
    DeliverNotices,
    AttemptDelivery,
    SendToWebhook,
    SendToMailbox,
    DeliveryMetrics,
    PruneNotices,
    SendCheckpoints,
    NoticeAttachments,
    CallWebhook,
    TicketsStore,
    KeepTickets,
    AlertsStore,
    IncidentsStore,
    MembersStore,
  ],
  exports: [
    DeliveriesStore,
    MailRecipientsStore,
    EnqueueNotice,
    NoticeAttachments,
    WebhooksStore,
    WebhookSecrets,
    SendToWebhook,
    PacesStore,
    TicketsStore,
    KeepTickets,
  ],
})
export class NotificationsModule {}
