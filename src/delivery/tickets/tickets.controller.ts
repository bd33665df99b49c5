import { Body, Controller, Post, Req } from '@nestjs/common';
import { z } from 'zod';
import { Answers, Id, OpenToAll, Operation, problemAnswer } from '../../platform/http/decorators.ts';
import type { WithSignedBody } from '../../platform/http/body.ts';
import { HearTickets } from './hear-tickets.ts';

const name = z.union([z.string(), z.number()]);

/** Further fields are ignored, because ticket systems send all that they have. */
const ticketReport = z
  .object({
    dedupKey: z.string().max(255).optional().describe('From the notice. Needed only to link a new ticket.'),
    ticket: z.object({
      id: name,
      number: name.nullish().describe('What people call the ticket, if not its id.'),
      state: z
        .string()
        .nullish()
        .describe('Closed, resolved, solved, complete, done, merged and cancelled count as closed.'),
      url: z.string().nullish(),
    }),
  })
  .meta({ id: 'TicketReport' });

@Controller('v1/webhooks/:id/tickets')
export class TicketsController {
  constructor(private readonly tickets: HearTickets) {}

  @Post()
  @Operation(
    'webhooks.reportTicket',
    'Report the number or state of a ticket',
    'For the receiver of a webhook. It needs no token: send the webhook’s secret as a bearer token, or sign the body with it in `X-Hub-Signature`.',
  )
  @OpenToAll()
  @problemAnswer(401, 'The secret is wrong, or there is no such active webhook.')
  @Answers(204, 'The ticket is recorded, or is not one of Umpire’s.')
  hear(
    @Id() id: string,
    @Body({ schema: ticketReport }) body: z.output<typeof ticketReport>,
    @Req() request: WithSignedBody,
  ): Promise<void> {
    const authorization = request.header('authorization');
    const signature = request.header('x-hub-signature');
    return this.tickets.run(id, { authorization, signature, body: request.signedBody }, body);
  }
}
