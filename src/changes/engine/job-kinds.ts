import { Injectable, type Type } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { JobKind } from './job-kind.ts';
import type { JobKindName } from './records/job-requests.schema.ts';
import { DistrustCa } from '../kinds/distrust-ca/distrust-ca.ts';
import { Firewall } from '../kinds/firewall/firewall.ts';
import { InstallAgentKind } from '../kinds/install-agent/install-agent.ts';
import { Move } from '../kinds/move/move.ts';
import { Offboard } from '../kinds/offboard/offboard.ts';
import { Onboard } from '../kinds/onboard/onboard.ts';
import { PrepareArbiter } from '../kinds/prepare-arbiter/prepare-arbiter.ts';
import { RemoveAgentKind } from '../kinds/remove-agent/remove-agent.ts';
import { RetireInstance } from '../kinds/retire-instance/retire-instance.ts';
import { Revoke } from '../kinds/revoke/revoke.ts';
import { Rotate } from '../kinds/rotate/rotate.ts';
import { TrustCa } from '../kinds/trust-ca/trust-ca.ts';
import { Verify } from '../kinds/verify/verify.ts';
import { Reconcile } from '../kinds/reconcile/reconcile.ts';
import { ProveArbiter } from '../kinds/prove-arbiter/prove-arbiter.ts';
import { SyncStandby } from '../kinds/sync-standby/sync-standby.ts';
import { RedirectKind } from '../kinds/redirect/redirect.ts';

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
