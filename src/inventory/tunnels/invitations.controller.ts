import { Body, Controller, Delete, Get, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { mapPage } from '../../platform/database/page.ts';
import { Answers, Id, IfMatch, LocatedIn, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { asOneWord } from './enrolment-texts.ts';
import { Invitations } from './invitations.ts';
import {
  invitationPageSchema,
  invitationSchema,
  issuedInvitationSchema,
  newInvitation,
  presentInvitation,
  invitationQuery,
  type NewInvitation,
} from './tunnels.schema.ts';
import { pageMatching } from '../../platform/database/list.ts';

@Controller('v1/invitations')
export class InvitationsController {
  constructor(private readonly invitations: Invitations) {}

  @Post()
  @Operation(
    'invitations.create',
    'Invite nodes to connect through a tunnel',
    'Each node runs one command, which sets up its tunnel.',
  )
  @Requires('operate')
  @Answers(
    201,
    'The invitation. Its commands are shown only this once. They work for an hour, unless it is reusable.',
    issuedInvitationSchema,
  )
  @LocatedIn('/v1/invitations')
  async create(@TheCaller() caller: Caller, @Body({ schema: newInvitation }) body: NewInvitation) {
    const { lines, ...invitation } = await this.invitations.create(caller, body);
    const oneWordLines = lines.map((line) => asOneWord(line).reveal());
    return { ...presentInvitation(invitation), lines: lines.map((line) => line.reveal()), oneWordLines };
  }

  @Get()
  @Operation('invitations.list', 'List invitations', 'Each is listed until a week after it has expired.')
  @Requires('read')
  @Answers(200, 'The invitations, newest first, without their commands.', invitationPageSchema)
  async list(
    @TheCaller() { scope }: Caller,
    @Query({ schema: invitationQuery }) query: z.output<typeof invitationQuery>,
  ) {
    const page = await pageMatching(query, pageRequest(query), (request) =>
      this.invitations.page(scope, query.customerId, request),
    );
    return presentPage(mapPage(page, presentInvitation));
  }

  @Get(':id')
  @Operation('invitations.get', 'Get an invitation', 'Shows which nodes have connected.')
  @Requires('read')
  @Answers(200, 'The invitation, without its commands.', invitationSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    return presentInvitation(await this.invitations.get(scope, id));
  }

  @Delete(':id')
  @Operation(
    'invitations.delete',
    'Revoke an invitation',
    'Hosts that have enrolled keep their tunnels. To see which, get the invitation afterwards.',
  )
  @Requires('operate')
  @Answers(204, 'No further host can enrol with its commands.')
  async delete(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.invitations.revoke(caller, id, ifMatch);
  }
}
