import { expect } from 'vitest';
import type { VoteFinding } from '../../../../src/votes/rules/vote-finding.ts';
import type { VoteState } from '../../../../src/votes/rules/vote-state.ts';

export const codes = ({ findings }: VoteState): string[] => findings.map((finding) => finding.code);

export const found = (state: VoteState, code: string): VoteFinding =>
  state.findings.find((finding) => finding.code === code) ?? expect.fail(`${code} is not among ${codes(state).join()}`);
