import { qnetdListTool, qnetdStatusTool, type QnetdCluster, type QnetdStatus } from '../tools/qnetd-tool.ts';
import type { ToolReading } from '../tools/tool.ts';
import type { Instant } from '../../kernel/time.ts';
import { hardwareIdsOf } from './guests.ts';
import { hostFacts, type HostFacts } from './host-facts.ts';
import { answer, section, type Sections } from './sections.ts';

/** What the service must know about an arbiter before it changes it or lets a cluster depend on it. */
export interface ArbiterFacts extends HostFacts {
  /** Which of `apt` and `systemd` the system does not have. */
  readonly lacking: readonly string[];
  /** What exists at the path of qnetd's NSS database: nothing, a directory, a database, or a link to one created by this service. */
  readonly database: string;
  /** The clusters for which `corosync-qnetd-certutil` has left a file in that database. They need this qnetd even while switched off. */
  readonly certifiedByStockTools: readonly string[];
  /** Set if Debian's own qnetd runs or is enabled beside that of a customer, and no job has stopped it before. */
  readonly stockRuns?: true;
  /** The open file limit of qnetd's unit; each client needs one. Null if unknown or unlimited. */
  readonly openFiles: number | null;
  /** The MAC addresses and the machine UUID of the host. */
  readonly hardwareIds: readonly string[];
  readonly status: ToolReading<QnetdStatus>;
  readonly clusters: ToolReading<readonly QnetdCluster[]>;
}

const openFilesIn = (sections: Sections): number | null => {
  const text = answer(sections, 'openFiles');
  return text !== null && /^\d{1,9}$/.test(text) ? Number(text) : null;
};

export const arbiterFacts = (sections: Sections, askedAt: Instant, subject: string): ArbiterFacts => ({
  ...hostFacts(sections, askedAt, { status: 'qnetd', clients: 'qnetd' }),
  lacking: answer(sections, 'lacking')?.match(/^(?:apt|systemd)$/gm) ?? [],
  database: answer(sections, 'database') ?? 'unknown',
  certifiedByStockTools: answer(sections, 'certified')?.match(/(?<=^cluster-).+(?=\.crt$)/gm) ?? [],
  stockRuns: section(sections, 'stockRuns').exitCode === 0 || undefined,
  openFiles: openFilesIn(sections),
  hardwareIds: hardwareIdsOf(sections),
  status: qnetdStatusTool.parse(section(sections, 'status'), subject),
  clusters: qnetdListTool.parse(section(sections, 'clients'), subject),
});
