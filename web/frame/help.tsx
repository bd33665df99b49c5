import { show } from '../parts/dialog.tsx';
import { Facts } from '../parts/section.tsx';
import { State } from '../parts/state.tsx';
import { Tally } from '../parts/tally.tsx';
import { FILTER_EXAMPLE } from '../words/terms.ts';
import { t } from '../words/translate.ts';

const Shortcuts = () => (
  <Facts
    rows={[
      [t('Find'), <kbd>/</kbd>],
      [t('Now, clusters, incidents, jobs'), <kbd>g n · g c · g i · g j</kbd>],
      [t('Next and previous row'), <kbd>j · k</kbd>],
      [t('Select the row'), <kbd>x</kbd>],
      [t('Take the incident'), <kbd>t</kbd>],
      [t('Help'), <kbd>?</kbd>],
      [t('Filter'), <code>{FILTER_EXAMPLE}</code>],
    ]}
  />
);

export const showHelp = (): void =>
  show(
    t('Help'),
    <>
      <p class="acts">
        <a class="button primary" href="/manual/">
          {t('Open the manual')}
        </a>
        <a href="/manual/how-to/incidents">{t('A vote is not ok')}</a>
        <a href="/docs">{t('Reference of the API')}</a>
      </p>
      <p>
        {t('A square is a node’s vote, and a diamond the arbiter’s. Those before the quorum mark │ must be filled.')}
      </p>
      <div class="why">
        <Tally votes={{ expected: 3, total: 3, quorum: 2, qdevice: 1 }} deviceVotes={1} />
        <State is="ok" />
        <span>{t('One vote is to spare.')}</span>
        <Tally state="at-risk" votes={{ expected: 3, total: 3, quorum: 2, qdevice: 1 }} deviceVotes={1} />
        <State is="at-risk" />
        <span>{t('Something is wrong with a vote.')}</span>
        <Tally votes={{ expected: 3, total: 2, quorum: 2, qdevice: 1 }} deviceVotes={1} />
        <State is="at-risk" />
        <span>{t('One more failure stops the cluster.')}</span>
        <Tally votes={{ expected: 3, total: 1, quorum: 2, qdevice: 0 }} deviceVotes={1} />
        <State is="lost" />
        <span>{t('The cluster has no quorum.')}</span>
        <Tally votes={{ expected: null, total: null, quorum: null, qdevice: null }} deviceVotes={1} />
        <State is="unknown" />
        <span>{t('The cluster may have stopped.')}</span>
      </div>
      <h3>{t('Keyboard shortcuts')}</h3>
      <Shortcuts />
    </>,
  );
