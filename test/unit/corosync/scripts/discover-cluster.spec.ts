import { readFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { peerKeysOf } from '../../../../src/corosync/facts/ring.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const NONCE = '0123456789abcdef';
const RING = `runtime.votequorum.this_node_id (u32) = 1
runtime.members.2.status (str) = joined
nodelist.node.1.nodeid (u32) = 2
nodelist.node.1.ring0_addr (str) = 192.0.2.2`;

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  await host.program('corosync-cmapctl', `echo '${RING}'`);
});

/** Each key is the name of its type. Like the real ssh-keyscan, this one gives up after the seconds in `-T`, and prints nothing. */
const scan = async (types: string, answersAfterSeconds: number) => {
  await host.program(
    'ssh-keyscan',
    `echo "$4" >>${host.directory}/asked
     [ "$2" -gt ${answersAfterSeconds} ] || exec sleep "$2"
     sleep ${answersAfterSeconds}
     case '${types}' in *"$4"*) echo "$7 ssh-$4 $4" ;; *) exit 1 ;; esac`,
  );
  const text = SCRIPTS.discoverCluster.text.replaceAll('/run/umpire-look', `${host.directory}/look`);
  const { stdout } = await host.runAlone(text, NONCE, 'installation', '22');
  const asked = await readFile(`${host.directory}/asked`, 'utf8');
  return { keys: peerKeysOf(readSections(stdout, NONCE), 2), asked: asked.trim().split('\n') };
};

describe('the host key of another member', () => {
  it('is of the first type that it has', async () => {
    expect(await scan('ecdsa rsa', 0)).toEqual({ keys: ['ecdsa'], asked: ['ed25519', 'ecdsa'] });
  });

  it('is found although it is busy', async () => {
    expect(await scan('ed25519 rsa', 4)).toEqual({ keys: ['ed25519'], asked: ['ed25519'] });
  });

  it('is asked for only once if it does not answer', async () => {
    expect(await scan('ed25519 rsa', 60)).toEqual({ keys: [], asked: ['ed25519'] });
  });
});
