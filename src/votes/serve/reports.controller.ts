import { Body, Controller, Post } from '@nestjs/common';
import { Answers, Id, Operation, RequiresAgent, TheAgent } from '../../platform/http/decorators.ts';
import { type Agent } from '../../kernel/agent.ts';
import { report, type AgentReport } from './reports.schema.ts';
import { AcceptReport } from './accept-report.ts';

@Controller('v1/clusters/:id/readings')
export class ReportsController {
  constructor(private readonly takeReport: AcceptReport) {}

  @Post()
  @Operation(
    'votes.report',
    'Send the report of an agent',
    'Only for the agents that an `install-agent` job puts on nodes.',
  )
  @RequiresAgent()
  @Answers(204, 'The report is stored. A repeated report changes nothing.')
  async take(@TheAgent() agent: Agent, @Id() id: string, @Body({ schema: report }) body: AgentReport): Promise<void> {
    await this.takeReport.run(agent, id, body);
  }
}
