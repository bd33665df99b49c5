import { Body, Controller, Delete, Get, Param, Put, Query } from '@nestjs/common';
import type { z } from 'zod';
import { mapPage } from '../platform/database/page.ts';
import { Answers, IfMatch, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  alertRulePageSchema,
  alertRuleSchema,
  newRuleSettings,
  presentRule,
  rulePageQuery,
  ruleParam,
  ruleQuery,
  type RuleQuery,
} from './alert-rules.schema.ts';
import { AlertRules } from './alert-rules.ts';
import type { RuleSettings } from './rules/rule.ts';

type RuleParam = z.output<typeof ruleParam>;

@Controller('v1/alert-rules')
export class AlertRulesController {
  constructor(private readonly rules: AlertRules) {}

  @Get()
  @Operation(
    'alertRules.list',
    'List alert rules',
    'With `customerId`, shows the settings that apply to that customer.',
  )
  @Requires('read')
  @Answers(200, 'The rules that apply, most severe first.', alertRulePageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: rulePageQuery }) query: z.output<typeof rulePageQuery>) {
    const owner = await this.rules.owner(caller, query.customerId);
    return presentPage(mapPage(await this.rules.page(owner, pageRequest(query)), presentRule));
  }

  @Get(':rule')
  @Operation('alertRules.get', 'Get an alert rule', 'Explains why it matters and what to do about it.')
  @Requires('read')
  @Answers(200, 'The rule that applies.', alertRuleSchema)
  async one(
    @TheCaller() caller: Caller,
    @Param({ schema: ruleParam }) { rule }: RuleParam,
    @Query({ schema: ruleQuery }) { customerId }: RuleQuery,
  ) {
    const owner = await this.rules.owner(caller, customerId);
    return presentRule(await this.rules.get(rule, owner));
  }

  @Put(':rule')
  @Operation('alertRules.set', 'Set an alert rule', 'Sets its severity and delays, for one customer or for everybody.')
  @Requires('admin')
  @Answers(200, 'The changed rule. Open alerts follow it within seconds.', alertRuleSchema)
  async set(
    @TheCaller() caller: Caller,
    @Param({ schema: ruleParam }) { rule }: RuleParam,
    @Query({ schema: ruleQuery }) { customerId }: RuleQuery,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: newRuleSettings }) settings: RuleSettings,
  ) {
    const owner = await this.rules.owner(caller, customerId);
    await this.rules.set(caller, rule, owner, settings, ifMatch);
    return presentRule(await this.rules.get(rule, owner));
  }

  @Delete(':rule')
  @Operation('alertRules.reset', 'Reset an alert rule', 'Removes the settings of one customer, or those for everybody.')
  @Requires('admin')
  @Answers(204, 'The settings are deleted. The default applies again or, for a customer, the settings for everybody.')
  async reset(
    @TheCaller() caller: Caller,
    @Param({ schema: ruleParam }) { rule }: RuleParam,
    @Query({ schema: ruleQuery }) { customerId }: RuleQuery,
    @IfMatch() ifMatch: string | undefined,
  ): Promise<void> {
    await this.rules.reset(caller, rule, await this.rules.owner(caller, customerId), ifMatch);
  }
}
