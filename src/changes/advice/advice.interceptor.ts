import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import { catchError, mergeMap, type Observable } from 'rxjs';
import { actionFor } from '../../kernel/findings/catalogue.ts';
import { Refusal } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import type { Authenticated } from '../../platform/http/caller.ts';
import { CommandNamesStore } from './command-names.store.ts';
import {
  adviceIn,
  idsInCommands,
  placeIn,
  withNamesInCommands,
  type Advice,
  type Place,
  type PlacedAdvice,
} from './rules/advice-in-answer.ts';

const NOWHERE: Place = { clusterId: null, arbiterId: null, jobId: null };
const PATH = /^\/v1\/(?:clusters\/(?<clusterId>[^/?]+)|arbiters\/(?<arbiterId>[^/?]+))/;

/**
 * Puts the real values into the advice of every answer and refusal: the action of each finding, the name of its node, and names instead of
 * ids in commands. This is done last, because stored findings outlive the names.
 */
@Injectable()
export class AdviceInterceptor implements NestInterceptor {
  constructor(
    private readonly database: Database,
    private readonly names: CommandNamesStore,
  ) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const request = context.switchToHttp().getRequest<Authenticated>();
    const caller = request.umpireCaller;
    if (!caller) return next.handle();
    const place = placeIn(request.body, placeIn({ ...PATH.exec(request.originalUrl)?.groups }, NOWHERE));
    return next.handle().pipe(
      catchError(async (thrown: unknown) => {
        throw thrown instanceof Refusal ? await this.filledRefusal(caller.scope, thrown, place) : thrown;
      }),
      mergeMap((answer: unknown) => this.fill(caller.scope, answer, place)),
    );
  }

  /** Changes the answer in place, and returns it. */
  async fill<Answer>(scope: Scope, answer: Answer, place: Place = NOWHERE): Promise<Answer> {
    const found = adviceIn(answer, place);
    await this.addActions(scope, found);
    const named = await this.namer(
      scope,
      found.flatMap(({ advice }) => textsOf(advice)),
    );
    for (const { advice } of found) {
      advice.message &&= named(advice.message);
      advice.mend &&= named(advice.mend);
      advice.action &&= { ...advice.action, command: named(advice.action.command) };
    }
    return answer;
  }

  private async filledRefusal(scope: Scope, refusal: Refusal, place: Place): Promise<Refusal> {
    const { reason, code, detail, retryAfter } = refusal;
    const findings = await this.fill(
      scope,
      refusal.findings.map((finding) => ({ ...finding })),
      place,
    );
    const named = await this.namer(scope, [detail]);
    return new Refusal(reason, code, named(detail), findings, retryAfter);
  }

  private async addActions(scope: Scope, found: readonly PlacedAdvice[]): Promise<void> {
    const clusterIds = new Set(found.flatMap(({ clusterId }) => clusterId ?? []));
    const nodes = await this.names.nodesOf(this.database.read, scope, [...clusterIds]);
    for (const { advice, ...place } of found) {
      const { code, subject, params } = advice;
      // A conformance check has no parameters, and brings its own action.
      if (!params) continue;
      const atAddress = nodes.get(place.clusterId ?? '')?.filter(({ address }) => address === subject) ?? [];
      const name = atAddress.length === 1 ? (atAddress[0]?.name ?? null) : null;
      const isAboutNode = atAddress.length > 0;
      advice.subjectName = name;
      advice.action = actionFor(code, { ...place, subject: name ?? subject, isAboutNode });
    }
  }

  private async namer(scope: Scope, texts: readonly string[]): Promise<(text: string) => string> {
    const names = await this.names.of(this.database.read, scope, [...new Set(texts.flatMap(idsInCommands))]);
    return (text) => withNamesInCommands(text, names);
  }
}

const textsOf = ({ message, mend, action }: Advice): string[] => [message ?? '', mend ?? '', action?.command ?? ''];
