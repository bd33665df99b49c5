import { Injectable, Logger, type BeforeApplicationShutdown } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { nameWithSubject, THE_SERVICE } from '../kernel/actor.ts';
import type { Caller } from '../kernel/caller.ts';
import { Refusal, type Refused } from '../kernel/refusal.ts';
import { customerOf, EVERYTHING } from '../kernel/scope.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import type { Authenticated, FromAgent } from '../platform/http/decorators.ts';
import { networkOf, remoteAddressOf } from '../platform/http/remote-address.ts';
import { isAnonymous } from './authenticate.ts';
import { refusedAgent } from './authenticate-agent.ts';
import { RefusalBudget } from './rules/refusal-budget.ts';
import { TokensStore } from './tokens.store.ts';

const NOBODY: Refused = { tokenId: null, customerId: null, name: null };
/** A proxy may pass on any text as the address. */
const LONGEST_ADDRESS = 45;

/** Writes refused sign-ins and requests to the audit log. Of a request it takes only the route's pattern and the address. */
@Injectable()
export class RecordRefusals implements BeforeApplicationShutdown {
  private readonly log = new Logger('access');
  /** One for each customer, for the provider and for strangers, so that none can hide the refusals of another. */
  private readonly budgets = new Map<string, RefusalBudget>();
  private readonly hourly: Repeat;

  constructor(
    private readonly database: Database,
    private readonly tokens: TokensStore,
    private readonly audit: AuditStore,
    loops: Loops,
  ) {
    this.hourly = loops.add('count-refusals', () => this.startOver());
  }

  /** Ignores errors that are not about access, and never rejects. */
  async run(request: Authenticated & FromAgent, thrown: unknown): Promise<void> {
    if (!(thrown instanceof Refusal && isAboutAccess(thrown))) return;
    const { path = '' } = (request.route ?? {}) as { path?: string };
    const route = `${request.method} ${path.replace(/:(\w+)/g, '{$1}')}`;
    // This is how the dashboard asks whether anybody is signed in.
    if (path === '/v1/me' && isAnonymous(request)) return;
    const { umpireCaller: caller, umpireAgent: agent } = request;
    const who = thrown.who ?? (caller ? refusedCaller(caller) : agent ? refusedAgent(agent) : NOBODY);
    const { tokenId, customerId } = who;
    const address = remoteAddressOf(request).slice(0, LONGEST_ADDRESS);
    // Anybody can present the id of a revoked token, and must not use up its owner's budget with that.
    const isStranger = thrown.code === 'token_invalid' || (customerId ?? tokenId) === null;
    const owner = isStranger ? 'strangers' : (customerId ?? 'provider');
    const budget = this.budgets.getOrInsertComputed(owner, () => new RefusalBudget(isStranger ? null : customerId));
    this.hourly.start();
    const sender = tokenId ?? who.name ?? networkOf(address);
    if (!budget.admits(sender, `${networkOf(address)} ${route} ${thrown.code}`))
      return budget.isCountDue ? this.count(budget) : undefined;
    try {
      await this.database.write(async (tx) => {
        const name = who.name ?? (tokenId && (await this.tokens.find(tx, EVERYTHING, tokenId))?.name) ?? null;
        const data = { code: thrown.code, route, address, tokenId, name };
        await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'request.refused', data });
      });
    } catch (failure) {
      budget.unrecorded += 1;
      this.log.warn(failure);
    }
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.hourly.stop();
    await this.startOver();
  }

  private async startOver(): Promise<void> {
    for (const budget of this.budgets.values()) {
      budget.renew();
      if (budget.unrecorded > 0) await this.count(budget);
    }
  }

  private async count(budget: RefusalBudget): Promise<void> {
    const data = { count: budget.unrecorded };
    budget.unrecorded = 0;
    try {
      await this.database.write((tx) =>
        this.audit.record(tx, THE_SERVICE, budget.customerId, { kind: 'request.refusals-counted', data }),
      );
    } catch (failure) {
      budget.unrecorded += data.count;
      this.log.warn(failure);
    }
  }
}

/** An address that has guessed too many tokens gets 429. */
const isAboutAccess = ({ reason, code }: Refusal): boolean =>
  reason === 'unauthenticated' || reason === 'forbidden' || code === 'locked_out';

const refusedCaller = ({ tokenId, scope, actor }: Caller): Refused => ({
  tokenId,
  customerId: customerOf(scope),
  name: actor.kind === 'token' && actor.issuer ? nameWithSubject(actor.subject ?? '', actor.userName) : null,
});
