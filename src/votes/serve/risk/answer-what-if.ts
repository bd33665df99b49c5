import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { invalid } from '../../../kernel/refusal.ts';
import { EvaluateVotes } from '../../evaluate/evaluate-votes.ts';
import { answerWhatIf, type WhatIfAnswer } from '../../rules/what-if-answer.ts';
import { RefreshNodes } from '../../watch/refresh-nodes.ts';
import { WatchRegistered } from '../../watch/watch-registered.ts';
import { failureIn, type WhatIfQuery } from './what-if.schema.ts';

@Injectable()
export class AnswerWhatIf {
  constructor(
    private readonly evaluate: EvaluateVotes,
    private readonly watch: WatchRegistered,
    private readonly refresh: RefreshNodes,
  ) {}

  /**
   * Calculates who would stay quorate, from the newest views of the cluster.
   * @throws `invalid` for nodes that the cluster does not have; `conflict` while its node ids are unknown
   */
  async run(cluster: ClusterWithNodes, query: WhatIfQuery): Promise<WhatIfAnswer> {
    const failure = failureIn(cluster, query);
    if (query.refresh === 'true') await this.refresh.run(cluster);
    const views =
      cluster.state === 'onboarded' ? (await this.evaluate.gather(cluster)).views : await this.watch.onRequest(cluster);
    const result = answerWhatIf(views, query.from, failure);
    if (result.ok) return result.value;
    throw invalid(result.findings);
  }
}
