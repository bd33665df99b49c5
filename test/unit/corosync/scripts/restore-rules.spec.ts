import { describe, expect, it } from 'vitest';
import { composed } from '../../../../src/corosync/compose-scripts.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const table = (name: string, ...rules: readonly string[]): string =>
  `table inet ${name} {\n  chain c {\n${rules.map((rule) => `    tcp dport ${rule}\n`).join('')}  }\n}\n`;

const FIREWALL = table('umpire_qnetd_5410', '5410 ip saddr != 10.0.0.1 drop', '5410 drop');
const REDIRECT = table('umpire_redirect_5410', '443 ip saddr 10.0.0.1 redirect to :5410');
const [FIREWALL_UNIT, REDIRECT_UNIT] = ['umpire-firewall@5410.service', 'umpire-redirect@5410.service'];
const BOTH = [FIREWALL_UNIT, REDIRECT_UNIT];

describe('the timer of an arbiter reloads', () => {
  it.each<[string, loaded: string, active: string[], reloaded: string[]]>([
    ['nothing while all rules are loaded', FIREWALL + REDIRECT, BOTH, []],
    ['all rules after a flush', table('other', '22 accept'), BOTH, BOTH],
    ['a table that was emptied', FIREWALL + table('umpire_redirect_5410'), BOTH, [REDIRECT_UNIT]],
    ['a table that lacks one rule', table('umpire_qnetd_5410', '5410 drop') + REDIRECT, BOTH, [FIREWALL_UNIT]],
    ['no rules whose unit was stopped', '', [REDIRECT_UNIT], [REDIRECT_UNIT]],
  ])('%s', async (_, loaded, active, reloaded) => {
    using host = new Sandbox();
    host.write('/etc/umpire-firewall/5410.nft', FIREWALL);
    host.write('/etc/umpire-redirect/5410.nft', REDIRECT);
    host.prints('nft', '*', loaded);
    for (const unit of active) host.start(unit);
    await host.run(composed('restore-rules', 'restore-rules'), []);
    expect(host.commands().toSorted()).toEqual(reloaded.map((unit) => `systemctl reload --job-mode=fail ${unit}`));
  });
});
