import { forbidden } from '../../../kernel/refusal.ts';
import type { Scope } from '../../../kernel/scope.ts';

/* Tags are the provider's own words, such as "overdue", and decide which clusters its campaigns change (invariant 51). */

export const tagsFor = (scope: Scope, { tags }: { readonly tags: readonly string[] }): readonly string[] =>
  scope.kind === 'all' ? tags : [];

/** @param given the tags of a request, if it has any @throws a refusal: 403 */
export const requireProviderForTags = (scope: Scope, given: string | readonly string[] | undefined): void => {
  if (given !== undefined && scope.kind !== 'all')
    throw forbidden('forbidden', { detail: 'Only the provider can use tags.' });
};
