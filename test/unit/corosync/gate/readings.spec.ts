import { rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { directoryForAllTests } from '../../../runner/set-up.ts';
import { GatedHost } from './gated-host.ts';
import { inHours, routineFor, scriptOf } from './permits.ts';
import { Signer } from './signer.ts';

const keys = directoryForAllTests();
const ada = new Signer(keys, 'ada');

const WATCHING = { arguments: '[a-z]+', isWatching: true } as const;
const lookNode = scriptOf('look-node.sh', 'echo read', WATCHING);
const lookGuests = scriptOf('look-guests.sh', 'echo read', WATCHING);
const change = scriptOf('restart-qdevice.sh', 'echo changed', WATCHING);
const call = { args: ['word'], permits: { routine: ada.sign(routineFor([lookNode, lookGuests, change])) } };
const COUNTS = 'readings since this node started:';

const setHour = (host: GatedHost, hour: number): void =>
  host.write('/bin/date', `#!/bin/sh\ncase $* in *%H) echo ${hour} ;; *) exec /bin/date "$@" ;; esac`);

/** A gate that has run look-node.sh once. @returns with it what it has logged since */
const gateInUse = async (shell?: string): Promise<[GatedHost, () => string[]]> => {
  const host = new GatedHost([ada], shell);
  setHour(host, 1);
  await host.run(lookNode, call);
  expect(host.log).toEqual(['stored a new allow-list', `${COUNTS} look-node.sh:1`, 'ran look-node.sh word']);
  return [host, () => host.log.slice(3)];
};

describe('the gate, with the readings that recur all day', () => {
  it.each(['dash', 'bash'])('counts each, also side by side, and logs the counts once an hour (%s)', async (shell) => {
    const [gated, logged] = await gateInUse(shell);
    using host = gated;
    const answers = await Promise.all(Array.from({ length: 8 }, () => host.run(lookNode, call)));
    expect(answers).toMatchObject(answers.map(() => ({ exitCode: 0, stdout: 'read\n', stderr: '' })));
    await host.run(lookGuests, call);
    expect(logged()).toEqual(['ran look-guests.sh word']);
    setHour(host, 2);
    for (const script of [lookGuests, lookNode]) await host.run(script, call);
    expect(logged().slice(1)).toEqual([`${COUNTS} look-guests.sh:2 look-node.sh:9`]);
  });

  it('logs each change, even if it is sent like a reading, and each refusal', async () => {
    const [gated, logged] = await gateInUse();
    using host = gated;
    for (const script of [change, change]) await host.run(script, call);
    await host.run({ ...change, name: 'look-node.sh', routine: { arguments: WATCHING.arguments } }, call);
    await host.run(lookNode, call, (request) => request.replace('#arguments word', '#arguments /etc'));
    expect(logged()).toEqual([
      'ran restart-qdevice.sh word',
      'ran restart-qdevice.sh word',
      'refused look-node.sh: this script is not on the signed allow-list',
      'refused look-node.sh: these arguments are not on the allow-list',
    ]);
    expect(host.read('/run/umpire-gate/look-node.sh')).toBe('1\n');
  });

  it('logs the first run of a new version', async () => {
    const [gated, logged] = await gateInUse();
    using host = gated;
    const next = { ...lookNode, text: 'echo more' };
    const permits = { routine: ada.sign(routineFor([next], { issuedAt: inHours(0) })) };
    for (const script of [next, next]) await host.run(script, { ...call, permits });
    expect(logged()).toEqual(['stored a new allow-list', 'ran look-node.sh word']);
  });

  it.each(['/run/umpire-gate', '/run/umpire-gate/look-node.sh/in-the-way'])(
    'runs and logs each one that it cannot count: %s is a file',
    async (path) => {
      const [gated, logged] = await gateInUse();
      using host = gated;
      rmSync(host.path('/run/umpire-gate'), { recursive: true });
      host.write(path, '');
      expect(await host.run(lookNode, call)).toMatchObject({ exitCode: 0, stdout: 'read\n', stderr: '' });
      expect(logged()).toEqual(['ran look-node.sh word']);
    },
  );
});
