import { Inject, Injectable } from '@nestjs/common';
import { RefusedClients } from '../../../certificates/refused-clients.ts';
import { SERVER_COMMON_NAME } from '../../../certificates/rules/subject.ts';
import { hasError } from '../../../kernel/finding.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { serverFindings } from './rules/decide-server.ts';
import { isConnected } from '../../steps/qnetd/rules/clients.ts';
import { refusedFindings } from './rules/refused.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database } from '../../../platform/database/database.ts';
import type { PlanRequest } from '../../engine/job-kind.ts';
import { probeClients } from '../../steps/qnetd/connected-clients.ts';
import { probeArbiter } from '../../engine/hosts/probe-hosts.ts';
import { instancePlace } from '../../steps/certificates/nss-places.ts';
import { confirmClients, noteClients } from './confirm-clients.ts';
import { deleteOldDatabases } from '../../steps/certificates/delete-old-databases.ts';
import { admitNodes } from '../../steps/port/firewall.ts';
import { buildDatabase, issueCertificate, requestKey } from '../../steps/certificates/host-certificate.ts';
import { proveQnetd } from '../../steps/qnetd/probe-qnetd.ts';
import { recordRotation } from '../../steps/certificates/record-rotation.ts';
import { replaceServerCertificate } from './replace-server-certificate.ts';
import type { RotateOptions } from './rotate-options.ts';
import { probedPort } from '../../steps/qnetd/probed-port.ts';

type Request = PlanRequest<RotateOptions>;

/** Plans a new certificate for an arbiter's qnetd, which has to be restarted for it. */
@Injectable()
export class PlanServerRotation {
  constructor(
    private readonly database: Database,
    private readonly refused: RefusedClients,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async plan(request: Request): Promise<Plan> {
    const { target, options, openHost } = request;
    const arbiter = await probeArbiter(target.arbiter, target.instance, openHost, this.clock);
    const clients = await probeClients(
      { ...target.arbiter, instance: target.instance },
      target.served,
      openHost,
      this.clock,
    );
    const connected = clients.kind === 'known' ? clients.value.connected : [];
    const findings = serverFindings({ arbiter, connected, proof: options.proof });
    if (hasError(findings)) return refusal(findings);
    // The two checks may differ: the first one could read the list of clients, the second could not.
    if (clients.kind !== 'known') return refusal([...findings, clients.finding]);
    const { clusters } = clients.value;
    const refused = await this.refused.of(this.database.read, target.served);
    const all = [...findings, ...refusedFindings(refused.filter((client) => isConnected(client, clusters)))];
    return hasError(all) ? refusal(all) : { steps: stepsFor(request), findings: all, quorum: null };
  }
}

const stepsFor = ({ jobId, target: { arbiter, instance } }: Request): PlannedStep[] => {
  const { id, name } = arbiter;
  const place = { ...instancePlace(jobId, placeOf(instance)), inherits: true };
  const { stage, live } = place;
  const instanceId = instance.id;
  const replacedIds = instance.serverCertificateId === null ? [] : [instance.serverCertificateId];
  return inStages(
    [requestKey(name, id, place)],
    [issueCertificate(name, id, { purpose: 'server', instanceId, commonName: SERVER_COMMON_NAME })],
    [buildDatabase(name, id, place)],
    // This process may connect from another address than the one that set up the firewall.
    admitNodes(arbiter, instance, []),
    [noteClients(name, id, { instanceId })],
    [replaceServerCertificate(name, id, { instanceId, stage, live })],
    [proveQnetd(name, id, probedPort(arbiter, instance))],
    [confirmClients(name, id, { instanceId })],
    [recordRotation(name, { replacedIds, instanceId })],
    // There is no way back from here.
    [deleteOldDatabases(name, id, { live })],
  );
};
