import type { CauseCode } from '../../../../src/diagnosis/rules/cause.ts';
import { SECOND_MS } from '../../../../src/kernel/time.ts';
import { ShortBreaks } from '../../../../src/reports/rules/short-breaks.ts';

/** 300 sites with a new address every night, a patch round, and a few other events. */
export const breaksOfAMonth = (): ShortBreaks => {
  const breaks = new ShortBreaks();
  const add = (times: number, code: CauseCode, key: string, seconds: number, customer = ''): void => {
    const causes = [{ code, key, culprits: [], subject: '', isAboutArbiter: code === 'arbiter_down', action: null }];
    const assessment = { key, causes, meaning: 'vote_missing' } as const;
    for (let time = 0; time < times; time += 1) breaks.add({ assessment, lengthMs: seconds * SECOND_MS, customer });
  };
  for (let site = 1; site <= 300; site += 1) {
    add(30, 'address_changed', `site:${site}`, 12, `Customer ${site}`);
    add(2, 'node_shut_down', `cluster:${site}`, 240, `Customer ${site}`);
  }
  add(9, 'site_dark', 'site:7', 95, 'Customer 7');
  add(4, 'device_stopped', 'cluster:20', 20, 'Customer 20');
  add(2, 'only_tunnel_absent', 'site:3', 50, 'Customer 3');
  add(1, 'arbiter_down', 'arbiter:1', 70);
  return breaks;
};
