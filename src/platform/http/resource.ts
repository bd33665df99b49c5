import { z } from 'zod';

/** The fields that hold the id of something with a name, each with the field for that name. */
export const NAME_FIELDS = {
  customerId: 'customerName',
  clusterId: 'clusterName',
  arbiterId: 'arbiterName',
  standbyFor: 'standbyForName',
  credentialId: 'credentialName',
  tokenId: 'tokenName',
} as const;
export type IdField = keyof typeof NAME_FIELDS;

const name = z.string().nullable().default(null).describe('null if it no longer exists, or the token may not see it.');

/** An object in an answer. Each id gets a field for its name, which is filled in just before the answer is sent. */
export const withNames = <Shape extends z.ZodRawShape>(shape: Shape): z.ZodObject<Shape> => {
  const fields = Object.entries(shape).flatMap((field) => {
    const nameField = NAME_FIELDS[field[0] as IdField] as string | undefined;
    return nameField === undefined || nameField in shape ? [field] : [field, [nameField, name]];
  });
  return z.object(Object.fromEntries(fields) as Shape);
};

/** The same, with a name of its own in the API document and in generated clients. */
export const resource = <Shape extends z.ZodRawShape>(id: string, shape: Shape): z.ZodObject<Shape> =>
  withNames(shape).meta({ id });
