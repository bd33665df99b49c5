import { Controller, Delete, Post } from '@nestjs/common';
import { z } from 'zod';
import { credentialSchema, presentCredential } from '../../inventory/hosts/hosts.schema.ts';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Id, IfMatch, LocatedIn, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { findingSchema, resource } from '../../platform/http/schemas.ts';
import { KeyRotations } from './key-rotations.ts';
import { SeparateKeys } from './separate-keys.ts';

const separationSchema = resource('KeySeparation', {
  items: z.array(credentialSchema).describe('The customers’ credentials. Each is done when its `rotation` is null.'),
  findings: z.array(findingSchema).describe('Why customers were left out.'),
});

@Controller('v1/ssh-credentials')
export class KeyRotationController {
  constructor(
    private readonly rotations: KeyRotations,
    private readonly separation: SeparateKeys,
  ) {}

  @Post('separation')
  @Operation(
    'credentials.separate',
    'Give each customer an SSH key of its own',
    'For the customers in `sharedKeys` of `fleet.summary`. The old key is removed from their hosts.',
  )
  @Requires('admin')
  @Answers(202, 'The keys are being replaced.', separationSchema)
  async separate(@TheCaller() caller: Caller) {
    const { items, findings } = await this.separation.run(caller);
    return { items: items.map(presentCredential), findings };
  }

  @Post(':id/rotation')
  @Operation(
    'credentials.rotate',
    'Replace an SSH key on all hosts',
    'The old key is removed only after the new one works everywhere.',
  )
  @Requires('admin')
  @Answers(
    202,
    'The key is being replaced on all hosts. That is done when the credential’s `rotation` is null.',
    credentialSchema,
  )
  @LocatedIn('/v1/ssh-credentials')
  async begin(@TheCaller() caller: Caller, @Id() id: string) {
    return presentCredential(await this.rotations.begin(caller, id));
  }

  @Delete(':id/rotation')
  @Operation(
    'credentials.cancelRotation',
    'Cancel the rotation of an SSH key',
    'Possible while the new key is still being installed.',
  )
  @Requires('admin')
  @Answers(202, 'The old key stays in use, and the new one is being removed from the hosts.', credentialSchema)
  async cancel(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined) {
    return presentCredential(await this.rotations.cancel(caller, id, ifMatch));
  }
}
