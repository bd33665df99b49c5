import { z } from 'zod';
import { findingSchema, resource } from '../../platform/http/schemas.ts';

export const sealingSchema = resource('Sealing', {
  keyId: z.string().describe('The key that seals new secrets: the first one in the key file.'),
  keys: z.array(
    z.object({
      id: z.string(),
      role: z
        .enum(['seals', 'opens', 'forgotten', 'missing'])
        .describe(
          'seals: the first key in the key file. opens: another key in it. forgotten: no longer in the key file, but this process has it until it ends. missing: not available.',
        ),
      sealed: z.int().describe('How many stored secrets need it. At 0 you can remove it.'),
    }),
  ),
  findings: z.array(findingSchema),
});

export const rekeyedSchema = sealingSchema
  .extend({
    resealed: z.record(z.string(), z.int()).describe('How many secrets were sealed again, by table and column.'),
    unreadable: z.int().describe('How many secrets no available key can open. They were left unchanged.'),
  })
  .meta({ id: 'Rekeyed' });

export type Sealing = z.input<typeof sealingSchema>;
export type SealingKeyState = Sealing['keys'][number];
export type Rekeyed = z.input<typeof rekeyedSchema>;
