import { describe, expect, it } from 'vitest';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { refusing, told } from '../../features/fake-cluster.ts';
import { Sandbox } from '../corosync/scripts/sandbox/sandbox.ts';
import { ARBITER, NODE, READINGS } from './cases/all.ts';
import type { Expected, HostState, SharedCase } from './case.ts';
import { SIDES, TwinHosts } from './twin-hosts.ts';

type Case = SharedCase<HostState>;

const answerIn = ({ exitCode, stdout, stderr }: ToolOutput, { reads = (text) => text }: Case) => ({
  exitCode,
  refuses: /^umpire: ([a-z_]+): /m.exec(stderr)?.[1],
  prints: stdout === '' ? undefined : reads(stdout),
});

const check = async (role: 'node' | 'arbiter', shared: Case): Promise<void> => {
  const { script, refuses, prints, injected, again = { refuses, prints } } = shared;
  using sandbox = new Sandbox();
  const twins = await TwinHosts.build(role, sandbox, shared);
  if (injected) {
    injected(sandbox);
    const success = told(typeof prints === 'string' ? prints : '');
    twins.hosts.before(script.name, () => (refuses ? refusing(refuses) : success));
  }
  const before = await twins.state('real');
  expect(await twins.state('fake'), 'the fake host before the call').toEqual(before);
  for (const side of SIDES) {
    const call = await twins.callFor(side, shared.call);
    const expectOutcome = async (time: string, expected: Expected<HostState>): Promise<void> => {
      const output = await twins.change(side, call);
      const outcome = { ...answerIn(output, shared), state: await twins.state(side) };
      expect(outcome, `the ${time} call on the ${side} host\n${output.stderr}`).toEqual({
        exitCode: expected.refuses ? 70 : 0,
        refuses: expected.refuses,
        prints: expected.prints,
        state: { ...before, ...shared.changes, ...expected.changes },
      });
    };
    await expectOutcome('first', shared);
    await expectOutcome('second', again);
  }
};

describe.each([
  ['node', NODE],
  ['arbiter', ARBITER],
] as const)('on a fake %s as on a real one,', (role, cases: readonly Case[]) => {
  for (const shared of cases)
    it(`${shared.script.name} ${shared.title}`, { tags: shared.nss ? ['nss'] : [] }, () => check(role, shared));
});

describe('the service reads the same facts from a fake host as from a real one:', () => {
  for (const reading of READINGS)
    it(`${reading.script.name} ${reading.title}`, async () => {
      const { on, script, args = [], reads, facts } = reading;
      using sandbox = new Sandbox();
      const twins = await TwinHosts.build(on, sandbox, reading);
      const real = reads(await twins.read('real', script, args));
      expect(real).toMatchObject(facts);
      expect(reads(await twins.read('fake', script, args))).toEqual(real);
    });
});
