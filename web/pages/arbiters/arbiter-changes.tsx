import { go, link, type Query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { JobChoices } from '../../parts/choices.tsx';
import { show } from '../../parts/dialog.tsx';
import type { Field } from '../../parts/field.tsx';
import { Findings } from '../../parts/findings.tsx';
import { askToDelete } from '../../parts/delete.tsx';
import { ask } from '../../parts/form.tsx';
import { askToForget, hostFields, Rehearsed } from '../../parts/host-forms.tsx';
import { may } from '../../service/session.ts';
import {
  umpire,
  type Arbiter,
  type ArbiterChange,
  type ForgetArbiter,
  type Instance,
  type Promotion,
  type Rebuild,
  type Replacement,
} from '../../service/umpire.ts';
import { CHANGE_KINDS, JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { planCampaign } from '../jobs/campaign.tsx';
import { planMaintenance } from '../settings/schedules.tsx';
import { voteAddressField } from './vote-address-field.ts';

const OLD_HOST_IS_OFF: Field = {
  name: 'oldHostIsOff',
  label: t('I have made sure that the old host is off and stays off'),
  type: 'check',
};

const IGNORE_FAILED_TESTS: Field = {
  name: 'ignoreFailedTests',
  label: t('Also if the standby has failed its last test'),
  type: 'check',
};

const arbiterFields = (arbiter: Arbiter): Field[] => [...hostFields(arbiter), voteAddressField(arbiter.voteAddress)];

const VOTE_ADDRESS_LEADS_TO: Field = {
  name: 'leadsTo',
  label: t('The vote address leads to'),
  options: { standby: t('the standby'), old: t('the old host') },
};

export const chooseInstanceChange = ({ id, name }: Arbiter, { customerId, customerName }: Instance): void => {
  const planOf = (kind: string): string => link(`/arbiters/${id}/plan/${kind}`, { customerId });
  const ifOwn = (kind: 'redirect' | 'retire-instance') => (customerId ? [kind] : []);
  const setUp = ['firewall', 'rotate', ...ifOwn('retire-instance')] as const;
  show(
    `${name}: ${customerName ?? t('all customers')}`,
    <>
      <p class="soft">{t('You see the plan before anything changes.')}</p>
      <JobChoices title={t('Check and repair')} kinds={['prove-arbiter', 'prepare-arbiter']} planOf={planOf} />
      <JobChoices title={t('Set up or remove')} kinds={setUp} planOf={planOf} />
      <JobChoices
        title={t('Rarely needed')}
        kinds={[...ifOwn('redirect'), 'sync-standby', 'trust-ca', 'distrust-ca']}
        planOf={planOf}
        isFolded
      />
      <div class="acts">
        <Action opens={() => planCampaign('ca-rollover', { arbiterId: id, customerId: customerId ?? undefined })}>
          {CHANGE_KINDS['ca-rollover']}
        </Action>
      </div>
    </>,
  );
};

const replaceHost = <Request extends { dryRun?: boolean }>(
  arbiter: Arbiter,
  title: string,
  fields: Field[],
  send: (request: Request) => Promise<Replacement>,
): void =>
  ask<Request>(title, {
    fields: [...fields, OLD_HOST_IS_OFF],
    button: t('Show the plan'),
    submit: async (request) => {
      const start = async (): Promise<void> => go(`/campaigns/${(await send(request)).campaignId}`);
      return (
        <Rehearsed
          result={await send({ ...request, dryRun: true })}
          name={arbiter.name}
          button={title}
          submit={start}
        />
      );
    },
  });

const promote = (arbiter: Arbiter): void =>
  replaceHost(
    arbiter,
    t('Switch to the standby'),
    [...(arbiter.voteAddress ? [VOTE_ADDRESS_LEADS_TO] : []), IGNORE_FAILED_TESTS],
    ({ leadsTo, ...request }: Promotion & { leadsTo?: 'standby' | 'old' }) =>
      umpire.arbiters.promoteStandby(arbiter, { ...request, takesVoteAddress: leadsTo && leadsTo === 'standby' }),
  );

export const editArbiter = (arbiter: Arbiter): void =>
  ask<ArbiterChange>(arbiter.name, {
    fields: [{ name: 'name', label: t('Name'), value: arbiter.name }, ...arbiterFields(arbiter)],
    submit: async (_, changed) => {
      const { findings } = await umpire.arbiters.update(arbiter, changed as ArbiterChange);
      return findings.length > 0 && <Findings of={findings} />;
    },
  });

export const askToDeleteArbiter = (arbiter: Arbiter): void =>
  askToDelete(
    arbiter.name,
    arbiter.standbyForName
      ? t('{name} then has no standby. Nothing changes on the host.', { name: arbiter.standbyForName })
      : t('Umpire deletes its record, unless something depends on it. Nothing changes on the host.'),
    () => umpire.arbiters.delete(arbiter).then(() => go('/arbiters')),
  );

const forget = (arbiter: Arbiter): void =>
  askToForget(
    arbiter.name,
    [{ name: 'withClusters', label: t('Forget its clusters too'), type: 'check' }],
    (request: ForgetArbiter) => umpire.arbiters.forget(arbiter, request),
    '/arbiters',
  );

const startQnetd = ({ id, isolation }: Arbiter): void =>
  ask<Query>(JOB_KINDS['prepare-arbiter'], {
    fields: [{ name: 'customerId', label: t('Customer'), type: 'customer', isOptional: isolation === 'shared' }],
    button: t('Show the plan'),
    submit: (values) => go(link(`/arbiters/${id}/plan/prepare-arbiter`, values)),
  });

export const chooseArbiterChange = (arbiter: Arbiter): void => {
  const selector = { arbiterId: arbiter.id };
  show(
    arbiter.name,
    <div class="choices">
      <Action opens={() => planMaintenance(selector)}>{t('Plan maintenance')}</Action>
      {!arbiter.standbyFor && <Action opens={() => startQnetd(arbiter)}>{JOB_KINDS['prepare-arbiter']}</Action>}
      <Action opens={() => planCampaign('rotation', { selector })}>
        {t('Replace the certificates of all its clusters')}
      </Action>
      <Action opens={() => planCampaign('move', { selector })}>{t('Move all its clusters')}</Action>
      {may('admin') && (
        <>
          <Action opens={() => promote(arbiter)}>{t('Switch to the standby')}</Action>
          <Action
            opens={() =>
              replaceHost(arbiter, CHANGE_KINDS.rebuild, arbiterFields(arbiter), (request: Rebuild) =>
                umpire.arbiters.rebuild(arbiter, request),
              )
            }
          >
            {CHANGE_KINDS.rebuild}
          </Action>
          <Action opens={() => forget(arbiter)}>{t('Forget')}</Action>
        </>
      )}
    </div>,
  );
};
