import { changedHostKey, inTurn, namesOf, powerOff, powerOn, stoppedSshd, type Act, type Fault } from './fault.ts';

const stopQnetd: Act = ({ arbiter, qnetd }) => arbiter.run(['systemctl', 'stop', qnetd.unit]);
const startQnetd: Act = ({ arbiter, qnetd }) => arbiter.run(['systemctl', 'start', qnetd.unit]);

/** Faults that reach several clusters, so they are tried one at a time. */
export const WIDE_FAULTS: readonly Fault[] = [
  {
    name: 'the customer’s own qnetd is stopped',
    quick: true,
    inject: stopQnetd,
    restore: startQnetd,
    cause: 'qnetd_stopped',
    culprits: ['arbiter'],
    incidents: ['arbiter'],
    findings: ['qnetd_down'],
  },
  {
    name: 'Umpire is cut off from every host',
    inject: ({ lab }) => lab.partition(['controller'], namesOf(lab.allHosts)),
    restore: ({ lab }) => lab.rejoin(['controller'], namesOf(lab.allHosts)),
    isPhysical: true,
    cause: 'umpire_cut_off',
    culprits: [],
    incidents: ['umpire'],
  },
  {
    name: 'the port of the customer’s qnetd is blocked',
    inject: ({ lab, qnetd }) => lab.refuse('arbiter', qnetd.port),
    restore: ({ lab }) => lab.heal(['arbiter']),
    isPhysical: true,
    cause: 'port_blocked',
    culprits: ['one', 'two'],
    incidents: ['site'],
    peers: ['site'],
  },
  {
    name: 'the customer’s own qnetd hangs',
    inject: ({ arbiter, qnetd }) => arbiter.pause(qnetd.unit),
    restore: ({ arbiter, qnetd }) => arbiter.resume(qnetd.unit),
    cause: 'qnetd_hung',
    culprits: ['arbiter'],
    incidents: ['arbiter'],
    becomesCritical: true,
  },
  {
    name: 'the arbiter and a node have no power',
    inject: inTurn(powerOff('arbiter'), powerOff('two')),
    restore: inTurn(powerOn('arbiter'), powerOn('two')),
    cause: 'node_down',
    culprits: ['two'],
    incidents: ['quorum', 'arbiter'],
    peers: ['arbiter'],
    isPhysical: true,
  },
  {
    name: 'sshd is stopped on the arbiter',
    ...stoppedSshd('arbiter'),
    incidents: ['arbiter'],
  },
  { name: 'the host key of the arbiter has changed', ...changedHostKey('arbiter'), incidents: ['arbiter'] },
];
