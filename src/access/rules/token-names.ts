import { nameKey } from '../../kernel/folded.ts';
import { looksLikeHolder } from '../../kernel/holder.ts';

interface Named {
  readonly name: string;
  readonly origin: string;
  readonly customerId: string | null;
}

/** A customer's token cannot take the name of the MSP's colleague, nor keep the MSP from using a name. */
const clashes = (added: Named, other: Named): boolean =>
  other.customerId === added.customerId
    ? added.origin === 'colleague' || other.origin === 'colleague'
    : other.customerId === null && other.origin === 'colleague';

/** Whether the audit log would show a new token as another person. Tokens of programs may share a name. */
export const posesAsAnother = (added: Named, others: readonly Named[]): boolean => {
  const name = nameKey(added.name);
  return looksLikeHolder(name) || others.some((other) => nameKey(other.name) === name && clashes(added, other));
};
