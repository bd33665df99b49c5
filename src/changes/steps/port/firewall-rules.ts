import { Injectable } from '@nestjs/common';
import type { HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ipAddress } from '../../../kernel/ip-address.ts';
import { Database } from '../../../platform/database/database.ts';

export interface Port {
  readonly port: number;
  /** The addresses that are admitted in addition to this service. */
  readonly admitted: readonly string[];
}

type Work = Pick<HostStepWork<Port>, 'host' | 'hostId' | 'qnetd' | 'input'>;

/**
 * Changes the firewall of a port on the arbiter and records which addresses it admits besides nodes. Only the arbiter sees the address from
 * which this service connects, and each worker process may have a different one.
 */
@Injectable()
export class FirewallRules {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
  ) {}

  /** Makes the port admit only these addresses. @param keepsOthers also keeps those that are already admitted */
  async put(work: Work, keepsOthers = false): Promise<void> {
    const { host, qnetd, input } = work;
    const args = [qnetd.key, String(input.port), ...(keepsOthers ? ['keep'] : [])];
    const service = serviceIn(await host().change(SCRIPTS.putFirewall, { args, payload: payloadOf(input) }));
    await this.note(work, service, keepsOthers);
  }

  /** Admits these addresses as well, if the port has a firewall. */
  async add(work: Work): Promise<void> {
    const { host, input } = work;
    const payload = payloadOf(input);
    const service = serviceIn(await host().change(SCRIPTS.admitNodes, { args: [String(input.port)], payload }));
    if (service.length > 0) await this.note(work, service, true);
  }

  /** No longer admits these addresses, if the port has a firewall. One from which a client is connected stays. */
  async remove(
    { host, qnetd }: Pick<Work, 'host' | 'qnetd'>,
    port: number,
    addresses: readonly string[],
  ): Promise<void> {
    const payload = payloadOf({ port, admitted: addresses });
    await host().change(SCRIPTS.putFirewall, { args: [qnetd.key, String(port), 'remove'], payload });
  }

  async drop({ host, input }: Work): Promise<void> {
    await host().change(SCRIPTS.dropFirewall, { args: [String(input.port)] });
  }

  /** Records the addresses that a person has added. */
  async name({ hostId, input }: Work, admit: readonly string[]): Promise<void> {
    await this.database.write((tx) => this.arbiters.changeAdmitted(tx, portOf(hostId, input), () => ({ admit })));
  }

  private async note({ hostId, input }: Work, service: readonly string[], besideOthers: boolean): Promise<void> {
    await this.database.write((tx) =>
      this.arbiters.changeAdmitted(tx, portOf(hostId, input), ({ serviceAddresses: before }) => ({
        serviceAddresses: besideOthers ? [...new Set([...before, ...service])] : service,
      })),
    );
  }
}

const payloadOf = ({ admitted }: Port) => ({ PAYLOAD_ADMITTED: admitted.join('\n') });
const portOf = (arbiterId: string, { port }: Port) => ({ arbiterId, port });

/** The address from which this service connected, as printed by the script. */
const serviceIn = (output: string): readonly string[] => {
  const address = /^service (\S+)$/m.exec(output)?.[1] ?? '';
  return ipAddress(address) ? [address] : [];
};
