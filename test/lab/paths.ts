import { join, resolve } from 'node:path';

import type { Layer, Release } from './plan.ts';

/** All labs of the machine live here, one directory each. */
export const LABS_DIRECTORY = '/run/umpire-lab';
/** The root trees from which hosts boot; kept between labs. */
export const ROOTS_DIRECTORY = resolve(process.env['UMPIRE_LAB_ROOTS'] || '/var/cache/umpire-lab-roots');
/** Shell and Python files that run on hosts, in chroots or on the machine. */
export const SCRIPTS = join(import.meta.dirname, 'host');

/** The default lab for commands and tests. */
export function defaultLabName(): string {
  return process.env['UMPIRE_LAB'] ?? 'lab';
}

/**
 * The files of one lab. Everything is under one tmpfs, so that nothing of it survives `down`.
 * Names have no hyphen: `lab-` as a prefix of network namespaces must not match those of another lab.
 */
export class LabPaths {
  readonly lab: string;
  readonly run: string;

  constructor(lab: string) {
    if (!/^[a-z][a-z0-9]{0,15}$/.test(lab)) {
      throw new Error(`"${lab}" is not a valid lab name: at most 16 of a-z and 0-9, a letter first`);
    }
    this.lab = lab;
    this.run = join(LABS_DIRECTORY, lab);
  }

  get state(): string {
    return join(this.run, 'lab.json');
  }

  get privateKey(): string {
    return join(this.run, 'id_ed25519');
  }

  get sshConfig(): string {
    return join(this.run, 'ssh_config');
  }

  get knownHosts(): string {
    return join(this.run, 'known_hosts');
  }

  get cgroupMount(): string {
    return join(this.run, 'cgroup');
  }

  /** Each host's processes are in one cgroup below this one. */
  get cgroup(): string {
    return join(this.cgroupMount, `umpire-lab-${this.lab}`);
  }

  /** The temporary files of the processes that `Lab.inside` starts. */
  get temporary(): string {
    return join(this.run, 'tmp');
  }

  /** What the package repository serves: a link for each release. */
  get repository(): string {
    return join(this.run, 'repository');
  }

  /** A link to the root tree of the lab's hosts of this release. */
  root(release: Release): string {
    return join(this.run, 'roots', release);
  }

  layer({ name, release }: Layer): string {
    return join(this.run, 'layers', release, name);
  }

  /** Per host: upper, work, root (its file system), seed, shared (its /run/umpire-lab), pid, console. */
  host(name: string): string {
    return join(this.run, 'hosts', name);
  }

  networkNamespace(name: string): string {
    return `${this.lab}-${name}`;
  }
}
