import supertest from 'supertest';
import type { Agent } from '../app.ts';

/** `name=value` of the cookie that an answer sets. */
export const cookieOf = ({ headers }: { headers: object }, name = 'umpire_session'): string =>
  (headers as Record<string, string[] | undefined>)['set-cookie']
    ?.find((line) => line.startsWith(`${name}=`))
    ?.split(';')[0] ?? '';

/** A page that sends this cookie. @param origin where the page is from; by default the service itself */
export const pageWith = (url: string, cookie: string, origin = url): Agent =>
  supertest.agent(url).set({ Cookie: cookie, Origin: origin });

/** Opens a session with the token of this agent. @returns its cookie */
export const sessionOf = async (agent: Agent): Promise<string> => {
  const answer = await agent.post('/session').expect(204);
  return cookieOf(answer);
};
