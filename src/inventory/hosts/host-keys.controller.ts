import { Body, Controller, Get, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import { Database } from '../../platform/database/database.ts';
import { mapPage } from '../../platform/database/page.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import type { Caller } from '../../kernel/caller.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { notFound } from '../../kernel/refusal.ts';
import { customerOf } from '../../kernel/scope.ts';
import { Choosers } from './choosers.ts';
import { HostKeys } from './host-keys.ts';
import {
  confirmation,
  hostKeyPageSchema,
  hostKeyQuery,
  hostKeySchema,
  newScan,
  presentHostKey,
  scanSchema,
} from './hosts.schema.ts';
import { HostsStore } from './hosts.store.ts';
import { Routes } from './routes.ts';

@Controller('v1/host-keys')
export class HostKeysController {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly routes: Routes,
    private readonly choosers: Choosers,
  ) {}

  @Get()
  @Operation('hostKeys.list', 'List SSH host keys', 'Umpire runs nothing on a host until its key is confirmed.')
  @Requires('read')
  @Answers(200, 'The SSH host keys, newest first.', hostKeyPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: hostKeyQuery }) query: z.output<typeof hostKeyQuery>) {
    const page = await this.hosts.pageOfHostKeys(this.database.read, caller.scope, query, pageRequest(query));
    return presentPage(mapPage(page, presentHostKey));
  }

  @Get(':id')
  @Operation('hostKeys.get', 'Get an SSH host key', 'Compare its fingerprint with `ssh-keygen -lf` on the host.')
  @Requires('read')
  @Answers(200, 'The SSH host key.', hostKeySchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    const hostKey = await this.hosts.findHostKey(this.database.read, caller.scope, id);
    if (!hostKey) throw notFound('host key');
    return presentHostKey(hostKey);
  }

  @Post('scan')
  @Operation(
    'hostKeys.scan',
    'Read the SSH host key of any host',
    'Shows the key as Umpire sees it, so that you can compare it before you register the host. For a customer’s token, a private address gives the finding `address_not_allowed`.',
  )
  @Requires('operate')
  @Answers(200, 'The key that the host presents. Umpire did not log in, and stored nothing.', scanSchema)
  async scan(@TheCaller() { scope }: Caller, @Body({ schema: newScan }) body: z.output<typeof newScan>) {
    const { address, sshPort: port, via = null } = body;
    const customerId = via === null ? customerOf(scope) : await this.routes.ownerOf(scope, via);
    const place = { customerId, address, port, via };
    const offered = await this.hostKeys.offeredBy(place, await this.choosers.of(scope, place));
    if (!offered.ok) return { fingerprint: null, publicKey: null, finding: offered.findings[0] ?? null };
    const { fingerprint, keyType, base64 } = offered.value;
    return { fingerprint, publicKey: base64 ? `${keyType} ${base64}` : null, finding: null };
  }

  @Post(':id/confirm')
  @Operation(
    'hostKeys.confirm',
    'Confirm an SSH host key',
    'Send the fingerprint that you compared. This also accepts the new key of a reinstalled host.',
  )
  @Requires('operate')
  @Answers(200, 'The confirmed host key. Umpire can now run commands on the host.', hostKeySchema)
  async confirm(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: confirmation }) body: z.output<typeof confirmation>,
  ) {
    return presentHostKey(await this.hostKeys.confirm(caller, id, body?.fingerprint));
  }
}
