import { Injectable } from '@nestjs/common';
import type { StepWatch } from './run/step-watch.ts';
import type { AnyStep, Step } from './step.ts';

/** The steps by the names that plans and the journal use for them. */
@Injectable()
export class Steps {
  private readonly byName: ReadonlyMap<string, AnyStep>;

  readonly watch: StepWatch;

  constructor(steps: readonly Step[], watch: StepWatch) {
    this.watch = watch;
    this.byName = new Map(steps.map((step) => [step.name, step as AnyStep]));
  }

  /** The same steps, with this one in place of that of its name. */
  with(step: Step): Steps {
    return new Steps([...this.byName.values(), step], this.watch);
  }

  named(name: string): AnyStep {
    const step = this.byName.get(name);
    if (!step) throw new Error(`no step is named "${name}"`);
    return step;
  }
}
