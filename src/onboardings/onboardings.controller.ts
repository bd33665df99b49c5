import { Body, Controller, Delete, Get, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, IfMatch, LocatedIn, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import { ContinueOnboarding } from './continue-onboarding.ts';
import {
  furtherLines,
  newOnboarding,
  onboardingApproval,
  onboardingInput,
  onboardingPageSchema,
  onboardingQuery,
  onboardingSchema,
  presentOnboarding,
  previewSchema,
  type FurtherLines,
  type NewOnboarding,
  type OnboardingInput,
} from './onboardings.schema.ts';
import { OnboardingsStore } from './onboardings.store.ts';
import { Onboardings } from './onboardings.ts';
import { ReadOnboarding } from './read-onboarding.ts';
import { pageMatching } from '../platform/database/list.ts';
import { PlanOnboarding } from './plan-onboarding.ts';
import { Secret } from '../platform/crypto/secret.ts';

@Controller('v1/onboardings')
export class OnboardingsController {
  constructor(
    private readonly database: Database,
    private readonly store: OnboardingsStore,
    private readonly onboardings: Onboardings,
    private readonly read: ReadOnboarding,
    private readonly next: ContinueOnboarding,
    private readonly plans: PlanOnboarding,
  ) {}

  @Post()
  @Operation(
    'onboardings.create',
    'Begin to onboard a cluster',
    'Give the address of a node, ask for an invitation, or name a waiting cluster. A new customer needs the scope `admin`. If an earlier onboarding has the same node or cluster, you get that one, while it is unfinished or its cluster has the vote.',
  )
  @Requires('operate')
  @Answers(201, 'The onboarding. No host was contacted.', onboardingSchema)
  @LocatedIn('/v1/onboardings')
  async create(@TheCaller() caller: Caller, @Body({ schema: newOnboarding }) body: NewOnboarding) {
    const { id, lines } = await this.onboardings.create(caller, body);
    return await this.present(caller, id, lines);
  }

  @Post('preview')
  @Operation(
    'onboardings.preview',
    'See what an onboarding would choose',
    'Takes the same request as `onboardings.create`. With `clusterId`, it reads the hosts and makes the plan.',
  )
  @Requires('operate')
  @Answers(200, 'The choices. Nothing was changed or stored.', previewSchema)
  preview(@TheCaller() caller: Caller, @Body({ schema: newOnboarding }) body: NewOnboarding) {
    return this.plans.preview(caller, body);
  }

  @Get()
  @Operation('onboardings.list', 'List onboardings', 'A customer’s token sees only those that the customer has begun.')
  @Requires('read')
  @Answers(200, 'The onboardings, newest first.', onboardingPageSchema)
  async list(
    @TheCaller() { scope }: Caller,
    @Query({ schema: onboardingQuery }) { name, ...filter }: z.output<typeof onboardingQuery>,
  ) {
    const page = await pageMatching({ name }, pageRequest(filter), async (request) => {
      const { items, next } = await this.store.page(this.database.read, scope, filter, request);
      return { items: await Array.fromAsync(items, async (one) => presentOnboarding(await this.read.of(one))), next };
    });
    return presentPage(page);
  }

  @Get(':id')
  @Operation('onboardings.get', 'Get an onboarding', 'Its `stage` says what it waits for. No host is contacted.')
  @Requires('read')
  @Answers(200, 'The onboarding.', onboardingSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return await this.present(caller, id);
  }

  @Post(':id/continue')
  @Operation(
    'onboardings.continue',
    'Continue an onboarding',
    'Reads the nodes, registers the cluster, starts the customer’s qnetd if there is none, and makes the plan, as far as that is possible now. Repeating it is harmless.',
  )
  @Requires('operate')
  @Answers(200, 'The onboarding, with what it waits for next. No cluster was changed.', onboardingSchema)
  async continue(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: onboardingInput }) body: OnboardingInput | undefined,
  ) {
    await this.onboardings.addInput(caller, id, body ?? {});
    await this.next.run(caller, id, body ?? {});
    return this.present(caller, id);
  }

  @Post(':id/invite')
  @Operation(
    'onboardings.invite',
    'Get new invitation commands for the missing nodes',
    'For commands that were lost or have expired, or a cluster with more nodes than were invited.',
  )
  @Requires('operate')
  @Answers(200, 'The onboarding, with one command for each node that has not run one.', onboardingSchema)
  async invite(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: furtherLines }) body: FurtherLines | undefined,
  ) {
    const { lines } = await this.onboardings.invite(caller, id, body ?? {});
    return this.present(caller, id, lines);
  }

  @Post(':id/approve')
  @Operation(
    'onboardings.approve',
    'Approve the plan of an onboarding',
    'Starts the job that gives the cluster its vote. If the plan has changed, the answer is 409 `plan_changed`: continue, and read the new one. Repeating it starts no second job.',
  )
  @Requires('operate')
  @Answers(200, 'The onboarding, with the id of its job.', onboardingSchema)
  async approve(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: onboardingApproval }) { confirmed }: z.output<typeof onboardingApproval>,
  ) {
    await this.next.approve(caller, id, confirmed);
    return this.present(caller, id);
  }

  @Delete(':id')
  @Operation(
    'onboardings.delete',
    'Delete an onboarding',
    'Its invitations are revoked. Its customer, cluster, tunnels and job stay as they are.',
  )
  @Requires('operate')
  @Answers(204, 'The onboarding was deleted.')
  async remove(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.onboardings.delete(caller, id, ifMatch);
  }

  private async present({ scope }: Caller, id: string, lines: readonly Secret[] = []) {
    const revealed = lines.map((line) => line.reveal());
    return presentOnboarding(await this.read.withId(scope, id), revealed);
  }
}
