import { events } from './event-of.ts';

type Instance = { instanceId: string; arbiterId: string };
type Proofs = { arbiterId: string; jobKind: string };
type Ca = { caId: string; instanceId: string; generation: number; sha256: string };

/** Events about arbiters, their qnetd instances and CAs. */
export const ARBITER_EVENTS = [
  events('arbiter.registered', 'arbiter.changed', 'arbiter.stop-ordered', 'arbiter.deleted').with<{
    arbiterId: string;
    name: string;
    address: string;
    voteAddress?: string;
    credentialId: string;
  }>(),
  events('standby-copy.requested').with<{ arbiterId: string; address: string; copiesKey: boolean }>(),
  events('instance.prepared').with<Instance & { port: number; serverCertificateId: string }>(),
  events('instance.created', 'instance.deleted').with<Instance & { port: number }>(),
  events('instance.unprepared').with<Instance>(),
  events('instance.firewalled', 'instance.opened').with<Instance & { port: number }>(),
  events('instance.redirected').with<Instance & { port: number; votePort: number; sources: readonly string[] }>(),
  /** Scheduled proofs, or tests of the standby, that run one after the other without jobs. */
  events('proofs.started').with<Proofs>(),
  events('proofs.ended').with<Proofs & { total: number; passed: number; commands: number; serialsSha256: string }>(),
  events('ca.created').with<{
    caId: string;
    instanceId: string;
    generation: number;
    subject: string;
    sha256: string;
    notAfter: string;
    /** The key's place in a token; null if the key is sealed in the database. */
    keyUri: string | null;
  }>(),
  events('ca.found', 'ca.issuing', 'ca.issuing-withdrawn', 'ca.distrusted', 'ca.key-shredded').with<Ca>(),
  /** The CA is no longer trusted. Somebody has to delete its key from the token, because the service cannot. */
  events('ca.key-left-in-token').with<Ca & { keyUri: string }>(),
];
