import { describe, expect, it } from 'vitest';
import { cmapOf } from '../../../../src/corosync/conf/cmap.ts';
import { deviceSection, netDevice, type NetDevice } from '../../../../src/corosync/conf/net-device.ts';
import { print } from '../../../../src/corosync/conf/print.ts';
import { readDevice } from '../../../../src/corosync/conf/read-device.ts';
import type { Style } from '../../../../src/corosync/conf/rewrite.ts';
import { hostAddress } from '../../../../src/kernel/names.ts';
import { ffsplit, lms } from './clusters.ts';
import { parsed, valueOf } from './real-files.ts';

const written = (device: NetDevice, style: Style) => print({ entries: [deviceSection(device, style)] });
const flat: Style = { indent: '', unit: '', lineEnd: '\n' };

describe('the device we write', () => {
  it('names the port unless it is 5403', () => {
    expect(written(lms(5404), flat)).toContain('\nport: 5404\n');
    expect(written(lms(5403), flat)).toBe(written(lms(), flat));
    expect(written(lms(), flat)).not.toContain('port');
  });

  it('preserves tabs and CRLF', () => {
    const text = written(ffsplit(), { indent: '\t', unit: '\t', lineEnd: '\r\n' });
    expect(text).toContain('\tdevice {\r\n\t\tmodel: net\r\n\t\tnet {\r\n\t\t\talgorithm: ffsplit\r\n');
    expect(text.replaceAll('\r\n', '')).not.toMatch(/[\r\n ]{2}/);
  });

  it.each([ffsplit(), ffsplit(1), lms(), lms(65_535)])('is read back as what was asked for: %j', (device) => {
    const conf = parsed(`quorum {\n${written(device, flat)}}\n`);
    const read = valueOf(readDevice(cmapOf(conf)));
    expect(read).toMatchObject({ model: 'net', votes: device.votes });
    const { host, port, tls, algorithm } = device;
    expect(read?.net).toMatchObject({ host, port, tls, algorithm });
  });

  it('accepts an IPv6 address without treating its colons as separators', () => {
    const device = valueOf(netDevice(valueOf(hostAddress('fd00::2')), 'lms'));
    const read = valueOf(readDevice(cmapOf(parsed(`quorum {\n${written(device, flat)}}\n`))));
    expect(read?.net?.host).toBe('fd00::2');
  });

  it.each([0, -1, 65_536, 5403.5, Number.NaN])('refuses the port %s', (port) => {
    const result = netDevice(valueOf(hostAddress('a')), 'lms', port);
    expect(result.ok ? [] : result.findings.map(({ code }) => code)).toEqual(['device_port_not_allowed']);
  });
});
