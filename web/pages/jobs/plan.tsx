import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Field } from '../../parts/field.tsx';
import { Failure, Findings, Said } from '../../parts/findings.tsx';
import { Form, typedConfirmation } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import type { OfCustomer } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { umpire, UmpireError, type Cluster, type Job, type NewJob, type Plan } from '../../service/umpire.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { optionsOfJob } from './job-options.ts';
import { usePlan, type Planner } from './use-plan.ts';
import { Effects, rowsOf, Steps } from './steps.tsx';

const ODD_RISKS = ['qdevice_single_point_of_failure', 'last_node_overload', 'ceph_stops_without_majority'];
const ASKS_FIRST = ['revoke', 'trust-ca', 'distrust-ca'];
const DANGEROUS = ['offboard', 'revoke', 'retire-instance', 'distrust-ca'];

type Options = Readonly<Record<string, Field['value']>>;

const JOBS: Planner = { plan: umpire.jobs.plan, start: umpire.jobs.start };
/** Somebody has changed the hosts, or planned again, since the plan was shown. */
const OUTDATED = ['plan_changed', 'wrong_stage'];

interface PlanProps {
  readonly request: NewJob;
  /** Of the cluster or the arbiter. */
  readonly name: string;
  readonly nodes?: Cluster['nodes'];
  readonly planner?: Planner;
  readonly customer?: OfCustomer;
  readonly onStart: (job: Job) => void;
  /** Shown below the heading. */
  readonly children?: ComponentChildren;
}

const titleOf = (plan: Plan | undefined, name: string, kind: NewJob['kind']): string => {
  const before = plan?.quorum?.now.nodeLossesSurvived;
  const n = plan?.quorum?.after.nodeLossesSurvived;
  const errors = plan?.findings.filter(({ severity }) => severity === 'error').map(({ code }) => code) ?? [];
  if (errors.join() === 'window_needed') return t('Open an access window first: {change}', { change: JOB_KINDS[kind] });
  if (errors.join() === 'signature_needed')
    return t('Sign the allow-list first: {change}', { change: JOB_KINDS[kind] });
  if (errors.join().startsWith('already_')) return t('Already done: {change}', { change: JOB_KINDS[kind] });
  if (plan && !plan.allowed) return t('Not possible yet: {change}', { change: JOB_KINDS[kind] });
  if (plan?.steps.length === 0) return t('{name} needs no change', { name });
  return before === n
    ? JOB_KINDS[kind]
    : t('{name} will survive {n} loss instead of {before}|{name} will survive {n} losses instead of {before}', {
        name,
        n,
        before,
      });
};

interface ConsentsProps {
  readonly of: Plan['findings'];
  /** The codes of those that are ticked. */
  readonly given: readonly string[];
  readonly onChange: (given: readonly string[]) => void;
}

const Consents = ({ of: findings, given, onChange }: ConsentsProps) => (
  <>
    {findings.map(({ code, message, remedy }) => (
      <label class="check">
        <input
          type="checkbox"
          checked={given.includes(code)}
          onChange={() => onChange(given.includes(code) ? given.filter((one) => one !== code) : [...given, code])}
        />
        <span>
          <Said text={remedy} code={`remedy:${code}`} />
          <small lang="en">{message}</small>
        </span>
      </label>
    ))}
  </>
);

/** What a job would do. The button starts exactly the plan that is shown. */
export const PlanView = ({ request: bare, name, nodes, planner = JOBS, customer, onStart, children }: PlanProps) => {
  const fields = optionsOfJob(bare, nodes);
  const defaults = Object.fromEntries(fields.flatMap(({ name: key, value }) => (value ? [[key, value]] : [])));
  const [options, setOptions] = useState<Options | null>(ASKS_FIRST.includes(bare.kind) ? null : defaults);
  const [accepted, accept] = useState<readonly string[]>([]);
  const [answered, setAnswered] = useState<Plan['questions']>([]);
  const [round, setRound] = useState(0);
  const [removesKey, setRemovesKey] = useState(false);
  const leaving = removesKey ? { removeKey: true } : {};
  const risk = accepted.length === ODD_RISKS.length ? { acceptOddNodeRisk: true } : {};
  const answers = Object.fromEntries(answered.flatMap((question) => Object.entries(question.options)));
  const requestWith = (chosen: object | null) =>
    ({ ...bare, options: { ...bare.options, ...chosen, ...risk, ...answers, ...leaving } }) as NewJob;
  const request = requestWith(options);
  const { plan, error, isCurrent, read } = usePlan(planner, options && request, round);
  const choose = (chosen: Options): Promise<void> => read(requestWith(chosen)).then(() => setOptions(chosen));
  const [outdated, setOutdated] = useState<UmpireError>();
  const start = async (confirmed: Plan['outline']): Promise<void> => {
    try {
      onStart(await planner.start({ ...request, confirmed }));
    } catch (thrown) {
      if (!(thrown instanceof UmpireError) || !OUTDATED.includes(thrown.code)) throw thrown;
      setOutdated(thrown);
      setRound(round + 1);
    }
  };
  const mustAccept = accepted.length > 0 || plan?.findings.some(({ code }) => code === 'odd_node_risk_not_accepted');
  const risks = plan?.findings.filter(({ code }) => mustAccept && ODD_RISKS.includes(code)) ?? [];
  // A plan lists only its open questions.
  const asked = [...answered, ...(plan?.questions ?? [])];
  const questions = plan?.findings.filter(({ code }) => asked.some((one) => one.code === code)) ?? [];
  const answer = (codes: readonly string[]): void => setAnswered(asked.filter(({ code }) => codes.includes(code)));
  const shownApart = [...risks, ...questions];
  const findings =
    plan?.findings.filter((one) => !shownApart.includes(one) && one.code !== 'odd_node_risk_not_accepted') ?? [];
  const steps = rowsOf(plan?.steps ?? []).length;
  const lead = !isCurrent
    ? options && t('Reading the hosts…')
    : steps > 0 &&
      t(
        '{n} step. Until you press the button, Umpire only reads.|{n} steps. Until you press the button, Umpire only reads.',
        { n: steps },
      );
  const shown = fields.map((field) => ({ ...field, value: options?.[field.name] }));
  const form = (
    <Form<Options> fields={shown} button={options ? t('Update the plan') : t('Show the plan')} submit={choose} />
  );
  return (
    <>
      <Heading customer={customer} name={name} title={titleOf(plan, name, bare.kind)} lead={lead} />
      {children}
      <div class="grid" aria-busy={options !== null && !isCurrent}>
        <div>
          {!options && <div class="sheet section form">{form}</div>}
          <Failure error={error ?? outdated} />
          {questions.length > 0 && (
            <Section title={t('This job needs your decision. Accept it to continue.')} tone="risk">
              <Consents of={questions} given={answered.map(({ code }) => code)} onChange={answer} />
            </Section>
          )}
          {findings.length > 0 && (
            <Section title={t('What Umpire found ({n})', { n: findings.length })}>
              <Findings of={findings} />
              {findings.some(({ code }) => code === 'device_already_there') && 'clusterId' in bare && (
                <a href={`/clusters/${bare.clusterId}/plan/reconcile`}>{t('Take over the existing quorum device')}</a>
              )}
            </Section>
          )}
          {risks.length > 0 && (
            <Section
              title={t('An odd number of nodes rarely needs an arbiter. Accept each risk to continue.')}
              tone="risk"
            >
              <Consents of={risks} given={accepted} onChange={accept} />
            </Section>
          )}
          {bare.kind === 'offboard' && (
            <div class="sheet section">
              <label class="check">
                <input type="checkbox" checked={removesKey} onChange={() => setRemovesKey(!removesKey)} />
                <span>{t('At the end, remove Umpire’s SSH key and any tunnel from the nodes')}</span>
              </label>
            </div>
          )}
          <Steps steps={plan?.steps ?? []} nodes={nodes} />
          {isCurrent && plan?.allowed && steps > 0 ? (
            <Form
              intro={plan.needsApproval && t('Nothing changes until a second person approves.')}
              fields={[DANGEROUS.includes(bare.kind) && typedConfirmation(name)]}
              button={`${plan.needsApproval ? t('Ask for approval') : JOB_KINDS[bare.kind]}: ${name}`}
              submit={() => start(plan.outline)}
            />
          ) : (
            <div class="acts">
              {isCurrent && <button onClick={() => setRound(round + 1)}>{t('Check again')}</button>}
            </div>
          )}
        </div>
        <div>
          {plan && (plan.allowed || shownApart.length > 0) && <Effects of={plan} order="first" />}
          {fields.length > 0 && options && (
            <details class="sheet section">
              <summary>{t('Options')}</summary>
              {form}
            </details>
          )}
        </div>
      </div>
    </>
  );
};
