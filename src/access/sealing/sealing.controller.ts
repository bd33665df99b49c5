import { Controller, Get, Post } from '@nestjs/common';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import type { Caller } from '../../kernel/caller.ts';
import { forbidden } from '../../kernel/refusal.ts';
import { Rekey } from './rekey.ts';
import { rekeyedSchema, sealingSchema } from './sealing.schema.ts';

@Controller('v1/sealing')
export class SealingController {
  constructor(private readonly rekey: Rekey) {}

  @Get()
  @Operation(
    'sealing.get',
    'Get the key-encryption keys',
    'Tells you whether an old key can be removed from the key file.',
  )
  @Requires('admin')
  @Answers(200, 'The key-encryption keys, and how many secrets need each.', sealingSchema)
  one(@TheCaller() { scope }: Caller) {
    if (scope.kind === 'customer')
      throw forbidden('forbidden', { detail: 'A customer’s token cannot see how secrets are sealed.' });
    return this.rekey.state();
  }

  @Post('rekey')
  @Operation(
    'sealing.rekey',
    'Encrypt all secrets with the newest key',
    'Put the new key first in the key file of every process, then call this.',
  )
  @Requires('admin')
  @Answers(200, 'All readable secrets are now sealed with the first key of the key file.', rekeyedSchema)
  run(@TheCaller() caller: Caller) {
    return this.rekey.run(caller);
  }
}
