import { obey } from './node-orders.ts';
import { at, type Events, type Scenario, type State } from './state.ts';

/** The note on the nodes says to add 1000 to the highest number. The protocol must also be safe if the service has caught up with that. */
const HEAD_STARTS = [1, 1000];

/** A person follows the note on the nodes, while the service may still be at work. */
export const personEvents = (state: State, scenario: Scenario, { step, fault }: Events): void => {
  const { person, nodes } = state;
  if (person === null) {
    const highest = Math.max(...nodes.map(({ number }) => number));
    for (const side of ['previous', 'next'] as const)
      for (const number of HEAD_STARTS.map((ahead) => highest + ahead))
        fault('person', `a person takes over, for the ${side} side, with number ${number}`, (next) =>
          Object.assign(next, { person: { side, number, held: 0 }, isExcused: true }),
        );
    return;
  }
  const { side, number, held } = person;
  const holdsAll = held === 2 ** scenario.nodes - 1;
  nodes.slice(0, scenario.nodes).forEach(({ power }, i) => {
    if (power !== 'on') return;
    if (holdsAll)
      step(`the person releases node ${i + 1} (${side})`, (next) =>
        obey(next, scenario, at(next, i), { kind: 'release', number: number + 1, claim: null, side }),
      );
    else
      step(`the person holds node ${i + 1}`, (next) => {
        const answer = obey(next, scenario, at(next, i), { kind: 'hold', number, claim: null, side: null });
        if (answer?.kind === 'done') next.person = { ...person, held: held | (1 << i) };
      });
  });
};
