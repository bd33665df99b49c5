import { ARBITER_CHECKS } from '../../../conformance/rules/arbiter-checks.ts';
import { INSTANCE_CHECKS } from '../../../conformance/rules/instance-checks.ts';
import { CLUSTER_CHECKS, NODE_CHECKS } from '../../../conformance/rules/node-checks.ts';
import type { ReportLanguage } from '../report-kind.ts';
import { DE_CHECKS } from './de-checks.ts';
import { FR_CHECKS } from './fr-checks.ts';
import { OLD_HOST_CHECK } from '../../../conformance/rules/old-host-check.ts';
import { TEST_CHECKS } from '../../../conformance/rules/test-checks.ts';

const CHECKS = [
  ...ARBITER_CHECKS,
  ...INSTANCE_CHECKS,
  ...Object.values(TEST_CHECKS),
  OLD_HOST_CHECK,
  ...NODE_CHECKS,
  ...CLUSTER_CHECKS,
];

/** Not part of `Words`, which the PDF thread loads too: it has no use for the checks themselves. */
export const CHECK_NAMES: Readonly<Record<ReportLanguage, Readonly<Record<string, string>>>> = {
  en: Object.fromEntries(CHECKS.map(({ code, title }) => [code, title])),
  fr: FR_CHECKS,
  de: DE_CHECKS,
};
