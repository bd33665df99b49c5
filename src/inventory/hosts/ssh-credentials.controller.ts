import { Body, Controller, Delete, Get, Patch, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { Database } from '../../platform/database/database.ts';
import {
  Answers,
  AnswersRepeat,
  Id,
  IfMatch,
  LocatedIn,
  Operation,
  Requires,
  statusOf,
  TheCaller,
} from '../../platform/http/decorators.ts';
import type { Caller } from '../../kernel/caller.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { notFound } from '../../kernel/refusal.ts';
import { SshCredentials } from './ssh-credentials.ts';
import {
  credentialChange,
  credentialPageSchema,
  credentialSchema,
  defaultCredential,
  newCredential,
  presentCredential,
  credentialQuery,
  type CredentialChange,
  type DefaultCredential,
  type NewCredential,
} from './hosts.schema.ts';
import { HostsStore } from './hosts.store.ts';
import type { SshCredential } from './ssh-credential.entity.ts';

@Controller('v1/ssh-credentials')
export class SshCredentialsController {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly credentials: SshCredentials,
  ) {}

  @Post()
  @Operation(
    'credentials.create',
    'Add an SSH credential',
    'Let Umpire generate the key, and add its public key to `authorized_keys` on your hosts.',
  )
  @Requires('admin')
  @Answers(201, 'The credential: its public key and fingerprint, never its private key.', credentialSchema)
  @AnswersRepeat('name and customer', credentialSchema)
  @LocatedIn('/v1/ssh-credentials')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newCredential }) body: NewCredential,
    @Res({ passthrough: true }) response: Response,
  ) {
    const credential = await this.credentials.create(caller, body);
    response.status(statusOf(credential));
    return this.present(credential);
  }

  @Post('default')
  @Operation(
    'credentials.defaultFor',
    'Get the SSH credential for a customer’s new nodes',
    'Generates a key for this customer alone, unless it has one, its nodes use one of yours, or one of yours has `isShared`.',
  )
  @Requires('operate')
  @Answers(200, 'The credential. Add its public key to `authorized_keys` on the nodes.', credentialSchema)
  async defaultFor(
    @TheCaller() caller: Caller,
    @Body({ schema: defaultCredential }) { customerId, user }: DefaultCredential,
  ) {
    return this.present(await this.credentials.defaultFor(caller, customerId, user));
  }

  @Get()
  @Operation('credentials.list', 'List SSH credentials', 'One without a customer is the provider’s.')
  @Requires('read')
  @Answers(200, 'The SSH credentials, newest first.', credentialPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: credentialQuery }) query: z.output<typeof credentialQuery>) {
    const page = await this.hosts.pageOfCredentials(this.database.read, caller.scope, query, pageRequest(query));
    const items = await Array.fromAsync(page.items, (credential) => this.present(credential));
    return presentPage({ ...page, items });
  }

  @Get(':id')
  @Operation('credentials.get', 'Get an SSH credential', 'Includes the progress of a key rotation.')
  @Requires('read')
  @Answers(200, 'The SSH credential.', credentialSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    const credential = await this.hosts.findCredential(this.database.read, caller.scope, id);
    if (!credential) throw notFound('SSH credential');
    return this.present(credential);
  }

  @Patch(':id')
  @Operation(
    'credentials.update',
    'Change an SSH credential',
    'Use this if you have already changed the user or the key on the hosts.',
  )
  @Requires('admin')
  @Answers(200, 'The credential as it is now. No host was changed: POST …/rotation does that.', credentialSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: credentialChange }) change: CredentialChange,
  ) {
    return this.present(await this.credentials.change(caller, id, ifMatch, change));
  }

  @Delete(':id')
  @Operation('credentials.delete', 'Delete an SSH credential', 'Refused while a host uses it.')
  @Requires('admin')
  @Answers(204, 'The credential and its private key were deleted.')
  async remove(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined) {
    await this.credentials.delete(caller, id, ifMatch);
  }

  private async present(credential: SshCredential) {
    const canDelete = !(await this.hosts.isCredentialUsed(this.database.read, credential.id));
    return { ...presentCredential(credential), canDelete };
  }
}
