import { expect } from 'vitest';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import { readSections, type Sections } from '../../../src/corosync/facts/sections.ts';
import { instant } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import type { Payload, Script } from '../../../src/platform/ssh/script.ts';
import type { SshConnection, SshTarget } from '../../../src/platform/ssh/ssh.ts';
import { addressOf, ARBITER_ADDRESS } from '../../features/fake-cluster.ts';
import { FakeHosts } from '../../features/fake-hosts.ts';
import { NONCE } from '../corosync/facts/frames.ts';
import type { Sandbox } from '../corosync/scripts/sandbox/sandbox.ts';
import { fakeArbiterState, fakeNodeState } from './fake-state.ts';
import { buildArbiter } from './real-arbiter.ts';
import { buildNode } from './real-node.ts';
import type { Call, HostState, SharedCase, Step } from './case.ts';

export type Side = 'fake' | 'real';
export type Setup = Pick<SharedCase<unknown>, 'nodeCount' | 'given' | 'earlier' | 'nss'>;

/** Longer than any test. */
const FOR_EVER_MS = 600_000;

/** A fake host and a real one in the same state, which get the same calls. */
export class TwinHosts {
  private constructor(
    readonly hosts: FakeHosts,
    private readonly sandbox: Sandbox,
    private readonly address: string,
    private readonly stateOf: Record<Side, () => HostState | Promise<HostState>>,
  ) {}

  private login: SshConnection | undefined;

  /** What each has been asked and has printed last. */
  private readonly last: Record<Side, { previous?: Call; printed: string }> = {
    fake: { printed: '' },
    real: { printed: '' },
  };

  static async build(role: 'node' | 'arbiter', sandbox: Sandbox, setup: Setup): Promise<TwinHosts> {
    const { nodeCount = 2, given = [], earlier = [], nss = false } = setup;
    const hosts = new FakeHosts(nodeCount, { now: () => instant(0) });
    const node = hosts.cluster.node(addressOf(1));
    for (const change of given) change(hosts, node);
    const twins =
      role === 'node'
        ? new TwinHosts(hosts, sandbox, node.address, {
            fake: () => fakeNodeState(hosts, node),
            real: buildNode(sandbox, hosts, node, nss),
          })
        : new TwinHosts(hosts, sandbox, ARBITER_ADDRESS, {
            fake: () => fakeArbiterState(hosts),
            real: await buildArbiter(sandbox, hosts, nss),
          });
    for (const step of earlier)
      for (const side of SIDES) {
        const output = await twins.change(side, await twins.callFor(side, step));
        expect(output, `${step.script.name} on the ${side} host`).toMatchObject({ exitCode: 0 });
      }
    return twins;
  }

  async state(side: Side): Promise<HostState> {
    return this.stateOf[side]();
  }

  /** The two calls differ only if they depend on the key that a host has made. */
  async callFor(side: Side, step: Step): Promise<Call> {
    if (!('prepare' in step)) return step;
    const { args, payload = {} } = await step.prepare({ cluster: this.hosts.cluster, ...this.last[side] });
    return { script: step.script, args: args.map(String), payload };
  }

  async change(side: Side, call: Call): Promise<ToolOutput> {
    const { script, args, payload, fence = 5, installation = 'ours' } = call;
    const guard = [SCRIPTS.awaitConfig, SCRIPTS.lookRefusals].includes(script)
      ? []
      : ['cluster-1', String(fence), installation];
    const output = await this.run(side, script, [...guard, ...args], payload);
    this.last[side] = { previous: call, printed: output.stdout };
    return output;
  }

  async read(side: Side, script: Script, args: readonly string[]): Promise<Sections> {
    const output = await this.run(side, script, [NONCE, 'ours', ...args], {});
    expect(output, `on the ${side} host`).toMatchObject({ exitCode: 0 });
    return readSections(output.stdout, NONCE);
  }

  private async run(side: Side, script: Script, args: readonly string[], payload: Payload): Promise<ToolOutput> {
    if (side === 'real') return this.sandbox.run(script, args, payload);
    // A sandbox has no sshd, so it is like a login from before any restriction.
    this.login ??= await this.hosts.connect({ address: this.address } as SshTarget, { deadlineMs: FOR_EVER_MS });
    return this.login.script(script, args, { timeoutMs: FOR_EVER_MS, payload });
  }
}

export const SIDES: readonly Side[] = ['real', 'fake'];
