import { hostStep, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { deleteForGood, runScript } from '../../steps/run-script.ts';
import { startInstance, type RunInput } from '../../steps/qnetd/run-qnetd.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { warning } from '../../../kernel/finding.ts';
import { moveServerCertificate, recordStep, type Records } from '../../steps/record-step.ts';

interface Input {
  readonly instanceId: string;
}

/** See `startQnetd`: when the last instance stops, Debian's own service runs again. */
type StopInput = Pick<RunInput, 'quietStock' | 'address'> & { readonly wasStopped: boolean };

/** Stops a customer's own qnetd, now and at boot. The script refuses while clients are connected. */
export const stopInstance = hostStep({
  name: 'stop-instance',
  title: 'Stop qnetd',
  undoTitle: 'Start it again, if it was running',

  do: runScript<StopInput>(SCRIPTS.stopInstance, ({ qnetd }) => [qnetd.key]),

  async undo({ host, qnetd, input }: HostStepWork<StopInput>): Promise<void> {
    await startInstance(host(), qnetd, input, input.wasStopped);
  },
});

/** Records that the instance is out of service. It is no longer monitored, and its certificate is not renewed. */
export const recordRetirement = recordStep<Input>({
  name: 'record-retirement',
  title: 'Record the retirement',
  do: ({ input }, records) => storeState(records, input, 'unprepared'),
  undo: ({ input }, records) => storeState(records, input, 'prepared'),
});

const storeState = async (records: Records, { instanceId }: Input, state: 'prepared' | 'unprepared'): Promise<void> => {
  const { tx, arbiters, audit } = records;
  const instance = await arbiters.findInstance(tx, instanceId);
  if (!instance || instance.state === state) return;
  await arbiters.updateInstance(tx, { ...instance, state });
  const { arbiterId, port, serverCertificateId } = instance;
  await audit(
    instance.customerId,
    state === 'unprepared'
      ? { kind: 'instance.unprepared', data: { instanceId, arbiterId } }
      : {
          kind: 'instance.prepared',
          data: { instanceId, arbiterId, port, serverCertificateId: serverCertificateId ?? '' },
        },
  );
  await moveServerCertificate(records, serverCertificateId, state === 'prepared' ? 'installed' : 'superseded');
};

/** Deletes the files of the instance on the arbiter, including its key. */
export const deleteInstance = hostStep({
  name: 'delete-instance',
  title: 'Delete the files of the qnetd',
  lasting: true,

  async do({ host, subject, qnetd }: HostStepWork<object, PassedOn>): Promise<PassedOn> {
    const deletion = () => host().change(SCRIPTS.deleteInstance, { args: [qnetd.key] });
    return deleteForGood(deletion, (cause) =>
      warning('instance_kept', subject, { database: qnetd.database, ...cause }),
    );
  },

  undo: null,
});
