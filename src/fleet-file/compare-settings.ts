import { mayDo } from '../access/rules/permission.ts';
import { newRuleSettings } from '../alerts/alert-rules.schema.ts';
import { requireSettable } from '../alerts/alert-rules.ts';
import { alertRule, type RuleSettings } from '../alerts/rules/rule.ts';
import { settingsOf } from '../alerts/rules/settings.ts';
import { newWebhook, webhookChange } from '../delivery/webhooks.schema.ts';
import { versionTag } from '../kernel/expected-version.ts';
import { info } from '../kernel/finding.ts';
import { parseJson } from '../kernel/json.ts';
import { newPolicy } from '../renewal/renewal-policies.schema.ts';
import { checkPolicy } from '../renewal/renewal-policies.ts';
import { differences, valuesText, type Comparison } from './comparison.ts';
import type { Fleet, FleetEntry } from './fleet-file.schema.ts';
import { onlyOnce } from './match-records.ts';

export const compareWebhooks = (fleet: Comparison, { webhooks }: Fleet): void =>
  fleet.each('webhooks', webhooks, (webhook) => {
    // Nobody else may see them, so not even a plan is possible.
    if (!mayDo(fleet.caller.scopes, 'admin')) throw fleet.refusal('Webhooks need a token with the scope admin.');
    compareWebhook(fleet, webhook);
  });

const compareWebhook = (fleet: Comparison, wanted: FleetEntry<'webhooks'>): void => {
  const { caller, use } = fleet;
  const { name, url, format, credential, events, enabled, monthlyTest } = wanted;
  const what = `webhook ${name}`;
  const owner = fleet.owner(wanted.customer);
  const present = fleet.stored(fleet.state.webhooks, owner, wanted);
  const state = enabled === undefined ? undefined : enabled ? ('active' as const) : ('disabled' as const);
  const options = wanted.options && {
    ...wanted.options,
    template: wanted.options.template === undefined ? undefined : parseJson(wanted.options.template),
  };
  const settings = { events, format, options, credential, monthlyTest };
  if (present) {
    const textOf = (some: typeof options | typeof present.options) =>
      some &&
      JSON.stringify({ template: some.template, header: some.header, group: some.group, requester: some.requester });
    const isOtherCredential = credential !== undefined && !use.webhooks.hasCredential(present, credential);
    const href = url && (URL.parse(url)?.href ?? url);
    const given = { url: href, events, state, format, monthlyTest, options: textOf(options) };
    const differing = differences(given, { ...present, options: textOf(present.options) });
    return fleet.change(what, isOtherCredential ? [...differing, 'credential'] : differing, {
      needs: 'admin',
      schema: webhookChange,
      body: () => ({ ...settings, url, state }),
      check: async (change) => use.webhooks.check.ofChange(await use.webhooks.get(caller, present.id), change),
      send: (change) => use.webhooks.change(caller, present.id, versionTag(present.version), change),
    });
  }
  if (url === undefined)
    throw fleet.refusal(
      `The webhook "${name}" is new, and an export has no URLs. Add its url. The command also reads it from a urlFile.`,
    );
  fleet.add(what, {
    needs: 'admin',
    schema: newWebhook,
    body: () => ({ ...settings, name, url, customerId: owner?.id }),
    check: (body) => use.webhooks.check.ofNew(caller, body),
    send: async (body) => {
      const { id, version } = (await use.webhooks.create(caller, body)).webhook;
      fleet.findings.push(info('fleet_secret_hidden', name, { webhookId: id }));
      if (state === 'disabled') await use.webhooks.change(caller, id, versionTag(version), { state });
    },
  });
};

const forWhom = (customer: string | undefined): string => (customer === undefined ? '' : ` of ${customer}`);

const twice = (what: string) => (): string => `Both set the ${what}. Keep one of them.`;

export const compareRenewalPolicies = (fleet: Comparison, { renewalPolicies }: Fleet): void => {
  const stored = new Map(fleet.state.rows.renewalPolicies.map((one) => [`${one.kind} ${one.customerId}`, one]));
  const once = onlyOnce(fleet);
  fleet.each('renewalPolicies', renewalPolicies, (wanted) => {
    const { certificates: kind, customer, validityMinutes, renewBeforeMinutes = null } = wanted;
    const what = `renewal policy for ${kind} certificates${forWhom(customer)}`;
    const owner = fleet.owner(customer);
    const key = `${kind} ${owner?.id ?? null}`;
    once(key, what, twice(what));
    const present = stored.get(key);
    const settings = { validityMinutes, renewBeforeMinutes };
    const policyKey = () => ({ kind, customerId: owner?.id ?? null });
    const ifMatch = versionTag(present?.version ?? 0);
    const request = {
      needs: 'admin' as const,
      schema: newPolicy,
      body: () => settings,
      check: () => checkPolicy(policyKey(), settings),
      send: () => fleet.use.renewalPolicies.set(fleet.caller, policyKey(), settings, ifMatch),
    };
    if (present) fleet.change(what, differences(settings, present), request);
    else fleet.add(what, request, valuesText(settings));
  });
};

/** A field that the file leaves out keeps the value in force, which a customer may get from an entry for everybody. */
export const compareAlertRules = (fleet: Comparison, { alertRules }: Fleet): void => {
  const stored = new Map(fleet.state.rows.alertRules.map((one) => [`${one.rule} ${one.customerId}`, one]));
  const forEverybody = new Map<string, RuleSettings>();
  const once = onlyOnce(fleet);
  const compare = ({ rule, customer, ...given }: FleetEntry<'alertRules'>): void => {
    const what = `alert rule ${rule}${forWhom(customer)}`;
    const owner = fleet.owner(customer);
    const key = `${rule} ${owner?.id ?? null}`;
    once(key, what, twice(what));
    const present = stored.get(key);
    const inForce = present ?? forEverybody.get(rule) ?? stored.get(`${rule} null`) ?? alertRule(rule);
    const settings = { ...settingsOf(inForce), ...given };
    if (!owner) forEverybody.set(rule, settings);
    const ifMatch = versionTag(present?.version ?? 0);
    const request = {
      needs: 'admin' as const,
      schema: newRuleSettings,
      body: () => settings,
      check: () => requireSettable(fleet.caller, rule, owner?.id ?? null),
      send: () => fleet.use.alertRules.set(fleet.caller, rule, owner?.id ?? null, settings, ifMatch),
    };
    if (present) fleet.change(what, differences(given, present), request);
    else fleet.add(what, request, valuesText(settings));
  };
  for (const isOwn of [false, true])
    fleet.each('alertRules', alertRules, (wanted) => {
      if ((wanted.customer !== undefined) === isOwn) compare(wanted);
    });
};
