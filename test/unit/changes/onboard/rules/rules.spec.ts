import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from '../../../../../src/corosync/conf/parse.ts';
import { readConf } from '../../../../../src/corosync/conf/read.ts';
import type { Finding } from '../../../../../src/kernel/finding.ts';
import { CLUSTER_GATES } from '../../../../../src/changes/rules/gates/cluster-gates.ts';
import { CONFIG_GATES, KEPT_DEVICE_GATES } from '../../../../../src/changes/rules/gates/config-gates.ts';
import { HOST_GATES } from '../../../../../src/changes/rules/gates/host-gates.ts';
import { NODE_GATES } from '../../../../../src/changes/rules/gates/node-gates.ts';
import { seenArbiter, seenNodes } from '../../../../../src/changes/rules/gates/situation.ts';
import { INSTANCE_RULES } from '../../../../../src/changes/rules/gates/instance-rules.ts';
import {
  CONFIG_RULES,
  decideOnboarding,
  NODE_RULES,
  type OnboardingSituation,
} from '../../../../../src/changes/kinds/onboard/rules/decide.ts';
import { placeOf } from '../../../../../src/corosync/qnetd/instance-place.ts';
import { anyError } from '../../../any-finding.ts';
import { BROKEN, type Row } from './breaks.ts';
import { healthy, onArbiter, onNode } from './situations.ts';

const ROWS = Object.values(BROKEN).flat();
const broken = ({ wish, breaks }: Row): OnboardingSituation => breaks(healthy(wish));
const errorsOf = (findings: readonly Finding[]) => findings.filter(({ severity }) => severity === 'error');
const codesOf = (findings: readonly Finding[]) => findings.map(({ code }) => code);

describe.each(Object.entries(BROKEN))(
  'an onboarding is refused, and nothing decided, because of problems with %s (invariant 3)',
  (_, rows) => {
    it.each(rows)('$what: $code', (row) => {
      const { decision, findings } = decideOnboarding(broken(row));
      expect(codesOf(errorsOf(findings))).toContain(row.code);
      expect(decision).toBeNull();
    });
  },
);

it('an onboarding goes ahead with a warning if the router is a guest (invariant 38)', () => {
  const routers = [{ name: 'VM 100 on pve2', node: 'pve2', hardwareIds: [] }];
  const { decision, findings } = decideOnboarding(onNode(1, { routers })(onNode(2, { routers })(healthy())));
  expect(findings.filter(({ code }) => code === 'router_is_a_guest')).toMatchObject([{ severity: 'warning' }]);
  expect(decision).not.toBeNull();
});

describe('a refusal', () => {
  it.each(ROWS)('says once what to do and which host is affected: $what', (row) => {
    const errors = errorsOf(decideOnboarding(broken(row)).findings);
    const said = errors.map(({ code, subject, message }) => `${code} ${subject} ${message}`);
    expect(new Set(said).size).toBe(said.length);
    expect(errors.filter(({ subject, message }) => subject === '' || message === '')).toEqual([]);
  });

  it('lists all reasons, not only the first', () => {
    const situation = onArbiter({ isRoot: false })(onNode(1, { isRoot: false, machineId: null })(healthy()));
    expect(codesOf(errorsOf(decideOnboarding(situation).findings)).toSorted()).toEqual([
      'machine_id_missing',
      'missing_rights',
      'missing_rights',
    ]);
  });
});

/** Rules by group; each says whether it objects to a situation. */
const RULES: Record<
  keyof typeof BROKEN,
  readonly { because: string; speaks: (situation: OnboardingSituation) => boolean }[]
> = {
  hosts: HOST_GATES.map(({ because, check }) => ({
    because,
    speaks: ({ nodes, arbiter }) => {
      const seen = [...seenNodes(nodes).map(({ facts }) => facts), seenArbiter(arbiter)];
      return seen.some((facts) => facts !== null && check(facts, 'host') !== null);
    },
  })),
  nodes: [...NODE_GATES, ...NODE_RULES].map(({ because, check }) => ({
    because,
    speaks: (situation) => seenNodes(situation.nodes).some((node) => check(node, situation) !== null),
  })),
  clusters: [...CLUSTER_GATES, ...INSTANCE_RULES].map(({ because, check }) => ({
    because,
    speaks: (situation) => check(situation).length > 0,
  })),
  configs: [...CONFIG_GATES, ...KEPT_DEVICE_GATES, ...CONFIG_RULES].map(({ because, check }) => ({
    because,
    speaks: (situation) => {
      const conf = parse(atob(seenNodes(situation.nodes)[0]?.facts.config ?? ''));
      const view = conf.ok ? readConf(conf.value) : null;
      return conf.ok && view?.ok === true && check({ conf: conf.value, view: view.value }, situation).length > 0;
    },
  })),
};

describe.each(Object.keys(RULES) as (keyof typeof RULES)[])('every rule of %s', (kind) => {
  it('is violated by its own row, so that none is untested', () => {
    const untested = RULES[kind].filter(({ speaks }) => !BROKEN[kind].some((row) => speaks(broken(row))));
    expect(untested.map(({ because }) => because)).toEqual([]);
  });

  it('reports nothing for healthy situations', () => {
    const situations = [2, 3, 4, 8].flatMap((nodeCount) => [
      healthy({ nodeCount }),
      healthy({ nodeCount, kind: 'pve' }),
    ]);
    const loud = RULES[kind].filter(({ speaks }) => situations.some(speaks));
    expect(loud.map(({ because }) => because)).toEqual([]);
  });

  it('states its rationale', () => {
    expect(RULES[kind].filter(({ because }) => because.length < 20)).toEqual([]);
  });
});

it('the rows cover every obstacle in corosync.conf itself', () => {
  const source = readFileSync(new URL('../../../../../src/corosync/conf/check.ts', import.meta.url), 'utf8');
  const codes = [...source.matchAll(/code: '([a-z_]+)'/g)].map(([, code]) => code);
  expect(codes.length).toBeGreaterThan(9);
  expect(codes.filter((code) => !ROWS.some((row) => row.code === code))).toEqual([]);
});

describe('a host that cannot be probed', () => {
  const unreachable = anyError('ssh_connect_timeout', '10.77.1.2', 'It did not answer.');

  it('causes a refusal with the probe’s error if it is a node', () => {
    const situation = healthy();
    const nodes = situation.nodes.map((node, index) => (index === 1 ? { ...node, found: { unreachable } } : node));
    const { decision, findings } = decideOnboarding({ ...situation, nodes });
    expect(errorsOf(findings)).toEqual([unreachable]);
    expect(decision).toBeNull();
  });

  it('causes a refusal if it is the arbiter', () => {
    const situation = healthy();
    const arbiter = { ...situation.arbiter, found: { unreachable } };
    expect(errorsOf(decideOnboarding({ ...situation, arbiter }).findings)).toEqual([unreachable]);
  });

  it('leaves no forecast when no node at all was seen', () => {
    const situation = healthy();
    const nodes = situation.nodes.map((node) => ({ ...node, found: { unreachable } }));
    expect(decideOnboarding({ ...situation, nodes })).toEqual({
      decision: null,
      findings: [unreachable, unreachable],
      quorum: null,
    });
  });
});

describe('a host with a pending reboot', () => {
  it('is reported but blocks nothing', () => {
    const situation = onNode(2, { signs: [{ kind: 'reboot-required', detail: '/run/reboot-required' }] })(healthy());
    const { decision, findings } = decideOnboarding(situation);
    expect(findings).toContainEqual(expect.objectContaining({ code: 'reboot_required', severity: 'warning' }));
    expect(decision).not.toBeNull();
  });
});

describe('the finding for a host', () => {
  it('probed without root is the missing privilege, not read-only file systems', () => {
    const signs = [{ kind: 'read-only', detail: '/etc/corosync' } as const];
    const { findings } = decideOnboarding(onNode(2, { isRoot: false, signs })(healthy()));
    expect(codesOf(errorsOf(findings))).toEqual(['missing_rights']);
  });

  it('with a hung corosync is just that, with no confusing findings about missing output', () => {
    const unreadable = { kind: 'unknown', finding: anyError('quorumtool_unreadable', '', 'exit code 137') } as const;
    const signs = [{ kind: 'hung', detail: 'corosync' } as const];
    const { findings } = decideOnboarding(onNode(2, { quorum: unreadable, runningVersion: null, signs })(healthy()));
    expect(codesOf(errorsOf(findings))).toEqual(['corosync_hung', 'versions_differ']);
  });
});

describe('the boundaries of the rules', () => {
  const decides = (situation: OnboardingSituation) => decideOnboarding(situation).decision !== null;

  it('a clock may be off by 30 s, either way, and no more (invariant 19)', () => {
    expect(decides(onNode(1, { clockOffsetMs: 30_000 })(healthy()))).toBe(true);
    expect(decides(onArbiter({ clockOffsetMs: -30_000 })(healthy()))).toBe(true);
    expect(decides(onNode(1, { clockOffsetMs: -30_001 })(healthy()))).toBe(false);
    expect(decides(onArbiter({ clockOffsetMs: 30_001 })(healthy()))).toBe(false);
  });

  it('50 MiB are enough, and a host that does not report its free space is not refused for it', () => {
    expect(decides(onNode(1, { freeKiB: 51_200 })(healthy()))).toBe(true);
    expect(decides(onNode(1, { freeKiB: null })(healthy()))).toBe(true);
  });

  it('two hosts without a machine id are not mistaken for one machine', () => {
    const situation = onNode(1, { machineId: null })(onNode(2, { machineId: null })(healthy()));
    expect(codesOf(decideOnboarding(situation).findings)).not.toContain('same_machine');
  });

  it('a cluster list that disagrees with qnetd’s count is reported but blocks nothing: a client may just have connected', () => {
    const { found } = healthy().arbiter;
    if (!('facts' in found) || found.facts.status.kind !== 'known') throw new Error('the arbiter was not seen');
    const status = { ...found.facts.status, value: { ...found.facts.status.value, connectedClusters: 2 } };
    const { decision, findings } = decideOnboarding(onArbiter({ status })(healthy()));
    expect(findings).toContainEqual(
      expect.objectContaining({ code: 'qnetd_list_contradicts_status', severity: 'warning' }),
    );
    expect(decision).not.toBeNull();
  });

  it('an unparsable line of the list is only quoted for a dedicated qnetd', () => {
    const finding = anyError('qnetd_unreadable', '', 'It said "Cluster of a neighbour".', {
      seen: 'Cluster of a neighbour',
    });
    const situation = onArbiter({ clusters: { kind: 'unknown', finding } })(healthy());
    const alone = {
      ...situation,
      arbiter: { ...situation.arbiter, place: placeOf({ customerId: 'acme', port: 5410 }) },
    };
    expect(JSON.stringify(decideOnboarding(situation).findings)).not.toContain('neighbour');
    expect(decideOnboarding(alone).findings).toContainEqual({ ...finding, subject: 'north' });
  });
});
