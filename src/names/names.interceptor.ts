import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import { mergeMap, type Observable } from 'rxjs';
import type { Scope } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import type { Authenticated } from '../platform/http/decorators.ts';
import { NAME_FIELDS, type IdField } from '../platform/http/schemas.ts';
import { NamesStore, type Nameable } from './names.store.ts';

const KINDS: Readonly<Record<IdField, Nameable>> = {
  customerId: 'customer',
  clusterId: 'cluster',
  arbiterId: 'arbiter',
  standbyFor: 'arbiter',
  credentialId: 'credential',
  tokenId: 'token',
};
const ID_FIELDS = Object.keys(KINDS) as IdField[];

/** An id whose name is missing. */
interface Blank {
  readonly holder: Record<string, unknown>;
  readonly field: IdField;
  readonly id: string;
}

/** Fills in the names beside the ids in every answer (`withNames`), with one query for each kind of thing. */
@Injectable()
export class NamesInterceptor implements NestInterceptor {
  constructor(
    private readonly database: Database,
    private readonly names: NamesStore,
  ) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const caller = context.switchToHttp().getRequest<Authenticated>().umpireCaller;
    return caller ? next.handle().pipe(mergeMap((answer: unknown) => this.fill(caller.scope, answer))) : next.handle();
  }

  /** Changes the answer in place, and returns it. */
  async fill<Answer>(scope: Scope, answer: Answer): Promise<Answer> {
    for (const [kind, blanks] of Map.groupBy(blanksIn(answer, []), ({ field }) => KINDS[field])) {
      const names = await this.names.of(this.database.read, scope, kind, [...new Set(blanks.map(({ id }) => id))]);
      for (const { holder, field, id } of blanks) holder[NAME_FIELDS[field]] = names.get(id) ?? null;
    }
    return answer;
  }
}

const blanksIn = (value: unknown, found: Blank[]): Blank[] => {
  if (Array.isArray(value)) for (const item of value) blanksIn(item, found);
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return found;
  const holder = value as Record<string, unknown>;
  for (const field of ID_FIELDS) {
    const id = holder[field];
    if (typeof id === 'string' && holder[NAME_FIELDS[field]] === null) found.push({ holder, field, id });
  }
  for (const inner of Object.values(holder)) blanksIn(inner, found);
  return found;
};
