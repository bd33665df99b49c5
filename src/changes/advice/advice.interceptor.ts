import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import { catchError, mergeMap, type Observable } from 'rxjs';
import { CommandNamesStore } from './command-names.store.ts';
import { partsOf, placeIn, type Advice, type AdviceSubject, type PlacedAdvice } from './rules/advice-in-answer.ts';
import { nameAt, nodesMeant, withNodeNames, type NamedNode } from './rules/node-names.ts';
import { UseNames } from './use-names.ts';
import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import { actionFor } from '../../kernel/findings/catalogue.ts';
import { Refusal } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import type { Authenticated } from '../../platform/http/decorators.ts';

export const NOWHERE: AdviceSubject = { clusterId: null, arbiterId: null, jobId: null };
const PATH = /^\/v1\/(?:clusters\/(?<clusterId>[^/?]+)|arbiters\/(?<arbiterId>[^/?]+))/;

/**
 * Puts the real values into the advice of every answer and refusal: the action of each finding, the names of nodes, and names instead of
 * ids in commands. This is done last, because stored findings outlive the names.
 */
@Injectable()
export class AdviceInterceptor implements NestInterceptor {
  constructor(
    private readonly database: Database,
    private readonly names: CommandNamesStore,
    private readonly useNames: UseNames,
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
  async fill<Answer>(scope: Scope, answer: Answer, place: AdviceSubject = NOWHERE): Promise<Answer> {
    const session = this.database.read;
    const { advice: found, steps } = partsOf(answer, place);
    const clusterIds = new Set([...found, ...steps].flatMap(({ clusterId }) => clusterId ?? []));
    const nodes = await this.names.nodesOf(session, scope, [...clusterIds]);
    for (const { step, clusterId } of steps) step.subjectName = nameAt(step.subject, nodes.get(clusterId) ?? []);
    for (const placed of found) completeFinding(placed, nodes.get(placed.clusterId) ?? []);
    const texts = found.flatMap(({ advice }) => textsOf(advice));
    const named = await this.useNames.inCommands(session, scope, texts);
    for (const { advice } of found) {
      advice.message &&= named(advice.message);
      advice.mend &&= named(advice.mend);
      advice.action &&= { ...advice.action, command: named(advice.action.command) };
    }
    return answer;
  }

  private async filledRefusal(scope: Scope, refusal: Refusal, place: AdviceSubject): Promise<Refusal> {
    const { reason, code, detail, retryAfter } = refusal;
    const findings = refusal.findings.map((finding) => ({ ...finding }));
    // The detail often repeats a message, and must then read the same.
    const summary = { code, subject: '', message: detail, params: {} };
    await this.fill(scope, [summary, ...findings], place);
    return new Refusal(reason, code, summary.message, findings, retryAfter);
  }
}

const completeFinding = ({ advice, ...place }: PlacedAdvice, all: readonly NamedNode[]): void => {
  const { code, subject, params } = advice;
  // A conformance check has no parameters, and brings its own action.
  if (!params) return;
  const nodes = nodesMeant(all, params);
  const name = nameAt(subject, nodes);
  const isAboutNode = all.some((node) => [node.address, subjectOf(node, all)].includes(subject));
  advice.subjectName = name;
  advice.message &&= withNodeNames(advice.message, nodes);
  advice.action = actionFor(code, { ...place, subject: name ?? subject, isAboutNode, params });
};

const textsOf = ({ message, mend, action }: Advice): string[] => [message ?? '', mend ?? '', action?.command ?? ''];
