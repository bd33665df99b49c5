import { StreamableFile, type CallHandler, type ExecutionContext } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { lastValueFrom, of } from 'rxjs';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { AnswerCheck } from '../../../../src/platform/http/answers.ts';
import { Answers, MayAlsoAnswer } from '../../../../src/platform/http/decorators.ts';

const plan = z.object({ allowed: z.boolean() });
const job = z.object({ id: z.string(), startedAt: z.string().nullable() });

class Routes {
  @Answers(200, 'A job.', job)
  one() {
    return null;
  }

  @MayAlsoAnswer(200, 'The plan.', plan)
  @Answers(202, 'The job.', job)
  either() {
    return null;
  }

  @Answers(204, 'It is gone.')
  none() {
    return null;
  }

  undocumented() {
    return null;
  }
}

/** What is sent when a route returns this. */
const leaving = (route: keyof Routes, status: number, answer: unknown): Promise<unknown> => {
  const context = {
    getHandler: () => Reflect.get(Routes.prototype, route) as object,
    getClass: () => Routes,
    switchToHttp: () => ({ getResponse: () => ({ statusCode: status }) }),
  } as unknown as ExecutionContext;
  const handler: CallHandler = { handle: () => of(answer) };
  return lastValueFrom(new AnswerCheck(new Reflector()).intercept(context, handler));
};

const good = { id: 'a', startedAt: null };

describe('each answer is checked against its route’s schema', () => {
  it('a matching answer is sent unchanged', async () => {
    await expect(leaving('one', 200, good)).resolves.toEqual(good);
  });

  it('an undocumented field is removed', async () => {
    await expect(leaving('one', 200, { ...good, sealedPrivateKey: 'v1:…' })).resolves.toEqual(good);
  });

  it.each([
    ['a missing field', { id: 'a' }],
    ['another type', { id: 1, startedAt: null }],
    ['nothing', undefined],
    ['null', null],
    ['a text', 'done'],
    ['a list of them', [good]],
  ])('%s is an internal error, not a silent pass', async (_, answer) => {
    await expect(async () => leaving('one', 200, answer)).rejects.toThrow(
      /Routes\.one sent an answer that does not match/,
    );
  });

  it('the error names the fields but not their values', async () => {
    const answer = { id: { secret: 'hunter2' }, startedAt: 'hunter2' };
    const fault = await Promise.resolve()
      .then(() => leaving('one', 200, answer))
      .catch((thrown: unknown) => String(thrown));
    expect(fault).toContain('id: ');
    expect(fault).not.toContain('hunter2');
  });

  it('the status selects the schema', async () => {
    await expect(leaving('either', 200, { allowed: true })).resolves.toEqual({ allowed: true });
    await expect(leaving('either', 202, good)).resolves.toEqual(good);
    await expect(async () => leaving('either', 200, good)).rejects.toThrow('allowed');
    await expect(async () => leaving('either', 202, { allowed: true })).rejects.toThrow('id');
  });

  it('an undocumented status is an internal error', async () => {
    await expect(async () => leaving('one', 201, good)).rejects.toThrow('answered 201, but documents no such status');
  });

  it('empty answers and streams pass without a schema', async () => {
    const file = new StreamableFile(Buffer.from('bytes'));
    await expect(leaving('none', 204, undefined)).resolves.toBeUndefined();
    await expect(leaving('one', 200, file)).resolves.toBe(file);
    await expect(leaving('undocumented', 200, 'anything')).resolves.toBe('anything');
  });
});
