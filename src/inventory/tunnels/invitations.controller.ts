import { Body, Controller, Get, Param, Post } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation } from '../../platform/http/answers.ts';
import { TheCaller } from '../../platform/http/caller.ts';
import { Requires } from '../../platform/http/requires.ts';
import { LocatedIn } from '../../platform/http/resource-headers.ts';
import { idParam } from '../../platform/http/schemas.ts';
import { Invitations, type NewInvitation } from './invitations.ts';
import { invitationSchema, issuedInvitationSchema, newInvitation, presentInvitation } from './tunnels.schema.ts';

@Controller('v1/invitations')
export class InvitationsController {
  constructor(private readonly invitations: Invitations) {}

  @Post()
  @Operation('invitations.create', 'Invite nodes to call in', 'Each node runs one line, which sets up its tunnel.')
  @Requires('operate')
  @Answers(201, 'The invitation. Its lines are shown only this once, and work for an hour.', issuedInvitationSchema)
  @LocatedIn('/v1/invitations')
  async create(@TheCaller() caller: Caller, @Body({ schema: newInvitation }) body: NewInvitation) {
    const { lines, ...invitation } = await this.invitations.create(caller, body);
    return { ...presentInvitation(invitation), lines: lines.map((line) => line.reveal()) };
  }

  @Get(':id')
  @Operation('invitations.get', 'Get an invitation', 'Shows which nodes have called in.')
  @Requires('read')
  @Answers(200, 'The invitation, without its lines.', invitationSchema)
  async one(@TheCaller() { scope }: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    return presentInvitation(await this.invitations.get(scope, id));
  }
}
