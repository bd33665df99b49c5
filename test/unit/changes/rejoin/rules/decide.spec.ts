import { describe, expect, it } from 'vitest';
import { decideRejoin, type RejoinFacts } from '../../../../../src/changes/rules/jobs/rejoin.ts';

const file = (version: number, { name = 'duo', second = 'two', comment = '' } = {}): string =>
  btoa(`${comment}
totem {
  version: 2
  cluster_name: ${name}
  config_version: ${version}
}
nodelist {
  node {
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    nodeid: 2
    ring0_addr: ${second}
  }
}
quorum {
  provider: corosync_votequorum
}
`);

const member: RejoinFacts = {
  config: file(8),
  runningVersion: '8',
  versionExit: null,
  keyDigest: 'key',
  ownNames: ['10.0.0.1'],
};
const node: RejoinFacts = {
  config: file(7),
  runningVersion: null,
  versionExit: { own: '7', members: '8' },
  keyDigest: 'key',
  ownNames: ['10.0.0.2', 'two'],
};

describe('a node whose corosync has exited because of its version', () => {
  it('gets the file that the members run', () => {
    expect(decideRejoin(node, [node, member])).toEqual({ outdated: file(7), current: file(8), version: '8' });
  });

  it('is started if it has that file already (invariant 10)', () => {
    expect(decideRejoin({ ...node, config: file(8) }, [member])).toMatchObject({ outdated: file(8), current: file(8) });
  });

  it.each<[string, Partial<RejoinFacts>, readonly Partial<RejoinFacts>[], RegExp]>([
    ['no member answers', {}, [], /no member/],
    ['its file is not a corosync.conf', { config: btoa('}') }, [{}], /cannot be read/],
    ['a member has a file that it does not run', {}, [{ config: file(9) }], /same file/],
    ['the members have different files', {}, [{}, { config: file(8, { comment: '#' }) }], /same file/],
    ['it has another key (invariant 33)', { keyDigest: 'other' }, [{}], /authkey/],
    ['the cluster has no key (invariant 33)', { keyDigest: null }, [{ keyDigest: null }], /authkey/],
    ['its cluster has another name (invariant 33)', { config: file(7, { name: 'other' }) }, [{}], /does not list/],
    ['it was taken off the list', {}, [{ config: file(8, { second: 'three' }) }], /does not list/],
    ['it has met a newer version', { versionExit: { own: '7', members: '9' } }, [{}], /newer version/],
    ['its file was edited (invariant 12)', { config: file(8, { comment: '#' }) }, [{}], /edited/],
  ])('gets nothing if %s', (_, own, others, reason) => {
    const members = others.map((changes) => ({ ...member, ...changes }));
    expect(decideRejoin({ ...node, ...own }, members)).toMatch(reason);
  });
});
