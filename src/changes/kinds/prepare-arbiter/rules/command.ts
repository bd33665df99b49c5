import { quoted } from '../../../../kernel/shell-word.ts';

/** What a person types to prepare an instance. @param customerId null for the shared one */
export const prepareCommand = (arbiter: string, customerId: string | null): string =>
  `umpire prepare ${quoted(arbiter)}${customerId === null ? '' : ` --customer ${customerId}`}`;
