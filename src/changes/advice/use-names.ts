import { Injectable } from '@nestjs/common';
import { CommandNamesStore } from './command-names.store.ts';
import { idsInCommands, withNamesInCommands } from './rules/advice-in-answer.ts';
import { nodesMeant, withNodeNames } from './rules/node-names.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { Session } from '../../platform/database/database.ts';

/** Puts names into texts that leave the service, as far as the reader's scope covers them. */
@Injectable()
export class UseNames {
  constructor(private readonly names: CommandNamesStore) {}

  /** @returns a function that replaces the ids in the commands of any of these texts */
  async inCommands(session: Session, scope: Scope, texts: readonly string[]): Promise<(text: string) => string> {
    const names = await this.names.of(session, scope, [...new Set(texts.flatMap(idsInCommands))]);
    return (text) => withNamesInCommands(text, names);
  }

  /** Changes only the messages. @param clusterId the cluster whose nodes they may mention */
  async inFindings(
    session: Session,
    scope: Scope,
    clusterId: string | null,
    findings: readonly Finding[],
  ): Promise<Finding[]> {
    const messages = findings.map(({ message }) => message);
    const named = await this.inCommands(session, scope, messages);
    const nodes = await this.names.nodesOf(session, scope, clusterId === null ? [] : [clusterId]);
    const own = nodes.get(clusterId) ?? [];
    return findings.map((finding) => ({
      ...finding,
      message: named(withNodeNames(finding.message, nodesMeant(own, finding.params))),
    }));
  }
}
