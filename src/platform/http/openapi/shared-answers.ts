import type { OpenAPIObject } from '@nestjs/swagger';
import { PROBLEM_CONTENT } from '../decorators.ts';

export type Operation = NonNullable<OpenAPIObject['paths'][string]['get']>;

/** Answers of guards, pipes and interceptors, which are the same on many routes. */
export const addSharedAnswers = (method: string, operation: Operation): void => {
  const takesInput = operation.requestBody !== undefined || (operation.parameters ?? []).length > 0;
  if (takesInput) addProblem(operation, 400, 'The request does not match the schema. The findings say where.');
  if (operation.requestBody !== undefined) {
    addProblem(operation, 413, 'The body is larger than 256 KiB.');
    addProblem(operation, 415, 'The body is not JSON.');
  }
  if (method === 'post') addIdempotency(operation);
  if (method === 'patch' || method === 'delete') addPrecondition(operation);
  addProblem(operation, 'default', 'Any other error.');
};

const addIdempotency = (operation: Operation): void => {
  const description =
    'Repeating a request with the same key within 24 hours returns the same answer and does nothing twice.';
  const schema = { type: 'string', minLength: 1, maxLength: 255 };
  (operation.parameters ??= []).push({ name: 'Idempotency-Key', in: 'header', required: false, description, schema });
  addProblem(
    operation,
    409,
    'The request conflicts with the current state, or the first request with this Idempotency-Key is still running.',
  );
  addProblem(operation, 422, 'The Idempotency-Key was already used for a different request.');
};

const addPrecondition = (operation: Operation): void => {
  const others = (operation.parameters ?? []).filter((known) => !('name' in known) || known.name !== 'if-match');
  const description = 'The ETag that you read.';
  operation.parameters = [
    ...others,
    { name: 'If-Match', in: 'header', required: true, description, schema: { type: 'string' } },
  ];
  addProblem(operation, 409, 'The request conflicts with the current state.');
  addProblem(operation, 412, 'It has changed since you read it.');
  addProblem(operation, 428, 'If-Match is missing.');
};

/** Does not replace what the route itself declares. */
const addProblem = ({ responses }: Operation, status: number | 'default', description: string): void => {
  responses[String(status)] ??= { description, content: PROBLEM_CONTENT };
};
