import { chmodSync } from 'node:fs';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { COMMAND, User } from '../../cli/user.ts';
import { exampleOn } from '../../e2e/manual/pages.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { exported, SATURDAYS } from './fleet.ts';

/** Ansible refuses the pipes of Node, which do not block. */
const PLAYBOOK = ['sh', '-c', 'PATH="$HOME:$PATH" ansible-playbook umpire.yaml "$@" </dev/null 2>&1 | cat', 'sh'];

const app = forAllTests(() => startJobsApp());

it('the playbook of the manual checks, onboards a fleet, and then changes nothing', { tags: 'ansible' }, async () => {
  using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN, LC_ALL: 'C.UTF-8' }, PLAYBOOK);
  const before = await exported(app.admin);
  const customers = before.customers?.map((customer) => ({
    ...customer,
    clusters: customer.clusters?.map((cluster) => ({ ...cluster, onboarded: true })),
  }));
  const wanted = { customers: [{ name: 'Bakery' }, ...(customers ?? [])], rotationSchedules: [SATURDAYS] };
  user.file('fleet.yaml', stringify(wanted));
  user.file('umpire.yaml', exampleOn('scripts', 'yaml'));
  chmodSync(user.file('umpire', `#!/bin/sh\nexec '${process.execPath}' '${COMMAND}' "$@"\n`), 0o700);

  expect((await user.run('--check')).out).toMatch(/ok=1 +changed=1 +unreachable=0 +failed=0/);
  expect(await exported(app.admin)).toEqual(before);

  expect((await user.run()).out).toMatch(/ok=1 +changed=1 +unreachable=0 +failed=0/);
  const after = await exported(app.admin);
  expect(after).toMatchObject(wanted);

  expect((await user.run()).out).toMatch(/ok=1 +changed=0 +unreachable=0 +failed=0/);
  expect(await exported(app.admin)).toEqual(after);
  expect((await app.admin.get('/v1/jobs')).body.items).toMatchObject([{ kind: 'onboard', state: 'done' }]);
});
