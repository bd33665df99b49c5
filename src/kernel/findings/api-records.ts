import type { Declarations } from './declaration.ts';

const IN_USE = {
  'not-deletable': 'This customer still has resources in use. Ask the provider to remove it.',
  'just-used': 'Something has just been created for this customer. Repeat the request to see what.',
  'not-erasable': 'This customer still has resources in use. Remove them first.',
  'in-use-again':
    'New resources were created for this customer after its erasure began, and part of its history is already erased. Remove them, then repeat the request.',
};

const MOST_NAMED = 10;

const listed = (names: readonly string[]): string => {
  const more = names.length > MOST_NAMED ? `, and ${names.length - MOST_NAMED} more` : '';
  return `${names.slice(0, MOST_NAMED).join(', ')}${more}`;
};

/** Conflicts in creating and deleting records. */
export const RECORD_CONFLICTS = {
  already_exists: {
    message: (noun: string, { id, fields }: { id: string; fields: readonly string[] }) =>
      fields.length === 0
        ? `This would make it the same as the ${noun} ${id}. Choose another name.`
        : `This ${noun} already exists as ${id}, but differs in ${fields.join(', ')}. Nothing was changed.`,
    remedy:
      'Delete the existing one and try again, or change it, unless it is a schedule or a maintenance window. A second customer, SSH credential, webhook or arbiter needs another name, unless both customers have references of their own.',
    see: ['api.md#conventions'],
  },
  customer_in_use: {
    message: (noun: string, { names }: { ids: readonly string[]; names: readonly string[] }) =>
      `Its ${noun}: ${listed(names)}.`,
    refusal: (why: { reason: keyof typeof IN_USE } | { left: readonly string[] }) =>
      'left' in why ? ['This customer cannot be deleted yet.', ...why.left].join(' ') : IN_USE[why.reason],
    remedy:
      'Remove what the findings name, and try again. `umpire remove --customer NAME` removes a customer with all that it has.',
    see: ['how-to/remove.md#remove-a-customer'],
  },
  removal_stopped: {
    message: () => 'The removal of the customer has stopped. What it has removed stays removed.',
    remedy: 'Fix what the other findings say, and remove the customer again. That continues with what is left.',
    see: ['how-to/remove.md#remove-a-customer'],
  },
} satisfies Declarations;
