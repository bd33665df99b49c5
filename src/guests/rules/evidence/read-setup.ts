import {
  NEED_KINDS,
  type Guest,
  type HaResource,
  type HaRule,
  type Mapping,
  type Need,
  type ReplicationJob,
  type Setup,
  type Storage,
} from './evidence.ts';
import { byId, NO_FACT, type Fact, type Facts } from './facts.ts';

const GUEST_ID = /^[1-9]\d{0,8}$/;
/** Proxmox VE allows only DNS names, and ignores any other. */
const GUEST_NAME = /^[a-z\d][a-z\d.-]*$/i;
/** It becomes part of a command. */
export const NODE_NAME = /^[a-z\d][\w.-]{0,62}$/i;
const DEFAULT_MEMORY_MIB = 512;
const LONGEST_NAME = 100;

const nameIn = (text: string): string => text.slice(0, LONGEST_NAME);

/** @returns null for a value that is not a number */
const numberOr = (fact: Fact, key: string, fallback: number): number | null =>
  fact.text(key) === null ? fallback : fact.number(key);

const processorsOf = (fact: Fact): number | null => {
  const sockets = numberOr(fact, 'sockets', fact.number('smp') ?? 1);
  const cores = numberOr(fact, 'cores', 1);
  return sockets === null || cores === null ? null : sockets * cores;
};

const needOf = (fact: Fact): Need => {
  const name = fact.text('storage') ?? fact.text('name');
  return {
    key: nameIn(fact.text('key') ?? '?'),
    kind: NEED_KINDS.find((kind) => kind === fact.text('kind')) ?? 'unknown',
    name: name && nameIn(name),
    base: fact.text('base'),
    isReplicated: fact.text('replicate') !== '0',
    isShared: fact.isOn('shared'),
  };
};

const resourceOf = (resource: Fact | undefined, type: string, service: Fact = NO_FACT): HaResource | null => {
  const requested = resource?.text('state') ?? 'started';
  if (!resource || requested === 'ignored') return null;
  const isUnderstood = !resource.isOn('invalid') && resource.text('type') === type;
  return {
    requested: requested === 'enabled' ? 'started' : nameIn(requested),
    state: isUnderstood ? service.text('state') : 'invalid',
  };
};

const guestsIn = (facts: Facts): Guest[] => {
  const [statuses, resources, services] = [byId(facts('status')), byId(facts('resource')), byId(facts('service'))];
  const needs = Map.groupBy(facts('need'), ({ id }) => id);
  const valid = facts('guest').filter((fact) => GUEST_ID.test(fact.id) && NODE_NAME.test(fact.text('node') ?? ''));
  return [...byId(valid).values()].map((fact): Guest => {
    const [name, state] = [fact.text('name') ?? '', statuses.get(fact.id)?.text('state') ?? null];
    const type = fact.text('type') === 'ct' ? 'ct' : 'vm';
    return {
      id: Number(fact.id),
      type,
      name: GUEST_NAME.test(name) ? nameIn(name) : null,
      node: fact.text('node') ?? '',
      isRunning: state === null ? null : state !== 'stopped',
      memoryMiB: numberOr(fact, 'memory', DEFAULT_MEMORY_MIB),
      processors: processorsOf(fact),
      cpuType: fact.text('cpu'),
      hasCpuFlags: fact.isOn('flags'),
      qemu: fact.text('qemu'),
      hasRevision: fact.isOn('revised'),
      isLocked: fact.isOn('locked'),
      startsAtBoot: fact.isOn('onboot'),
      needs: (needs.get(fact.id) ?? []).map(needOf),
      hardware: fact.number('hardware'),
      ha: resourceOf(resources.get(fact.id), type, services.get(fact.id)),
    };
  });
};

const storageOf = (fact: Fact): Storage => ({
  id: fact.id,
  type: fact.isOn('invalid') ? 'invalid' : (fact.text('type') ?? 'invalid'),
  isDeclaredShared: fact.isOn('shared'),
  isDisabled: fact.isOn('disable'),
  nodes: fact.text('nodes') === null || fact.id === 'local' ? null : fact.list('nodes'),
  servers: fact.list('servers'),
  base: fact.text('base'),
});

/** Proxmox VE adds it if storage.cfg lacks it. */
const LOCAL: Storage = { ...storageOf(NO_FACT), id: 'local', type: 'dir' };

const storagesIn = (facts: Facts): Storage[] => {
  const storages = facts('storage').map(storageOf);
  return storages.some(({ id }) => id === LOCAL.id) ? storages : [LOCAL, ...storages];
};

const nodesOf = (fact: Fact): HaRule['nodes'] =>
  fact.list('nodes').map((item) => {
    const [name = '', priority] = item.split(':');
    return { name, priority: Number(priority) || 0 };
  });

const kindOf = (rule: Fact): HaRule['kind'] => {
  const kind = `${rule.text('type')} ${rule.text('affinity')}`;
  if (rule.isOn('invalid')) return 'unknown';
  if (/^node-affinity (?:null|positive|negative)$/.test(kind)) return 'nodes';
  if (kind === 'resource-affinity positive') return 'together';
  return kind === 'resource-affinity negative' ? 'apart' : 'unknown';
};

const ruleOf = (fact: Fact): HaRule => ({
  name: nameIn(fact.id),
  kind: kindOf(fact),
  guestIds: [...new Set(fact.list('resources').map((item) => Number(item.replace(/^(?:vm|ct):/, '')) || 0))],
  nodes: nodesOf(fact),
  isStrict: fact.isOn('strict'),
  avoidsNodes: kindOf(fact) === 'nodes' && fact.text('affinity') === 'negative',
});

/** As `migrate_groups_to_rules` in PVE::HA::Groups. */
const groupRulesIn = (facts: Facts): HaRule[] => {
  const members = Map.groupBy(facts('resource'), (resource) => resource.text('group'));
  return [...byId(facts('group')).values()].map((group) => ({
    name: nameIn(group.id),
    kind: group.isOn('invalid') ? 'unknown' : 'nodes',
    guestIds: (members.get(group.id) ?? []).map(({ id }) => Number(id) || 0),
    nodes: nodesOf(group),
    isStrict: group.isOn('restricted'),
  }));
};

const jobOf = (fact: Fact): ReplicationJob => ({
  guestId: Number.parseInt(fact.id, 10) || 0,
  nodes: [...fact.list('source'), ...fact.list('target')],
  schedule: fact.text('schedule'),
  isDisabled: fact.isOn('disable'),
});

const mappingsIn = (facts: Facts): Mapping[] =>
  (['pci', 'usb', 'directory'] as const).flatMap((kind) =>
    facts(kind).map((fact) => ({ kind, name: fact.id, nodes: fact.list('nodes') })),
  );

export const setupIn = (facts: Facts): Setup => ({
  guests: guestsIn(facts).toSorted((a, b) => a.id - b.id),
  storages: storagesIn(facts),
  cephMonitors: facts('ceph').flatMap((fact) => fact.list('servers')),
  rules: [
    ...facts('rule')
      .filter((rule) => !rule.isOn('disable'))
      .map(ruleOf),
    ...groupRulesIn(facts),
  ],
  jobs: facts('job')
    .filter((job) => job.text('remove_job') === null && !job.isOn('invalid'))
    .map(jobOf),
  mappings: mappingsIn(facts),
  isHaDisarmed: facts('manager').some((manager) => manager.isOn('disarmed')),
});
