import { go } from '../frame/address.ts';
import type { Approval, Finding, Removal } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import type { Field } from './field.tsx';
import { Findings } from './findings.tsx';
import { ask, Form, typedConfirmation } from './form.tsx';

/** How to reach a host. */
export const hostFields = (host?: { address: string; sshPort: number }): Field[] => [
  { name: 'address', label: t('Address'), value: host?.address },
  { name: 'sshPort', label: t('SSH port'), type: 'number', value: host?.sshPort ?? 22 },
  { name: 'credentialId', label: t('SSH key'), type: 'credential', isOptional: true },
  {
    name: 'hostKeyFingerprint',
    label: t('Fingerprint of the host key'),
    hint: 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub → SHA256:…',
    isOptional: true,
  },
];

interface Rehearsal {
  readonly allowed: boolean;
  readonly findings: readonly Finding[];
}

/** The second half of a change that cannot be undone: what its dry run found, and the button. */
export const Rehearsed = ({
  result,
  name,
  button,
  submit,
}: {
  result: Rehearsal;
  name: string;
  button: string;
  submit: () => Promise<unknown>;
}) =>
  result.allowed ? (
    <Form
      intro={<Findings of={result.findings} />}
      fields={[typedConfirmation(name)]}
      button={button}
      submit={submit}
    />
  ) : (
    <Findings of={result.findings} />
  );

export const askToForget = <Request extends { dryRun?: boolean }>(
  name: string,
  fields: readonly Field[],
  send: (request: Request) => Promise<Removal | Approval>,
  afterwards: string,
): void =>
  ask<Request>(t('Forget {name}', { name }), {
    intro: t('For hosts that no longer exist. Umpire deletes its record and changes nothing on them.'),
    fields: [...fields, { name: 'force', label: t('Even if it still answers'), type: 'check' }],
    button: t('Show the plan'),
    submit: async (request) => {
      const result = (await send({ ...request, dryRun: true })) as Removal;
      const forget = async (): Promise<void> => {
        const answer = await send(request);
        go('digest' in answer ? `/approvals/${answer.id}` : afterwards);
      };
      return <Rehearsed result={result} name={name} button={t('Forget {name}', { name })} submit={forget} />;
    },
  });
