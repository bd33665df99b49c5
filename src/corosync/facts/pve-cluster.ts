import { error, type Finding } from '../../kernel/finding.ts';
import { section, type Sections } from './sections.ts';

/** Whether the node runs Proxmox VE, and its cluster file system is not there (proxmox.sh). */
export const isPveClusterStopped = (sections: Sections): boolean => section(sections, 'pveStopped').exitCode === 0;

export const pveClusterStopped = (address: string): Finding => error('pve_cluster_stopped', address);
