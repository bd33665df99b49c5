import { dryRun } from '../engine/records/job-requests.schema.ts';
import { revocationOptions } from '../kinds/revoke/revocation-options.ts';
import { confirmed } from '../../platform/http/schemas.ts';

/** The body of POST /v1/certificates/{id}/revoke, where the path names the certificate. */
export const newRevocation = revocationOptions
  .extend({
    dryRun,
    confirmed,
  })
  .meta({ id: 'NewRevocation' });
