import { hostStep, type HostStepWork, type StepWork } from '../engine/step.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { Node } from '../../inventory/clusters/cluster.entity.ts';
import type { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import type { Transaction } from '../../platform/database/session.ts';
import { runScript } from './run-script.ts';

interface Input {
  readonly packages: readonly string[];
  /** The prefix of files on the host that list, until the job is over, what apt was about to install. */
  readonly record: string;
}

interface Output {
  /** Every package that was installed, including dependencies. */
  readonly brought: readonly string[];
}

/** apt-get may have to fetch from slow mirrors. */
const INSTALL_MS = 300_000;

/** Comes before an installation on the nodes of a cluster, so that none is changed if another would refuse. */
export const checkPackages = hostStep({
  name: 'check-packages',
  title: 'Check that apt would change no installed package',

  async do({ host, input }: HostStepWork<Pick<Input, 'packages'>>): Promise<void> {
    await host().change(SCRIPTS.checkPackages, { args: input.packages, timeoutMs: INSTALL_MS });
  },

  undo: null,
});

/** Installs missing packages from Debian. The undo removes only what was installed with them, and only if nothing else needs it. */
export const installPackages = hostStep({
  name: 'install-packages',
  title: 'Install missing packages',
  undoTitle: 'Remove them again',

  async do({ host, input }: HostStepWork<Input, Output>): Promise<Output> {
    const printed = await host().change(SCRIPTS.installPackages, {
      args: [input.record, ...input.packages],
      timeoutMs: INSTALL_MS,
    });
    return { brought: printed.split('\n').filter((name) => name !== '') };
  },

  async undo({ host, input }: HostStepWork<Input, Output>): Promise<void> {
    await host().change(SCRIPTS.removePackages, { args: [input.record], timeoutMs: INSTALL_MS });
  },
});

/** Deletes the list on the host, which only an undo needs. The database keeps its own. */
export const forgetPackages = hostStep({
  name: 'forget-packages',
  title: 'Keep the installed packages',

  do: runScript<Pick<Input, 'record'>>(SCRIPTS.forgetPackages, ({ input }) => [input.record]),

  /** No later step can fail, so no undo will need the list again. */
  undo: null,
});

/** Adds the packages that this job installed to those that an offboarding may remove. */
export const recordBrought = async (
  tx: Transaction,
  clusters: ClustersStore,
  nodes: readonly Node[],
  outputOf: StepWork<unknown>['outputOf'],
): Promise<void> => {
  for (const { id, brought } of nodes) {
    const installed = outputOf(installPackages, id);
    if (installed)
      await clusters.updateNodeCleanup(tx, id, { brought: [...new Set([...(brought ?? []), ...installed.brought])] });
  }
};
