/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { ARBITER_SECTIONS, DROP, port, rulesetOf, source } from '../../unit/conformance/rules/seen.ts';
import { without, type ShownConformance } from '../conformance/conformance-app.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { sourcesOf, startWellApp } from '../votes/sources.ts';
import { created, type JobsApp } from './jobs-app.ts';

const NODES = [addressOf(1), addressOf(2)];
const TRANSLATION = '198.51.100.4';
const NAMED = '203.0.113.7';
/** The source address of the process that installed the firewall. The probing process has a different one. */
const OTHER_PROCESS = '10.77.0.9';

let app: JobsApp;
const { saying, keep } = sourcesOf(() => app);

beforeEach(async () => {
  app = await startWellApp();
  rulesAdmit();
  app.hosts.before('put-firewall.sh', () => told(`service ${OTHER_PROCESS}\n`));
  app.hosts.before('admit-nodes.sh', () => told(`service ${OTHER_PROCESS}\n`));
});
afterEach(() => app.close());

/** The arbiter has nft rules that admit only these addresses to the port. */
const rulesAdmit = (...addresses: readonly string[]): void => {
  const closed = { match: { op: '==', left: { meta: { key: 'nfproto' } }, right: 'ipv6' } };
  app.hosts.printed.set(ARBITER_ADDRESS, {
    ...without(ARBITER_SECTIONS, 'clock', 'machine', 'addresses'),
    packages: told('corosync-qnetd installed 3.0.3-1\nlibnss3-tools installed 1.0\nnftables installed 1.0\n'),
    ruleset: told(
      rulesetOf([
        [port(5403), source('!=', { set: addresses }), DROP],
        [closed, port(5403), DROP],
      ]),
    ),
  });
};

/** The admitted addresses after a job with these options. */
const put = async (options: object = {}): Promise<readonly string[]> => {
  const { arbiterId, admin, hosts } = app;
  const id = await created(admin, '/v1/jobs', { kind: 'firewall', arbiterId, options }, 202);
  expect(await app.ended(id)).toMatchObject({ state: 'done' });
  const call = hosts.calls.findLast(({ script }) => script === 'put-firewall.sh');
  expect(call?.args).not.toContain('keep');
  return String(call?.payload['PAYLOAD_ADMITTED']).split('\n');
};

/** The nodes connect through NAT, then their link goes down. */
const loseTranslatedLine = async (): Promise<void> => {
  app.clock.advance(SECOND_MS);
  await keep(
    await saying('arbiter', ({ clients = '', ...outputs }) => ({
      ...outputs,
      clients: NODES.reduce((text, address) => text.replaceAll(`:${address}:`, `:${TRANSLATION}:`), clients),
    })),
  );
  for (const node of app.hosts.cluster.nodes) app.hosts.cluster.disconnected.add(node.id);
};

const portCheck = async () => {
  const shown = await app.admin.post(`/v1/arbiters/${app.arbiterId}/conformance`).send({}).expect(200);
  return (shown.body as ShownConformance).checks.find(({ code }) => code === 'port_open_to_nodes_only');
};

describe('a firewall installed while a customer’s link is down', () => {
  it('admits the nodes’ last source address, and conforms', async () => {
    await loseTranslatedLine();
    expect(await put()).toEqual([...NODES, TRANSLATION]);
    rulesAdmit(...NODES, TRANSLATION, OTHER_PROCESS);
    expect(await portCheck()).toMatchObject({ result: 'met' });
  });
});

describe('an address that a user has named', () => {
  it('stays admitted when the job is repeated without it, and conforms, until it is removed from the list', async () => {
    expect(await put({ admit: [NAMED] })).toEqual([...NODES, NAMED]);
    expect(await put()).toEqual([...NODES, NAMED]);
    const shown = await app.admin.get(`/v1/arbiters/${app.arbiterId}`).expect(200);
    expect(shown.body).toMatchObject({ instances: [{ firewalled: true, admit: [NAMED] }] });
    rulesAdmit(...NODES, NAMED, OTHER_PROCESS);
    expect(await portCheck()).toMatchObject({ result: 'met' });
    expect(await put({ admit: [] })).toEqual(NODES);
    expect(await portCheck()).toMatchObject({ result: 'failed', evidence: { admits: [`${NAMED} over IPv4`] } });
  });

  it('may be a range, and may be added to the list', async () => {
    await put({ admit: ['203.0.113.0/24'] });
    expect(await put({ alsoAdmit: ['2001:DB8::/32'] })).toEqual([...NODES, '2001:db8::/32', '203.0.113.0/24']);
    rulesAdmit(...NODES, NAMED, OTHER_PROCESS);
    expect(await portCheck()).toMatchObject({ result: 'met' });
    const request = { kind: 'firewall', arbiterId: app.arbiterId, options: { alsoAdmit: [`${NAMED}/24`] } };
    await app.admin.post('/v1/jobs').send(request).expect(400);
  });

  it('is admitted and recorded again if the job that removes it is undone', async () => {
    await put({ admit: [NAMED] });
    const { arbiterId, admin, hosts } = app;
    hosts.before('put-firewall.sh', () => refusing('firewall_not_put'));
    const options = { admit: ['203.0.113.8'] };
    const id = await created(admin, '/v1/jobs', { kind: 'firewall', arbiterId, options }, 202);
    expect(await app.ended(id)).toMatchObject({ state: 'undone' });
    const added = hosts.calls.findLast(({ script }) => script === 'admit-nodes.sh');
    expect(added?.payload).toEqual({ PAYLOAD_ADMITTED: NAMED });
    const shown = await admin.get(`/v1/arbiters/${arbiterId}`).expect(200);
    expect(shown.body).toMatchObject({ instances: [{ admit: [NAMED] }] });
  });
});
