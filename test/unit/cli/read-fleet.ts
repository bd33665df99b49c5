import { UmpireError, type Problem } from '../../../client/umpire.ts';
import { FleetFile } from '../../../src/cli/fleet/read-fleet.ts';
import { fleetSchema, type Fleet } from '../../../src/fleet-file/fleet-file.schema.ts';
import { error } from '../../../src/kernel/finding.ts';

/** The way of a file through the command and the service's schema, without the request between them. */
export const readFleet = (source: string): Fleet => {
  const file = new FleetFile(source, '.');
  const read = fleetSchema.safeParse(JSON.parse(JSON.stringify(file.fleet)));
  if (read.success) return read.data;
  const findings = read.error.issues.map(({ path, message }) =>
    error('invalid_field', ['fleet', ...path].join('.'), { detail: message }),
  );
  throw file.explained(new UmpireError({ code: 'invalid_request', findings } as unknown as Problem));
};
