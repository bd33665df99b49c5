import { ids, sameKey } from './records.ts';
import type { Chapter } from './describe-advice.ts';
import { expect, vi } from 'vitest';
import { untilAdvised } from '../advice.ts';
import { onAll } from '../life/living-cluster.ts';
import { arbiterRuns, inTurn, onArbiter, sshdWith, type Action } from './faults.ts';
import { allOf, answerTo, call, PATIENCE } from './requests.ts';

const ROTATION = '/v1/ssh-credentials/{credential}/rotation';
const CREDENTIAL = 'GET /v1/ssh-credentials/{credential}';
const rotateKey = call(`POST ${ROTATION}`, {});
const theCredential = answerTo(CREDENTIAL);
const credential = call<{ rotation: { publicKey: string } | null }>(CREDENTIAL);
const untilRotated = inTurn(rotateKey, (operator) =>
  vi.waitFor(async () => expect((await credential(operator)).rotation).toBeNull(), PATIENCE),
);

const keyCommand = onArbiter(sshdWith('AuthorizedKeysCommand /bin/cat /etc/ssh/keys\nAuthorizedKeysCommandUser root'));
const KEYS = '/root/.ssh/authorized_keys';
const withoutEd25519 = onArbiter(sshdWith('PubkeyAcceptedAlgorithms -ssh-ed25519'));
const onEcdsaKey: Action = async (operator) => {
  const { arbiter, allHosts } = operator.world.lab;
  const { stdout } = await arbiter.run("ssh-keygen -q -t ecdsa -N '' -f /root/key && cat /root/key.pub");
  await onAll(allHosts, `echo '${stdout.trim()}' >>${KEYS}`);
  await call('PATCH /v1/ssh-credentials/{credential}', { privateKey: await arbiter.readFile('/root/key') })(operator);
};

export const SSH_KEYS: readonly Chapter[] = [
  {
    name: 'two credentials have the same key',
    cause: inTurn(
      sameKey,
      async (operator) => {
        const { nodes } = await call<{ nodes: { id: string }[] }>('GET /v1/clusters/{cluster}')(operator);
        await call(`PATCH /v1/clusters/{cluster}/nodes/${nodes[0]?.id}`, { credentialId: ids.duplicate })(operator);
      },
      rotateKey,
    ),
    ask: theCredential,
    advice: { old_key_still_needed: /Rotate that credential too/ },
    follow: inTurn(
      call(() => `POST /v1/ssh-credentials/${ids.duplicate}/rotation`, {}),
      (operator) =>
        vi.waitFor(
          async () =>
            expect(await call(`GET /v1/ssh-credentials/${ids.duplicate}`)(operator)).toMatchObject({ rotation: null }),
          PATIENCE,
        ),
      untilRotated,
    ),
  },
  {
    name: 'sshd gets its keys from a command',
    cause: inTurn(arbiterRuns(`mv ${KEYS} /etc/ssh/keys`), keyCommand.cause, rotateKey),
    ask: theCredential,
    advice: { authorized_key_not_found: /add the new key wherever sshd gets its keys/ },
    follow: inTurn(
      async (operator) =>
        operator.world.lab.arbiter.run(`echo '${(await credential(operator)).rotation?.publicKey}' >>/etc/ssh/keys`),
      rotateKey,
      (operator) => untilAdvised(() => theCredential(operator), { old_key_still_accepted: /./ }),
    ),
  },
  {
    name: 'that command still has the old key',
    ask: allOf(
      theCredential,
      answerTo(`DELETE ${ROTATION}`),
      answerTo('PATCH /v1/ssh-credentials/{credential}', { user: 'umpire' }),
    ),
    advice: {
      old_key_still_accepted: /Remove it wherever else/,
      key_rotation_not_cancellable: 'Let the rotation end',
      key_rotation_under_way: 'Let the rotation end',
    },
    follow: inTurn(arbiterRuns('sed -i 1d /etc/ssh/keys'), untilRotated),
  },
  {
    name: 'sshd does not accept Ed25519',
    cause: inTurn(onEcdsaKey, withoutEd25519.cause, rotateKey),
    ask: theCredential,
    advice: { new_key_refused: /Check that its sshd accepts Ed25519 keys/ },
    follow: inTurn(withoutEd25519.follow, untilRotated),
  },
];
