/** A size may change while a task waits. */
const RETRY_MS = 10_000;

/**
 * Runs tasks side by side, in order as far as they fit. Smaller ones may overtake one that does not fit yet, and
 * one that would never fit runs alone.
 * @param capacity the sum of the sizes that may run at once
 * @param run must not throw
 * @returns the results, in the order of the tasks
 */
export const sideBySide = <Task, Result>(
  tasks: readonly Task[],
  capacity: number,
  sizeOf: (task: Task) => number,
  run: (task: Task) => Promise<Result>,
): Promise<Result[]> => {
  const waiting = [...tasks];
  const results = new Map<Task, Result>();
  const running = new Set<Task>();
  const taken = (): number => [...running].reduce((sum, task) => sum + sizeOf(task), 0);
  const fits = (task: Task): boolean => running.size === 0 || taken() + sizeOf(task) <= capacity;
  return new Promise((resolve) => {
    const retries = setInterval(() => startWhatFits(), RETRY_MS);
    const startWhatFits = (): void => {
      for (let next = waiting.find(fits); next !== undefined; next = waiting.find(fits)) start(next);
      if (running.size > 0) return;
      clearInterval(retries);
      resolve(tasks.map((task) => results.get(task) as Result));
    };
    const start = (task: Task): void => {
      waiting.splice(waiting.indexOf(task), 1);
      running.add(task);
      void run(task).then((result) => {
        results.set(task, result);
        running.delete(task);
        startWhatFits();
      });
    };
    startWhatFits();
  });
};
