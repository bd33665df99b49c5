import { readFileSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { freePort, placeOf, STOCK_INSTANCE } from '../../../../src/corosync/qnetd/instance-place.ts';

const SCRIPT = readFileSync(new URL('../../../../src/corosync/scripts/qnetd-instance.sh', import.meta.url), 'utf8');

describe('the place of an instance', () => {
  it('is Debian’s default for the shared instance, and depends on the port otherwise', () => {
    expect(placeOf({ customerId: null, port: 5403 })).toEqual(STOCK_INSTANCE);
    expect(placeOf({ customerId: 'acme', port: 5410 })).toEqual({
      key: '5410',
      unit: 'umpire-qnetd@5410.service',
      socket: '/run/umpire-qnetd/5410/qnetd.sock',
      database: '/var/lib/umpire-qnetd/5410/nssdb',
      group: null,
    });
  });

  it.each([STOCK_INSTANCE, placeOf({ customerId: 'acme', port: 5410 })])(
    'matches the names in the host script ($key)',
    ({ key, unit, socket, database }) => {
      const asked = `${SCRIPT}\nqnetd_instance ${key}\nprintf '%s %s %s' "$qnetd_unit" "$qnetd_socket" "$qnetd_database"`;
      expect(execFileSync('sh', ['-c', asked], { encoding: 'utf8' })).toBe(`${unit} ${socket} ${database}`);
    },
  );
});

describe('a free port', () => {
  const ports = fc.tuple(fc.integer({ min: 1024, max: 65_535 }), fc.integer({ min: 0, max: 40 }));

  it('is the lowest unused port of the range, or null', async () => {
    await fc.assert(
      fc.property(ports, fc.array(fc.integer({ min: 0, max: 60 })), ([first, width], offsets) => {
        const last = Math.min(first + width, 65_535);
        const taken = offsets.map((offset) => first + offset);
        const found = freePort([first, last], taken);
        const free = Array.from({ length: last - first + 1 }, (_, at) => first + at).filter((p) => !taken.includes(p));
        expect(found).toBe(free[0] ?? null);
      }),
    );
  });
});
