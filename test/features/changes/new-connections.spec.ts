import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { StepFailure } from '../../../src/changes/engine/step.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { dryRun, startOnboardedApp } from './jobs-app.ts';

const app = forEachTest(() => startOnboardedApp());
const SECOND = addressOf(2);
const DROPPED = `failed\nno connection to ${ARBITER_ADDRESS}:5403: Connection timed out\n`;
const EXPIRED = 'closed\ntstclnt: authentication of server cert failed: SEC_ERROR_EXPIRED_CERTIFICATE\n';
const NO_TOOL = 'failed\ntstclnt is not installed\n';
const CLOSED = { code: 'arbiter_port_closed', subject: SECOND, message: expect.stringContaining('port 5403') };

const trialSays = (printed: string): void => app.hosts.before('try-certificate.sh', () => told(printed), SECOND);
const portDrops = (): void => app.hosts.before('try-port.sh', () => told('timeout 40000\n'), SECOND);
const loseSecond = (script: string): void =>
  app.hosts.before(script, () => Promise.reject(new SshFailure('ssh_connect_timeout', SECOND as never)), SECOND);
const plan = () => dryRun(app, { kind: 'rotate', arbiterId: app.arbiterId });
const rotate = async () => app.ended(await app.rotateServer());
const scripts = (): string[] => app.hosts.changes.map(({ script }) => script);
/** No real qnetd is listening. */
const probe = () => vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do');

beforeEach(() => void probe().mockResolvedValue(null));

describe('a daemon that might not start again (invariant 52)', () => {
  const lacksProgram = (address: string): void =>
    void app.hosts.printed.set(address, { unitNeeds: told('program-missing its program /gone is missing\n') });

  it.each([ARBITER_ADDRESS, addressOf(2)])('on %s is not ended for the rotation of the arbiter', async (address) => {
    lacksProgram(address);
    const findings = [{ code: 'might_not_start', message: expect.stringContaining('/gone is missing. Put') }];
    expect(await plan()).toMatchObject({ allowed: false, findings });
  });

  it('is not held if that happens after the plan', async () => {
    app.hosts.before('build-database.sh', () => lacksProgram(addressOf(2)));
    expect(await rotate()).toMatchObject({ state: 'done' });
    expect(scripts()).not.toContain('hold-device.sh');
  });

  it.each([
    ['restart', false],
    ['handshake', true],
  ])('allows a rotation of its cluster by %s: %s', async (proof, allowed) => {
    lacksProgram(addressOf(2));
    const request = { kind: 'rotate', clusterId: app.clusterId, options: { proof }, dryRun: true };
    expect((await app.admin.post('/v1/jobs').send(request)).body).toMatchObject({ allowed });
  });
});

describe('a restart of qnetd (invariant 52)', () => {
  it('is refused, with the node and the port, if a new connection is dropped', async () => {
    trialSays(DROPPED);
    expect(await plan()).toMatchObject({ allowed: false, findings: [CLOSED] });
  });

  it.each(['failed\nno answer within 10 seconds\n', 'closed\nSSL_ERROR_BAD_CERT_ALERT\n'])(
    'is refused if the handshake ends with %j',
    async (printed) => {
      trialSays(printed);
      expect(await plan()).toMatchObject({ allowed: false, findings: [{ ...CLOSED, code: 'handshake_failed' }] });
    },
  );

  it('is refused if the node is lost during its trial', async () => {
    loseSecond('try-certificate.sh');
    expect(await plan()).toMatchObject({ allowed: false, findings: [{ code: 'ssh_connect_timeout' }] });
  });

  it('does not happen if the port is closed after the plan', async () => {
    app.hosts.before('build-database.sh', () => trialSays(DROPPED));
    expect(await rotate()).toMatchObject({ state: 'undone', finding: CLOSED });
    expect(app.hosts.cluster.qnetd.restarts).toBe(0);
    expect(scripts()).not.toContain('hold-device.sh');
  });

  it('does not happen without a hand-over either', async () => {
    app.hosts.before('prepare-device.sh', () => {
      trialSays(DROPPED);
      return refusing('run_not_written');
    });
    expect(await rotate()).toMatchObject({ state: 'undone', finding: CLOSED });
    expect(app.hosts.cluster.qnetd.restarts).toBe(0);
  });

  it('is not repeated by an undo while the port is closed', { tags: 'thorough' }, async () => {
    probe().mockImplementation(() => {
      trialSays(DROPPED);
      return Promise.reject(new StepFailure(anyError('arbiter_certificate_differs', 'north', 'Another one is shown.')));
    });
    expect(await rotate()).toMatchObject({ state: 'frozen', finding: { params: { cause: CLOSED.code } } });
    expect(app.hosts.cluster.qnetd.restarts).toBe(1);
  });

  it.each([EXPIRED, 'closed\nSSL_ERROR_UNKNOWN_CA_ALERT\n', NO_TOOL])(
    'happens without ending a device if the handshake ends with %j',
    async (printed) => {
      trialSays(printed);
      expect(await rotate()).toMatchObject({ state: 'done' });
      expect(scripts()).not.toContain('hold-device.sh');
    },
  );

  it('is refused if the certificate has only expired by the wrong clock of a node', async () => {
    trialSays(EXPIRED);
    app.hosts.printed.set(SECOND, { clock: told(`${app.clock.now() - 86_400_000}\n`) });
    expect(await plan()).toMatchObject({ allowed: false, findings: [{ code: 'handshake_failed' }] });
  });

  it('is refused if a node that cannot make a handshake cannot reach the port', async () => {
    trialSays(NO_TOOL);
    portDrops();
    expect(await plan()).toMatchObject({ allowed: false, findings: [CLOSED] });
  });

  it('does not wait for a node that has no connection to lose', async () => {
    trialSays(DROPPED);
    app.hosts.cluster.disconnected.add(2);
    expect(await rotate()).toMatchObject({ state: 'done' });
  });

  it('does not wait for a node that Umpire cannot reach', async () => {
    ['look-gates.sh', 'try-certificate.sh'].forEach(loseSecond);
    expect(await rotate()).toMatchObject({ state: 'done' });
  });
});

it('restarts no device that could not connect again (invariant 52)', async () => {
  portDrops();
  expect(await app.ended(await app.rotate({ proof: 'restart' }))).toMatchObject({ state: 'undone', finding: CLOSED });
  expect(app.hosts.cluster.node(SECOND).restarts).toBe(0);
});

describe('a job that was undone', () => {
  const failAfter = (harm: () => unknown) => {
    app.hosts.before('build-database.sh', () => {
      harm();
      return refusing('fenced');
    });
    return rotate();
  };

  it('has restored everything if the nodes have their votes', async () => {
    expect(await failAfter(() => null)).toMatchObject({ state: 'undone', isVoteMissing: false });
  });

  it('names a node whose vote is missing, beside its reason (invariant 52)', { timeout: 120_000 }, async () => {
    const message = expect.stringContaining('the vote is missing on');
    const job = await failAfter(() => (app.hosts.cluster.node(SECOND).runsDevice = false));
    expect(job).toMatchObject({ state: 'undone', isVoteMissing: true, finding: { code: 'fenced', message } });
  });

  it('does not vouch for a node that it cannot read', async () => {
    const job = await failAfter(() => loseSecond('look-gates.sh'));
    expect(job).toMatchObject({ isVoteMissing: true, finding: { params: { notRead: [expect.any(String)] } } });
  });
});
