import { Body, Controller, Delete, Get, Post, Query } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import type { SignedPermit } from '../../kernel/permit.ts';
import { EVERYTHING, onlyCustomer } from '../../kernel/scope.ts';
import { isoOrNull } from '../../kernel/time.ts';
import { Answers, Id, IfMatch, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { forbidden } from '../../kernel/refusal.ts';
import { CloseWindows } from './close-windows.ts';
import {
  closingSchema,
  draftQuery,
  draftSchema,
  newPermit,
  newSigner,
  permitSchema,
  restrictionsSchema,
  signerSchema,
  windowsToClose,
  type DraftQuery,
  type NewSigner,
  type WindowsToClose,
} from './permits.schema.ts';
import { ReadRestrictions } from './read-restrictions.ts';
import { presentSigner, Signers } from './signers.ts';
import { StorePermit } from './store-permit.ts';

/** The signers are the provider's people, and are the same for all customers. */
const requireProvider = ({ scope }: Caller): void => {
  if (scope.kind === 'customer')
    throw forbidden('forbidden', { detail: 'A customer’s token cannot manage signers, permits or access windows.' });
};

@Controller('v1/restrictions')
export class RestrictionsController {
  constructor(
    private readonly read: ReadRestrictions,
    private readonly signers: Signers,
    private readonly storePermit: StorePermit,
    private readonly closeWindows: CloseWindows,
  ) {}

  @Get()
  @Operation(
    'restrictions.get',
    'Get the restricted clusters and the open access windows',
    'The provider also sees the signers, and what has to be signed or updated.',
  )
  @Requires('read')
  @Answers(200, 'The present state.', restrictionsSchema)
  state(@TheCaller() { scope }: Caller) {
    return this.read.state(scope);
  }

  @Post('signers')
  @Operation(
    'restrictions.addSigner',
    'Add a signer',
    'The nodes of a cluster learn of it from its next `restrict` job.',
  )
  @Requires('admin')
  @Answers(201, 'The signer.', signerSchema)
  async addSigner(@TheCaller() caller: Caller, @Body({ schema: newSigner }) body: NewSigner) {
    requireProvider(caller);
    return presentSigner(await this.signers.add(caller, body));
  }

  @Delete('signers/:id')
  @Operation(
    'restrictions.removeSigner',
    'Remove a signer',
    'Closes its access windows. The nodes of a cluster accept its key until their next `restrict` job.',
  )
  @Requires('admin')
  @Answers(204, 'Removed.')
  async removeSigner(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
  ): Promise<void> {
    requireProvider(caller);
    await this.signers.remove(caller, id, ifMatch);
  }

  @Get('draft')
  @Operation(
    'restrictions.draft',
    'Get the values for a permit',
    'Write the text yourself, and read it before you sign it. The signature is what protects the nodes from this server.',
  )
  @Requires('operate')
  @Answers(200, 'The values.', draftSchema)
  draft(@TheCaller() caller: Caller, @Query({ schema: draftQuery }) query: DraftQuery) {
    requireProvider(caller);
    return this.read.draft(query);
  }

  @Post('permits')
  @Operation(
    'restrictions.storePermit',
    'Store a signed permit',
    'Opens an access window, or replaces the permit of the allow-list. It must have been signed in the last ten minutes.',
  )
  @Requires('operate')
  @Answers(201, 'The permit. From now on it is sent to the nodes with each script.', permitSchema)
  async store(@TheCaller() caller: Caller, @Body({ schema: newPermit }) body: SignedPermit) {
    requireProvider(caller);
    const permit = await this.storePermit.run(caller, body);
    return { ...withIsoTimes(permit, 'issuedAt'), until: isoOrNull(permit.endsAt) };
  }

  @Post('close')
  @Operation(
    'restrictions.closeWindows',
    'Close access windows',
    'Needs no signature, and also works during a change freeze. Repeat it to ask the nodes again.',
  )
  @Requires('operate')
  @Answers(
    200,
    'Closed. The answer waits up to 40 seconds for a running hand-over, and 45 for the nodes.',
    closingSchema,
  )
  async close(@TheCaller() caller: Caller, @Body({ schema: windowsToClose }) { customerId }: WindowsToClose) {
    requireProvider(caller);
    const closing = await this.closeWindows.all(caller.actor, customerId ?? null);
    return { ...closing, ...(await this.closeWindows.deliver(customerId ? onlyCustomer(customerId) : EVERYTHING)) };
  }
}
