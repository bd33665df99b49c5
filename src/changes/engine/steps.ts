import type { FactoryProvider } from '@nestjs/common';
import type { AnyDeclaration, ServicesOf, Step, Tokens } from './step.ts';
import { StepWatch } from './run/step-watch.ts';

/** The steps by the names that plans and the journal use for them. */
export class Steps {
  private readonly byName: ReadonlyMap<string, Step>;

  constructor(
    steps: readonly Step[],
    readonly watch: StepWatch,
  ) {
    this.byName = new Map(steps.map((step) => [step.name, step]));
  }

  /** The same steps, with this one in place of that of its name. */
  with<Input, Output>(step: Step<Input, Output>): Steps {
    return new Steps([...this.byName.values(), step as Step], this.watch);
  }

  /** @returns undefined for a step of another version. Its job must still be able to freeze */
  find(name: string): Step | undefined {
    return this.byName.get(name);
  }

  named(name: string): Step {
    const step = this.find(name);
    if (!step) throw new Error(`no step is named "${name}"`);
    return step;
  }
}

/** Gives the steps the services that they use. If one of those is missing, the application does not start. */
export const provideSteps = (declarations: readonly AnyDeclaration[]): FactoryProvider<Steps> => {
  const tokens = [...new Set(declarations.flatMap(({ uses = {} }) => Object.values(uses)))];
  return {
    provide: Steps,
    inject: [StepWatch, ...tokens],
    useFactory: (watch: StepWatch, ...injected: unknown[]) => {
      const steps = declarations.map((declaration) =>
        withServices(declaration, (token) => injected[tokens.indexOf(token)]),
      );
      return new Steps(steps, watch);
    },
  };
};

const withServices = (declaration: AnyDeclaration, serviceOf: (token: Tokens[string]) => unknown): Step => {
  const { uses = {}, undo } = declaration;
  const named = Object.entries(uses).map(([name, token]) => [name, serviceOf(token)]);
  const services = Object.fromEntries(named) as ServicesOf<Tokens>;
  return {
    ...declaration,
    do: (work) => declaration.do(work, services),
    undo: undo && ((work) => undo(work, services)),
  };
};
