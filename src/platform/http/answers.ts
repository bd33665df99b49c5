import { applyDecorators, HttpCode, SetMetadata } from '@nestjs/common';
import { ApiOperation, ApiProduces, ApiResponse } from '@nestjs/swagger';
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

/** Declares an answer that is a file of one of these media types. */
export const AnswersWithFile = (description: string, ...types: string[]): MethodDecorator => {
  const content = Object.fromEntries(types.map((type) => [type, { schema: { type: 'string', format: 'binary' } }]));
  return applyDecorators(ApiResponse({ status: 200, description, content }), checkedAgainst(200, undefined));
};

/** Declares a stream of server-sent events. @param events a union of `{event, data}` */
export const Streams = (description: string, events: ZodType): MethodDecorator =>
  applyDecorators(
    ApiProduces('text/event-stream'),
    documented(200, description, events),
    checkedAgainst(200, undefined),
  );

/**
 * Names and explains a route in the API document.
 * @param id `noun.verb`, which is also the method in the client; only the verb if the controller has the noun as its tag
 */
export const Operation = (id: string, summary: string, description: string): MethodDecorator =>
  ApiOperation({ operationId: id, summary, description });
