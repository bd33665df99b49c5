import { useState } from 'preact/hooks';
import { Copyable } from '../../parts/command.tsx';
import { Form } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { useLive } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { OpenInvitations } from './open-invitations.tsx';
import { WaitingClusters } from './waiting-clusters.tsx';
import { customerNameField } from './where.tsx';

const DAY_SECONDS = 86_400;

interface Wish {
  readonly customer?: string;
  readonly days: number;
  readonly hosts: number;
}

export const ReusableCommand = ({ customerId }: { customerId: string | undefined }) => {
  const [issued, setIssued] = useState<{ id: string; lines: string[] }>();
  const now = useLive(async () => issued && umpire.invitations.get(issued.id), [issued?.id], {
    isUnlogged: true,
  }).value;
  const command = now?.id === issued?.id && now?.state !== 'open' ? undefined : issued?.lines[0];
  const invite = async ({ customer, days, hosts }: Wish): Promise<void> => {
    const reusable = { hosts, validSeconds: days * DAY_SECONDS };
    setIssued(await umpire.invitations.create({ customer, customerId, reusable, revokeEarlier: true }));
  };
  return (
    <>
      <Heading
        title={t('One command for all nodes of a customer')}
        lead={t('For a remote management tool. It replaces the customer’s earlier one.')}
      />
      <div class="sheet section form">
        {command === undefined ? (
          <Form<Wish>
            fields={[
              !customerId && customerNameField(),
              {
                name: 'days',
                label: t('Days that it is valid'),
                type: 'number',
                value: 7,
                sends: 'validSeconds',
                unit: DAY_SECONDS,
              },
              { name: 'hosts', label: t('Maximum number of hosts'), type: 'number', value: 20 },
            ]}
            button={t('Show the command')}
            submit={invite}
          />
        ) : (
          <div class="stack">
            <p>{t('Run it as root on every node. It gives Umpire root access, and is shown only this once.')}</p>
            <Copyable text={command} />
          </div>
        )}
      </div>
      <WaitingClusters />
      <OpenInvitations customerId={customerId} />
    </>
  );
};
