import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { STEPS } from '../../src/changes/catalogue.ts';
import { FORMER_STEPS, wordsFor } from '../../src/changes/engine/step.ts';
import { SETTING_NAMES } from '../../src/platform/config/config.ts';
import { PROJECT } from '../machine/build.ts';
import { alertRulesPage } from '../reference/alert-rules-page.ts';
import { checksPage } from '../reference/checks-page.ts';
import { commandsPage } from '../reference/commands-page.ts';
import { findingsPage } from '../reference/findings-page.ts';
import { jobsPage } from '../reference/jobs-page.ts';
import { limitsPage } from '../reference/limits-page.ts';
import { metricsPage } from '../reference/metrics-page.ts';
import { promisesPage } from '../reference/promises-page.ts';
import { settingsPage } from '../reference/settings-page.ts';
import { forAllTests } from '../runner/set-up.ts';
import { startApp } from './app.ts';

describe('the reference', () => {
  const app = forAllTests(startApp);

  const PAGES: Readonly<Record<string, () => string | Promise<string>>> = {
    'alert-rules': alertRulesPage,
    checks: checksPage,
    commands: commandsPage,
    findings: findingsPage,
    jobs: jobsPage,
    limits: limitsPage,
    metrics: async () => metricsPage((await app.admin.get('/metrics').expect(200)).text),
    promises: promisesPage,
    settings: settingsPage,
  };

  it.each(Object.entries(PAGES))('has a current page %s; `npm run reference` writes it again', async (name, write) => {
    await expect(await write()).toMatchFileSnapshot(join(PROJECT, `docs/reference/${name}.md`));
  });

  it('gives the dashboard the titles of the steps', async () => {
    const names = [...STEPS.map(({ name }) => name), ...FORMER_STEPS.keys()].toSorted(new Intl.Collator('en').compare);
    const titles = JSON.stringify(Object.fromEntries(names.map((name) => [name, wordsFor(name).title])), null, 2);
    await expect(`${titles}\n`).toMatchFileSnapshot(join(PROJECT, 'web/words/service/steps.json'));
  });

  it('describes every setting', () => {
    const described = settingsPage().match(/(?<=^\| `)\w+(?=` \|.*\| \S.* \|$)/gm);
    expect(described?.toSorted()).toEqual(SETTING_NAMES.toSorted());
  });
});
