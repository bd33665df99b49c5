import { useEffect, useRef, useState } from 'preact/hooks';
import { onChange } from '../service/changes.ts';

/** What appears this soon after an action of the user is its result. */
const OWN_MS = 3_000;

/**
 * Keeps rows from moving while the pointer or the focus is on them: their content stays live, but new ones wait.
 * @param question identifies what was asked for. Without one, or with a new one, nothing waits
 */
export const useSteadyRows = <Item extends object>(items: readonly Item[], question: string | undefined) => {
  const ref = useRef<HTMLDivElement>(null);
  const shown = useRef({ question, ids: [] as unknown[] });
  const actedAt = useRef(-Infinity);
  const [, redraw] = useState({});
  useEffect(() => onChange((change) => change === 'own' && (actedAt.current = performance.now())), []);

  const byId = new Map<unknown, Item>(items.map((item) => ['id' in item ? item.id : item, item]));
  const kept = shown.current.ids.flatMap((id) => byId.get(id) ?? []);
  const isHeld =
    ref.current?.matches(':hover, :focus-within') &&
    kept.length > 0 &&
    question !== undefined &&
    shown.current.question === question &&
    performance.now() - actedAt.current > OWN_MS;
  if (!isHeld) shown.current = { question, ids: [...byId.keys()] };
  const rows = isHeld ? kept : items;
  const onLeave = (): void => void setTimeout(() => redraw({}));
  return {
    rows,
    waiting: items.length - rows.length,
    showAll: (): void => {
      shown.current.ids = [];
      redraw({});
    },
    frame: { ref, onPointerLeave: onLeave, onFocusOut: onLeave },
  };
};
