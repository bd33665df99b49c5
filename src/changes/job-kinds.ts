import { Injectable, type Type } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { JobKind } from './job-kind.ts';
import type { JobKindName } from './job-requests.schema.ts';
import { DistrustCa } from './ca-trust/distrust-ca.ts';
import { Firewall } from './firewall/firewall.ts';
import { InstallAgentKind } from './agent/install-agent.ts';
import { Move } from './move/move.ts';
import { Offboard } from './offboard/offboard.ts';
import { Onboard } from './onboard/onboard.ts';
import { PrepareArbiter } from './prepare-arbiter/prepare-arbiter.ts';
import { RemoveAgentKind } from './agent/remove-agent.ts';
import { RetireInstance } from './retire-instance/retire-instance.ts';
import { Revoke } from './revoke/revoke.ts';
import { Rotate } from './rotate/rotate.ts';
import { TrustCa } from './ca-trust/trust-ca.ts';
import { Verify } from './verify/verify.ts';
import { Reconcile } from './reconcile/reconcile.ts';
import { ProveArbiter } from './prove-arbiter/prove-arbiter.ts';
import { SyncStandby } from './standby/sync-standby.ts';
import { RedirectKind } from './redirect/redirect.ts';

/** A new kind of job gets a folder of its own and a line here. */
const KINDS: Readonly<Record<JobKindName, Type<JobKind>>> = {
  'prepare-arbiter': PrepareArbiter,
  'retire-instance': RetireInstance,
  firewall: Firewall,
  redirect: RedirectKind,
  'prove-arbiter': ProveArbiter,
  'sync-standby': SyncStandby,
  onboard: Onboard,
  reconcile: Reconcile,
  offboard: Offboard,
  move: Move,
  rotate: Rotate,
  verify: Verify,
  'install-agent': InstallAgentKind,
  'remove-agent': RemoveAgentKind,
  revoke: Revoke,
  'trust-ca': TrustCa,
  'distrust-ca': DistrustCa,
};

export const KIND_PROVIDERS = Object.values(KINDS);

@Injectable()
export class JobKinds {
  constructor(private readonly providers: ModuleRef) {}

  named(name: JobKindName): JobKind {
    return this.providers.get(KINDS[name]);
  }

  all(): JobKind[] {
    return KIND_PROVIDERS.map((kind) => this.providers.get(kind));
  }
}
