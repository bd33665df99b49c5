import type { Declarations } from './declaration.ts';

/** Conflicts in creating and deleting records. */
export const RECORD_CONFLICTS = {
  already_exists: {
    message: (noun: string, { id, fields }: { id: string; fields: readonly string[] }) =>
      fields.length === 0
        ? `This would make it the same as the ${noun} ${id}. Choose another name.`
        : `This ${noun} already exists as ${id}, but differs in ${fields.join(', ')}. Nothing was changed.`,
    remedy:
      'Change the existing one, or delete it and try again. A second customer, webhook or arbiter needs another name, unless both customers have references of their own.',
    see: ['api.md#conventions'],
  },
} satisfies Declarations;
