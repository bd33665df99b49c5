import type { ToolOutput } from '../../kernel/tool-output.ts';

/** corosync has exited because the members that it joined run a higher `config_version`. Versions have 64 bits, so they are text. */
export interface VersionExit {
  readonly own: string;
  readonly members: string;
}

const LINE = /Received config version \((\d{1,20})\) is different than my config version \((\d{1,20})\)! Exiting/;

/** Reads the output of `version-exit.sh`; null if corosync has not ended for this reason. */
export const versionExitIn = ({ exitCode, stdout }: ToolOutput): VersionExit | null => {
  const [, members, own] = LINE.exec(stdout) ?? [];
  if (exitCode !== 0 || members === undefined || own === undefined) return null;
  return BigInt(own) < BigInt(members) ? { own, members } : null;
};
