import { createHash } from 'node:crypto';
import type { RoutinePermit, WindowPermit } from '../../../../src/kernel/permit.ts';
import { HOUR_MS, instant } from '../../../../src/kernel/time.ts';
import { programOf, type Routine, type Script } from '../../../../src/platform/ssh/script.ts';
import { INSTALLATION } from './gated-host.ts';
import type { Signer } from './signer.ts';

export const inHours = (hours: number) => instant(Math.round(Date.now() + hours * HOUR_MS));

export const scriptOf = (name: string, text: string, routine?: Routine): Script => ({
  name,
  text,
  sha256: '',
  routine,
});

export const routineFor = (scripts: readonly Script[], changes: Partial<RoutinePermit> = {}): RoutinePermit => ({
  kind: 'routine',
  installation: INSTALLATION,
  issuedAt: inHours(-1),
  scripts: scripts.map((script) => ({
    name: script.name,
    sha256: createHash('sha256').update(programOf(script)).digest('hex'),
  })),
  ...changes,
});

export const windowWith = (changes: Partial<WindowPermit> = {}): WindowPermit => ({
  kind: 'window',
  installation: INSTALLATION,
  issuedAt: inHours(-1),
  until: inHours(1),
  customers: 'all',
  ...changes,
});

/** What the service sends once this window is closed. */
export const closingOf = (signer: Signer, window: WindowPermit) => [
  { ...signer.sign(window), issuedAt: window.issuedAt },
];
