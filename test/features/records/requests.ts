import { fingerprintOf } from '../../../src/platform/crypto/ssh-keys.ts';
import type { Agent } from '../app.ts';

export const patch = (agent: Agent, path: string, change: object) =>
  agent.patch(path).set('If-Match', '*').send(change);
export const remove = (agent: Agent, path: string) => agent.delete(path).set('If-Match', '*');
export const shown = async (agent: Agent, path: string) => (await agent.get(path).expect(200)).body;
export const codesIn = ({ findings }: { findings: { code: string }[] }): string[] => findings.map(({ code }) => code);

/** The fingerprint of a host key, different for each name. */
export const keyOf = (name: string): string => fingerprintOf(Buffer.from(name));
