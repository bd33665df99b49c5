import type { Type } from '@nestjs/common';
import { declaredSteps, type AnyDeclaration } from './engine/step.ts';
import type { JobKind } from './engine/job-kind.ts';
import type { JobKindName } from './engine/records/job-requests.schema.ts';
import { DistrustCa } from './kinds/distrust-ca/distrust-ca.ts';
import { DrainNode } from './kinds/drain-node/drain-node.ts';
import { Firewall } from './kinds/firewall/firewall.ts';
import { InstallAgentKind } from './kinds/install-agent/install-agent.ts';
import { Move } from './kinds/move/move.ts';
import { Offboard } from './kinds/offboard/offboard.ts';
import { Onboard } from './kinds/onboard/onboard.ts';
import { PrepareArbiter } from './kinds/prepare-arbiter/prepare-arbiter.ts';
import { ProveArbiter } from './kinds/prove-arbiter/prove-arbiter.ts';
import { Reconcile } from './kinds/reconcile/reconcile.ts';
import { RedirectKind } from './kinds/redirect/redirect.ts';
import { RemoveAgentKind } from './kinds/remove-agent/remove-agent.ts';
import { Restrict } from './kinds/restrict/restrict.ts';
import { RetireInstance } from './kinds/retire-instance/retire-instance.ts';
import { ReturnNode } from './kinds/return-node/return-node.ts';
import { Revoke } from './kinds/revoke/revoke.ts';
import { Rotate } from './kinds/rotate/rotate.ts';
import { StartDevice } from './kinds/start-device/start-device.ts';
import { SyncStandby } from './kinds/sync-standby/sync-standby.ts';
import { TrustCa } from './kinds/trust-ca/trust-ca.ts';
import { Verify } from './kinds/verify/verify.ts';
// No kind plans this step.
import './engine/config/cancel-timer.ts';

/** A new kind of job gets a folder in `kinds` and a line here. */
export const KINDS: Readonly<Record<JobKindName, Type<JobKind>>> = {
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
  'start-device': StartDevice,
  'drain-node': DrainNode,
  'return-node': ReturnNode,
  'install-agent': InstallAgentKind,
  'remove-agent': RemoveAgentKind,
  restrict: Restrict,
  revoke: Revoke,
  'trust-ca': TrustCa,
  'distrust-ca': DistrustCa,
};

/** A step declares itself when its file is imported: by a kind that plans it, or above. */
export const STEPS: readonly AnyDeclaration[] = declaredSteps();
