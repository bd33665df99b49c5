import type { Guest, NodeFacts } from '../evidence/evidence.ts';
import { because, type GuestReason } from './reasons.ts';

/** The types that are not tied to a model, with the features that decide whether a node can provide them. */
const GENERIC_TYPES: ReadonlyMap<string, readonly string[]> = new Map([
  ...['host', 'max', 'kvm32', 'kvm64', 'qemu32', 'qemu64'].map((type): [string, string[]] => [type, []]),
  ['x86-64-v2', ['sse4_2']],
  ['x86-64-v2-AES', ['sse4_2', 'aes']],
  ['x86-64-v3', ['avx2', 'aes']],
  ['x86-64-v4', ['avx512f', 'aes']],
]);

const cpuReasons = ({ cpuType, hasCpuFlags }: Guest, home: NodeFacts, target: NodeFacts): GuestReason[] => {
  if (home.has.includes('kvm') && !target.has.includes('kvm')) return [because('cpu_unsupported', 'kvm')];
  const features = GENERIC_TYPES.get(cpuType ?? 'kvm64');
  const isMissing = (feature: string): boolean =>
    home.cpuFeatures.includes(feature) && !target.cpuFeatures.includes(feature);
  if (features?.some(isMissing)) return [because('cpu_unsupported', cpuType)];
  const isSameModel = home.cpuModel !== null && home.cpuModel === target.cpuModel;
  return isSameModel || (features && !hasCpuFlags) ? [] : [because('setting_unknown', 'cpu')];
};

const isOlder = (version: string | null, wanted: string | null): boolean =>
  version !== null && wanted !== null && version.localeCompare(wanted, 'en', { numeric: true }) < 0;

/** Each version of qemu-server knows only the revisions up to its own time, and its own node has started the guest. */
const mayLackRevision = ({ hasRevision }: Guest, home: NodeFacts, target: NodeFacts): boolean => {
  const [own = null, other = null] = [home.qemuServer, target.qemuServer];
  return hasRevision === true && own !== other && (own === null || other === null || isOlder(other, own));
};

/** Why a node could not run a virtual machine. A container simply gets fewer cores. */
export const processorReasons = (guest: Guest, home: NodeFacts, target: NodeFacts): GuestReason[] => {
  if (guest.type === 'ct') return [];
  if (guest.processors === null) return [because('setting_unknown', 'cores')];
  const hasTooFew = target.processors !== null && guest.processors > target.processors;
  return [
    ...(hasTooFew ? [because('too_few_processors', `${guest.processors} > ${target.processors}`)] : []),
    ...cpuReasons(guest, home, target),
    ...(isOlder(target.qemu, guest.qemu) ? [because('qemu_too_old', guest.qemu)] : []),
    ...(mayLackRevision(guest, home, target) ? [because('qemu_server_older', target.qemuServer)] : []),
  ];
};
