import { registerHooks } from 'node:module';

/*
 * Each trial loads the service again, and Node spends much of that time on looking up the same files and packages for each of thousands
 * of imports. In `compiled`, a path needs no lookup, and a package is the same for every importer. This file is JavaScript, so that no
 * worker has to load Node's reader of TypeScript.
 */
const packages = new Map();

registerHooks({
  resolve(specifier, context, nextResolve) {
    if (!context.parentURL?.includes('/compiled/src/') || !context.conditions.includes('import'))
      return nextResolve(specifier, context);
    if (specifier.startsWith('.')) return { url: new URL(specifier, context.parentURL).href, shortCircuit: true };
    if (!packages.has(specifier)) packages.set(specifier, { ...nextResolve(specifier, context), shortCircuit: true });
    return packages.get(specifier);
  },
});
