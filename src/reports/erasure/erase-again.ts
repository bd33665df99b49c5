import { Injectable, type OnModuleInit } from '@nestjs/common';
import { RestoresStore } from '../../backups/restores.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { Refusal } from '../../kernel/refusal.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { EraseCustomer } from './erase-customer.ts';

/** Erases the customers that a restore has brought back, before Umpire answers. The comparison names those that are in use again. */
@Injectable()
export class EraseAgain implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly restores: RestoresStore,
    private readonly erasure: EraseCustomer,
  ) {}

  async onModuleInit(): Promise<void> {
    const session = this.database.read;
    if ((await this.restores.latest(session))?.comparedAt !== null) return;
    for (const id of await this.restores.erasedCustomerIds(session)) {
      const name = await this.erasure.nameOf(session, id);
      if (name === null) continue;
      await this.erasure.run({ scope: EVERYTHING, actor: THE_SERVICE }, id, name).catch((thrown: unknown) => {
        if (!(thrown instanceof Refusal)) throw thrown;
      });
    }
  }
}
