import { describeUpgradeFrom } from './apt/upgraded-by-apt.ts';

describeUpgradeFrom('1.1.0');
