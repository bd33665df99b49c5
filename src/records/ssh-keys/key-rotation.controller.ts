import { Controller, Delete, Headers, Param, Post } from '@nestjs/common';
import { credentialSchema, presentCredential } from '../../inventory/hosts/hosts.schema.ts';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation } from '../../platform/http/answers.ts';
import { TheCaller } from '../../platform/http/caller.ts';
import { Requires } from '../../platform/http/requires.ts';
import { LocatedIn } from '../../platform/http/resource-headers.ts';
import { idParam } from '../../platform/http/schemas.ts';
import { KeyRotations } from './key-rotations.ts';

@Controller('v1/ssh-credentials/:id/rotation')
export class KeyRotationController {
  constructor(private readonly rotations: KeyRotations) {}

  @Post()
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
  async begin(@TheCaller() caller: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    const credential = await this.rotations.begin(caller, id);
    return presentCredential(credential);
  }

  @Delete()
  @Operation(
    'credentials.cancelRotation',
    'Cancel the rotation of an SSH key',
    'Possible while the new key is still being installed.',
  )
  @Requires('admin')
  @Answers(202, 'The old key stays in use, and the new one is being removed from the hosts.', credentialSchema)
  async cancel(
    @TheCaller() caller: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Headers('if-match') ifMatch: string | undefined,
  ) {
    return presentCredential(await this.rotations.cancel(caller, id, ifMatch));
  }
}
