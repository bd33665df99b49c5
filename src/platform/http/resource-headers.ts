import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import type { Response } from 'express';
import { tap, type Observable } from 'rxjs';
import { versionTag } from '../../kernel/expected-version.ts';
import { COLLECTION } from './decorators.ts';

/** Gives each answer that has a version its `ETag`, and that of a route with `LocatedIn` its `Location`. */
@Injectable()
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
