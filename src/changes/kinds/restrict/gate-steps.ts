import { hostStep, StepFailure, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { gateLeft } from '../../steps/access/rules/gate-on-node.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { SCRIPTS, UMPIRE_GATE } from '../../../corosync/scripts.ts';
import { Installation } from '../../../inventory/hosts/installation.ts';
import { Permits } from '../../../inventory/permits/permits.ts';
import { error } from '../../../kernel/finding.ts';
import { randomNonceText } from '../../../platform/crypto/random.ts';
import { gateRequest } from '../../../platform/ssh/gate-request.ts';
import type { Script } from '../../../platform/ssh/script.ts';

export interface GateInput {
  /** The label of the customer. */
  readonly customer: string;
  /** The text of their file. */
  readonly signers: string;
  /** The user of the service's login. */
  readonly user: string;
}

const TEST_MS = 15_000;
const uses = { permits: Permits, installation: Installation };

/** Both scripts first run a copy of the gate with a real request, and change nothing if it is refused. */
const running =
  (script: Script) =>
  async (
    { host, input, subject }: HostStepWork<GateInput>,
    services: { permits: Permits; installation: Installation },
  ): Promise<void> => {
    const [installation, routine] = [await services.installation.id(), await services.permits.routine()];
    if (!routine?.isComplete) throw new StepFailure(error('routine_not_signed', subject));
    const call = { args: [randomNonceText(), installation], timeoutMs: TEST_MS, permits: { routine } };
    const payload = {
      PAYLOAD_GATE: UMPIRE_GATE.text.trimEnd(),
      PAYLOAD_IDENTITY: `${installation}\n${input.customer}`,
      PAYLOAD_SIGNERS: input.signers.trimEnd(),
      PAYLOAD_REQUEST: gateRequest(SCRIPTS.lookLogin, call),
    };
    await host().change(script, { args: [input.user], payload });
  };

export const installGate = hostStep({
  name: 'install-gate',
  title: 'Install the gate, and test it',
  undoTitle: 'Remove the gate',
  uses,
  do: running(SCRIPTS.installGate),

  async undo({ host }: HostStepWork<GateInput>): Promise<void> {
    await host().change(SCRIPTS.removeGate);
  },
});

/** Lets the job turn back while no node has changed. */
export const testGate = hostStep({
  name: 'test-gate',
  title: 'Test the new gate and signers',
  uses,
  do: running(SCRIPTS.testGate),
  undo: null,
});

/** It is lasting, because an undo would bring back a signer who was removed. */
export const updateGate = hostStep({
  name: 'update-gate',
  title: 'Update the gate and its signers',
  lasting: true,
  uses,
  do: running(SCRIPTS.installGate),
  undo: null,
});

/** The gate does nothing once no key uses it, so a failure is only a warning. */
export const deleteGate = hostStep({
  name: 'delete-gate',
  title: 'Remove the gate',
  lasting: true,

  do({ host, subject }: HostStepWork<object, PassedOn>): Promise<PassedOn> {
    return deleteForGood(
      () => host().change(SCRIPTS.removeGate),
      (cause) => gateLeft(subject, cause),
    );
  },

  undo: null,
});
