import { describe, expect, it } from 'vitest';
import { runChecks, type CheckedNow } from '../../../../src/conformance/rules/check.ts';
import { INSTANCE_CHECKS } from '../../../../src/conformance/rules/instance-checks.ts';
import { keepChecks, type StoredCheck } from '../../../../src/conformance/rules/judge.ts';
import { checksOfQnetd, forCustomer } from '../../../../src/conformance/rules/qnetd-evidence.ts';
import { anyError } from '../../any-finding.ts';
import { arbiterSeen, certificate, instanceSeen, NOW, ofArbiter, ofInstance, rules, rulesetOf } from './seen.ts';

const NAME = 'north:5403';
const kept = (checked: readonly CheckedNow[]): readonly StoredCheck[] => keepChecks(NOW, checked, []).kept;
const codes = (checks: readonly StoredCheck[]): string[] => checks.map(({ code }) => code);

/** An instance with another customer's name and address in every possible place. */
const invaded = (): readonly CheckedNow[] => {
  const seen = instanceSeen({}, { ruleset: rules(rulesetOf([])) });
  if (seen.facts.clusters.kind !== 'known') throw new Error('no clients');
  const stranger = seen.facts.clusters.value.map((cluster) => ({
    ...cluster,
    name: 'globex',
    clients: cluster.clients.map((client) => ({
      ...client,
      address: '10.99.0.1',
      tls: { active: false, certificateVerified: false },
    })),
  }));
  const foreign = { subject: 'CN=globex', belongs: false } as const;
  return ofInstance({
    ...seen,
    facts: { ...seen.facts, clusters: { kind: 'known', value: [...seen.facts.clusters.value, ...stranger] } },
    database: {
      ...seen.database,
      certificates: [
        certificate(foreign),
        certificate({ ...foreign, nickname: 'globex CA', origin: 'foreign' }),
        certificate({ ...foreign, nickname: 'globex old', origin: 'stock' }),
      ],
    },
  });
};

describe('a customer’s view of the qnetd that serves it', () => {
  it('has every check of its own instance, but none of the host or of other instances', () => {
    const all = kept([...ofArbiter(arbiterSeen()), ...ofInstance(instanceSeen()), ...runElsewhere()]);
    expect(codes(checksOfQnetd(all, { name: NAME, isShared: false }))).toEqual(INSTANCE_CHECKS.map(({ code }) => code));
  });

  it('has only the process checks of a shared instance, which do not depend on other customers', () => {
    expect(codes(checksOfQnetd(kept(ofInstance(instanceSeen())), { name: NAME, isShared: true }))).toEqual([
      'tls_demanded',
      'client_certificates_demanded',
      'process_unprivileged',
      'trust_restorable',
      'database_ours',
      'no_stock_certificate',
      'server_certificate_valid',
      'runs_steadily',
      'qnetd_starts_at_boot',
    ]);
  });

  it('names no other customer, and has no fixes for the MSP’s host', () => {
    const all = kept(invaded());
    // Every check that could leak data has some to leak.
    const leaking = all.filter((check) => /globex|10\.99/.test(JSON.stringify(check)));
    expect(codes(leaking)).toEqual([
      'clients_verified',
      'clients_known',
      'database_ours',
      'no_stock_certificate',
      'server_certificate_valid',
      'port_open_to_nodes_only',
    ]);
    const visible = all.map(forCustomer);
    expect(JSON.stringify(visible)).not.toMatch(/globex|10\.99/);
    expect(visible.map(({ result }) => result)).toEqual(all.map(({ result }) => result));
    expect(new Set(visible.map(({ mend }) => mend))).toEqual(new Set([null]));
    expect(visible[0]?.evidence).toEqual(all[0]?.evidence);
  });

  it('says that the arbiter was unreachable, but leaves out the error message', () => {
    const unreachable = anyError('qnetd_not_understood', 'north', 'It printed "globex".');
    const [first] = kept(runChecks(INSTANCE_CHECKS, NAME, { unreachable })).map(forCustomer);
    expect(first?.evidence).toEqual({ finding: 'qnetd_not_understood' });
  });
});

const runElsewhere = (): readonly CheckedNow[] => runChecks(INSTANCE_CHECKS, 'north:5410', { seen: instanceSeen() });
