import { StreamableFile, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import type { Reflector } from '@nestjs/core';
import type { Response } from 'express';
import { tap, map, type Observable } from 'rxjs';
import { versionTag } from '../../kernel/expected-version.ts';
import { COLLECTION, ANSWER_SCHEMAS, type AnswerSchemas } from './decorators.ts';

/** Gives each answer that has a version its `ETag`, and that of a route with `LocatedIn` its `Location`. */
export class ResourceHeaders implements NestInterceptor {
  constructor(private readonly reflector: Reflector) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const collection = this.reflector.get<string | undefined>(COLLECTION, context.getHandler());
    const response = context.switchToHttp().getResponse<Response>();
    return next.handle().pipe(
      tap((answer?: { readonly id?: string; readonly version?: unknown } | null) => {
        if (typeof answer?.version === 'number') response.setHeader('ETag', versionTag(answer.version));
        if (collection) response.setHeader('Location', `${collection}/${answer?.id}`);
      }),
    );
  }
}

/**
 * Checks each answer against the schema of its status before it is sent. Fields that the schema does not name are left out; an answer that
 * does not match is our own bug: it is logged, and the caller gets a 500.
 *
 * Nest's `StandardSchemaSerializerInterceptor` skips answers that are not objects and supports only one schema per route.
 */
export class AnswerCheck implements NestInterceptor {
  constructor(private readonly reflector: Reflector) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const schemas = this.reflector.get<AnswerSchemas | undefined>(ANSWER_SCHEMAS, context.getHandler());
    if (!schemas) return next.handle();
    const response = context.switchToHttp().getResponse<Response>();
    const route = `${context.getClass().name}.${context.getHandler().name}`;
    return next.handle().pipe(map((answer: unknown) => checked(answer, response.statusCode, schemas, route)));
  }
}

const checked = (answer: unknown, status: number, schemas: AnswerSchemas, route: string): unknown => {
  const schema = schemas[status];
  if (schema === undefined) throw new Error(`${route} answered ${status}, but documents no such status`);
  if (schema === null || answer instanceof StreamableFile) return answer;
  const parsed = schema.safeParse(answer);
  if (parsed.success) return parsed.data;
  // Paths and reasons only: the values may be secret.
  const reasons = parsed.error.issues.map((issue) => `${issue.path.join('.') || 'the answer'}: ${issue.message}`);
  throw new Error(`${route} sent an answer that does not match its schema: ${reasons.join('; ')}`);
};
