import { Injectable } from '@nestjs/common';
import { customerOf, type Scope } from '../kernel/scope.ts';
import { tooOften } from '../kernel/refusal.ts';

const AT_MOST = 4;
const RETRY_SECONDS = 30;

/** Limits how many exports run at once per customer, and for the MSP, so that slow readers block only their own organisation. */
@Injectable()
export class ExportsAtOnce {
  private readonly running: (string | null)[] = [];

  /** Runs the work. @throws a problem: 429 `too_many_exports` */
  async run(scope: Scope, work: () => Promise<void>): Promise<void> {
    const whose = customerOf(scope);
    if (this.running.filter((other) => other === whose).length >= AT_MOST)
      throw tooOften('too_many_exports', RETRY_SECONDS, { max: AT_MOST });
    this.running.push(whose);
    try {
      await work();
    } finally {
      this.running.splice(this.running.indexOf(whose), 1);
    }
  }
}
