import { Body, Controller, Get, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { approvalSchema, presentApproval } from '../access/approvals/approvals.schema.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Id, MayAlsoAnswer, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import { notFound } from '../kernel/refusal.ts';
import { presentCampaign, presentListed, presentMember, presentWaves } from './present-campaign.ts';
import { RequestCampaign } from './request-campaign.ts';
import type { Campaign } from './campaign.entity.ts';
import {
  campaignPageSchema,
  campaignQuery,
  campaignSchema,
  memberPageSchema,
  memberQuery,
  newCampaign,
  wavesSchema,
  type NewCampaign,
} from './campaigns.schema.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { ChangeCampaign, type CampaignOrder } from './change-campaign.ts';
import { RolloversStore } from './rollovers.store.ts';

@Controller('v1/campaigns')
export class CampaignsController {
  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly rollovers: RolloversStore,
    private readonly requestCampaign: RequestCampaign,
    private readonly changeCampaign: ChangeCampaign,
    private readonly clock: Clock,
  ) {}

  @Post()
  @Operation(
    'campaigns.create',
    'Plan or start a campaign',
    'Changes many clusters in waves, canaries first, and stops at the first failure.',
  )
  @Requires('operate')
  @Answers(202, 'The campaign. It begins automatically.', campaignSchema)
  @Answers(200, 'With `dryRun`: the waves.', wavesSchema)
  @MayAlsoAnswer(201, 'The campaign waits for the approval of a second person. Nothing was changed.', approvalSchema)
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newCampaign }) body: NewCampaign,
    @Res({ passthrough: true }) response: Response,
  ) {
    const asked = await this.requestCampaign.run(caller, body);
    if (asked.kind === 'waves') {
      response.status(200);
      return presentWaves(asked.turns, asked.findings);
    }
    if (asked.kind === 'approval') {
      response.status(201).setHeader('Location', `/v1/approvals/${asked.approval.id}`);
      return presentApproval(caller.scope, asked.approval, this.clock.now());
    }
    const { campaign } = asked;
    response.status(202).setHeader('Location', `/v1/campaigns/${campaign.id}`);
    return this.present(campaign);
  }

  @Get()
  @Operation('campaigns.list', 'List campaigns', 'Filter by `state=stopped` to see those that need a person.')
  @Requires('read')
  @Answers(200, 'The campaigns, newest first.', campaignPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: campaignQuery }) query: z.output<typeof campaignQuery>) {
    const page = await this.campaigns.page(this.database.read, scope, query, pageRequest(query));
    const skipped = await this.campaigns.skipped(
      this.database.read,
      page.items.map(({ id }) => id),
    );
    return presentPage(mapPage(page, (campaign) => presentListed(campaign, skipped.get(campaign.id))));
  }

  @Get(':id')
  @Operation('campaigns.get', 'Get a campaign', 'Includes an estimate of the remaining time.')
  @Requires('read')
  @Answers(200, 'The campaign and its progress.', campaignSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return await this.present(await this.require(caller, id));
  }

  @Get(':id/members')
  @Operation('campaigns.members', 'List the members of a campaign', 'Each has its wave, its state and its job.')
  @Requires('read')
  @Answers(200, 'The clusters and arbiters that the campaign changes.', memberPageSchema)
  async members(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Query({ schema: memberQuery }) query: z.output<typeof memberQuery>,
  ) {
    await this.require(caller, id);
    const page = await this.campaigns.memberPage(this.database.read, id, query, pageRequest(query));
    return presentPage(mapPage(page, presentMember));
  }

  @Post(':id/pause')
  @Operation('campaigns.pause', 'Pause a campaign', 'No further job begins until you resume it.')
  @Requires('operate')
  @Answers(200, 'The campaign is paused. Jobs under way are completed.', campaignSchema)
  pause(@TheCaller() caller: Caller, @Id() id: string) {
    return this.order(caller, id, 'pause');
  }

  @Post(':id/resume')
  @Operation('campaigns.resume', 'Resume a campaign', 'For one that was paused, has stopped, or has `leftToDo`.')
  @Requires('operate')
  @Answers(200, 'The campaign continues. Targets that failed or were refused are tried again.', campaignSchema)
  resume(@TheCaller() caller: Caller, @Id() id: string) {
    return this.order(caller, id, 'resume');
  }

  @Post(':id/abort')
  @Operation('campaigns.abort', 'Abort a campaign', 'What it has already changed stays changed.')
  @Requires('operate')
  @Answers(200, 'The campaign is over. Jobs under way are completed.', campaignSchema)
  abort(@TheCaller() caller: Caller, @Id() id: string) {
    return this.order(caller, id, 'abort');
  }

  private async order(caller: Caller, id: string, order: CampaignOrder) {
    await this.changeCampaign.run(caller, id, order);
    return this.present(await this.require(caller, id));
  }

  private async require({ scope }: Caller, id: string): Promise<Campaign> {
    const campaign = await this.campaigns.find(this.database.read, scope, id);
    if (!campaign) throw notFound('campaign');
    return campaign;
  }

  private async present(campaign: Campaign) {
    const session = this.database.read;
    const rollover = campaign.kind === 'ca-rollover' ? await this.rollovers.find(session, campaign.id) : null;
    return presentCampaign(campaign, await this.campaigns.members(session, campaign.id), rollover);
  }
}
