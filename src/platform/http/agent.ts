import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import type { Request } from 'express';
import type { Agent } from '../../kernel/agent.ts';
import { unauthenticated } from '../../kernel/refusal.ts';

export type FromAgent = Request & { umpireAgent?: Agent };

/** The agent that sent the request, as a controller's argument. The token guard puts it on the request. */
export const TheAgent = createParamDecorator((_: unknown, context: ExecutionContext): Agent => {
  const agent = context.switchToHttp().getRequest<FromAgent>().umpireAgent;
  if (!agent) throw unauthenticated('unauthorized', { reason: 'no-agent-token' });
  return agent;
});
