import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Heading } from '../../parts/heading.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { isMsp, may } from '../../service/session.ts';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { useInstanceStates } from './arbiter-state.ts';

export const ArbitersPage = () => {
  const stateOf = useInstanceStates();
  return (
    <>
      <Heading title={t('Arbiters')}>
        {isMsp() && may('admin') && <Action to="/arbiters/new">{t('Add an arbiter')}</Action>}
      </Heading>
      <div class="sheet section">
        <List
          read={umpire.arbiters.list}
          empty={t('Add an arbiter before you onboard the first cluster.')}
          columns={[
            [t('State'), ({ instances }) => <State is={stateOf(instances).state} />],
            [t('Name'), ({ id, name }) => <a href={`/arbiters/${id}`}>{name}</a>],
            [t('Address'), (arbiter) => arbiter.address],
            [t('qnetd'), ({ instances }) => instances.filter(({ state }) => state === 'prepared').length, 'wide'],
            [t('Standby for'), ({ standbyForName }) => standbyForName, 'wide'],
          ]}
        />
      </div>
      <Terminal args={['arbiters']} />
    </>
  );
};
