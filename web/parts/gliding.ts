import { useLayoutEffect, useRef } from 'preact/hooks';

const GLIDE = { duration: 200, easing: 'ease-out' };

/** Lets the children of an element glide to their new places when their order changes. @returns the ref for that element */
export const useGliding = (order: string) => {
  const row = useRef<HTMLDivElement>(null);
  const children = (): HTMLElement[] => [...(row.current?.children ?? [])] as HTMLElement[];
  const before = new Map(children().map((child) => [child, child.offsetLeft]));
  useLayoutEffect(() => {
    if (matchMedia('(prefers-reduced-motion)').matches) return;
    for (const [child, left] of before) child.animate({ translate: [`${left - child.offsetLeft}px`, '0'] }, GLIDE);
  }, [order]);
  return row;
};
