import { Global, Module, type DynamicModule } from '@nestjs/common';
import { Clock } from '../kernel/time.ts';
import { Loops } from './clock/loops.ts';
import { CONFIG, type Config } from './config/config.ts';
import { Keyring } from './crypto/sealing.ts';
import { Database } from './database/database.ts';
import { EventStreams } from './http/event-stream.ts';
import { Mailer } from './mail/mailer.ts';
import { Metrics } from './metrics/metrics.ts';
import { NETWORK, type Network } from './outgoing/network.ts';
import { OutgoingGuard } from './outgoing/outgoing-guard.ts';
import { MeasuredSsh } from './ssh/measured-ssh.ts';
import { SSH, type Ssh } from './ssh/ssh.ts';
import { WebhookSender } from './webhook/webhook-sender.ts';
import { WebhookTargets } from './webhook/webhook-target.ts';

/** External dependencies, which are opened before the application. */
export interface PlatformDependencies {
  readonly config: Config;
  readonly clock: Clock;
  readonly loops: Loops;
  readonly database: Database;
  readonly keyring: Keyring;
  readonly ssh: Ssh;
  readonly network: Network;
  readonly mailer: Mailer;
}

/** Provides them to every room. */
@Global()
@Module({})
export class PlatformModule {
  static for({ config, clock, loops, database, keyring, ssh, network, mailer }: PlatformDependencies): DynamicModule {
    const guard = new OutgoingGuard(config, network);
    const providers = [
      { provide: Database, useValue: database },
      { provide: CONFIG, useValue: config },
      { provide: Clock, useValue: clock },
      { provide: Loops, useValue: loops },
      { provide: NETWORK, useValue: network },
      { provide: Keyring, useValue: keyring },
      { provide: OutgoingGuard, useValue: guard },
      { provide: WebhookTargets, useValue: new WebhookTargets(guard, config.webhookAllow) },
      { provide: WebhookSender, useValue: new WebhookSender() },
      { provide: Mailer, useValue: mailer },
      { provide: SSH, useFactory: (metrics: Metrics) => new MeasuredSsh(ssh, metrics), inject: [Metrics] },
      Metrics,
      EventStreams,
    ];
    return { module: PlatformModule, providers, exports: providers };
  }
}
