import { expect, it } from 'vitest';
import { guessFormat } from '../../../src/cli/receivers/prepare-receiver.ts';

it.each([
  ['https://hooks.slack.com/services/T0/B0/x', 'slack'],
  ['https://prod-1.westeurope.logic.azure.com:443/workflows/w?sig=x', 'teams'],
  ['https://a.b.environment.api.powerplatform.com/powerautomate/x', 'teams'],
  ['https://discord.com/api/webhooks/1/x', 'discord'],
  ['https://events.eu.pagerduty.com', 'pagerduty'],
  ['https://api.atlassian.com/jsm/ops/integration', 'jira'],
  [`https://chat.example/hooks/${'a1'.repeat(13)}`, 'mattermost'],
  ['https://ntfy.sh/noc', 'ntfy'],
  ['https://gotify.msp.example', 'gotify'],
  ['http://192.0.2.5:9093', 'alertmanager'],
  ['https://msp.zammad.com', 'zammad'],
  ['https://psa.example/hooks/umpire', undefined],
  ['https://psa.example/hooks.slack.com/services/x', undefined],
])('%s has the format %s', (url, format) => {
  expect(guessFormat(new URL(url))).toBe(format);
});
