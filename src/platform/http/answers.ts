import { applyDecorators, HttpCode, SetMetadata } from '@nestjs/common';
import { ApiResponse } from '@nestjs/swagger';
import type { ZodType } from 'zod';

export const ANSWER_SCHEMAS = 'umpire:answer-schemas';

/** The schema for each status of a route; null if the answer is empty or not JSON. */
export type AnswerSchemas = Readonly<Record<number, ZodType | null>>;

const documented = (status: number, description: string, schema: ZodType | undefined) =>
  ApiResponse({ status, description, ...(schema ? { standardSchema: schema } : {}) });

/** Adds to the schemas of other `Answers` and `MayAlsoAnswer` on the same route. */
const checkedAgainst =
  (status: number, schema: ZodType | undefined): MethodDecorator =>
  (target, name, descriptor) => {
    const known = Reflect.getMetadata(ANSWER_SCHEMAS, descriptor.value as object) as AnswerSchemas | undefined;
    SetMetadata(ANSWER_SCHEMAS, { ...known, [status]: schema ?? null })(target, name, descriptor);
  };

/**
 * Declares the status and the schema of a route's answer. The OpenAPI document shows the schema, and each answer is checked against it, so
 * the document always matches the behaviour.
 */
export const Answers = (status: number, description: string, schema?: ZodType): MethodDecorator =>
  applyDecorators(HttpCode(status), documented(status, description, schema), checkedAgainst(status, schema));

/** Declares another status that the route may set with `response.status(…)`. */
export const MayAlsoAnswer = (status: number, description: string, schema?: ZodType): MethodDecorator =>
  applyDecorators(documented(status, description, schema), checkedAgainst(status, schema));
