import type { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { invalid, Refusal } from '../kernel/refusal.ts';
import { customerOf } from '../kernel/scope.ts';
import type { TokenScope } from '../kernel/token-scopes.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { NamedInFile } from './fleet-file.schema.ts';
import { ByName, type FleetState, type Named } from './fleet-state.ts';
import type { UseCases } from './use-cases.ts';

/** A record that exists, or that an earlier change will create. Until then, its id is a stand-in. */
export interface Known {
  id: string;
}

/** One difference between the file and the service. */
export interface Difference {
  readonly action: 'add' | 'change' | 'job';
  readonly what: string;
  readonly details?: string;
  /** Such as `fleet.customers.2`. */
  readonly entry: string;
}

export interface RecordChange extends Difference {
  /** That of the single request. */
  readonly needs: TokenScope;
  readonly apply: () => Promise<unknown>;
}

/** It changes hosts, so it needs a plan and a request of its own. */
export interface JobChange extends Difference {
  readonly cluster: Known;
  readonly moveTo?: Known;
}

/** What a single request would be. */
interface Request<Schema extends z.ZodType, Answer> {
  readonly needs: TokenScope;
  readonly schema: Schema;
  /** Called for the plan, and again when the ids in it are known. */
  readonly body: () => z.input<Schema>;
  /** The checks of its use case that need no earlier change. It throws their refusal. */
  readonly check?: (body: z.output<Schema>) => unknown;
  readonly send: (body: z.output<Schema>) => Promise<Answer>;
}

/** What `apply` would do, in the order in which it can be done. */
export class Comparison {
  readonly changes: RecordChange[] = [];
  readonly jobs: JobChange[] = [];
  /** What the user should know, about the file and about the changes that were made. */
  readonly findings: Finding[] = [];
  /** What the file adds, and its customers under the names that it gives them. */
  readonly planned = {
    customers: new ByName<Named>(),
    credentials: new ByName<Named>(),
    jumpHosts: new ByName<Named>(),
    arbiters: new ByName<Named>(),
    clusters: new ByName<Named>(),
  };
  /** The path of the entry that is being compared. */
  entry = 'fleet';
  private readonly checks: { entry: string; what: string; check: () => unknown }[] = [];

  constructor(
    readonly caller: Caller,
    readonly state: FleetState,
    readonly use: UseCases,
  ) {}

  /** Compares the entries of a list within the current entry. */
  each<Item>(list: string, items: readonly Item[] | undefined, compare: (item: Item) => void): void {
    const outer = this.entry;
    for (const [at, item] of (items ?? []).entries()) {
      this.entry = `${outer}.${list}.${at}`;
      compare(item);
    }
    this.entry = outer;
  }

  /** @param earlier the entry with which the current one clashes */
  refusal(detail: string, earlier?: string): Refusal {
    return invalid(error('fleet_entry_refused', this.entry, { detail, ...(earlier && { earlier }) }));
  }

  /** Asks the use cases about every change. @throws the first refusal, with its entry */
  async check(): Promise<void> {
    const yielder = new EventLoopYielder();
    for (const { entry, what, check } of this.checks) {
      await yielder.yieldIfDue();
      await Promise.try(check).catch((thrown: unknown) => {
        if (!(thrown instanceof Refusal)) throw thrown;
        const { reason, detail: cause } = thrown;
        if (reason === 'invalid' || reason === 'unprocessable')
          throw invalid(error('fleet_entry_refused', entry, { detail: `In the ${what}: ${cause}`, cause }));
        // A missing right or approval keeps its status and its code.
        const place = error('fleet_entry_refused', entry, { detail: `The change of the ${what} was refused.` });
        throw thrown.withFindings([thrown.asFinding(what), place]);
      });
    }
  }

  /** @param details the values, unless `what` has them */
  add<Schema extends z.ZodType>(what: string, request: Request<Schema, Known | void>, details?: string): Known {
    const thing: Known = { id: randomUUIDv7() };
    const send = this.checked(what, request);
    const apply = async () => (thing.id = (await send())?.id ?? thing.id);
    this.changes.push({ action: 'add', what, details, entry: this.entry, needs: request.needs, apply });
    return thing;
  }

  change<Schema extends z.ZodType>(
    what: string,
    differing: readonly string[],
    request: Request<Schema, unknown>,
  ): void {
    if (differing.length === 0) return;
    const [details, apply] = [differing.join(', '), this.checked(what, request)];
    this.changes.push({ action: 'change', what, details, entry: this.entry, needs: request.needs, apply });
  }

  /** The body as its route would get it. @throws a refusal if that route would not take it */
  parsed<Schema extends z.ZodType>(what: string, schema: Schema, body: z.input<Schema>): z.output<Schema> {
    // A field that is undefined would overwrite the stored value.
    const read = schema.safeParse(JSON.parse(JSON.stringify(body)));
    if (read.success) return read.data;
    const [issue] = read.error.issues;
    throw this.refusal([`In the ${what}`, issue?.path.join('.'), issue?.message].filter(Boolean).join(': '));
  }

  /** The stored record that an entry describes. */
  stored<Thing extends Named>(
    records: ByName<Thing>,
    owner: Known | undefined,
    { id, name }: { readonly id?: string; readonly name: string },
  ): Thing | undefined {
    const [found] = records.called(owner?.id ?? null, id ?? name);
    if (found || id === undefined) return found;
    throw this.refusal(`Umpire has nothing with the id of "${name}". Remove the id, and give it a name of its own.`);
  }

  /** Without a name, it is the provider, or the customer whose token this is. */
  owner(name: string | undefined): Known | undefined {
    if (name !== undefined) return this.customer(name);
    const id = customerOf(this.caller.scope);
    return id === null ? undefined : { id };
  }

  customer(name: string): Known {
    const listed = this.planned.customers.called(null, name);
    const [found, namesake] = listed.length > 0 ? listed : this.state.customers.called(null, name);
    if (namesake) throw this.refusal(`There are several customers called "${name}". Use a reference or the id of one.`);
    return found ?? this.missing(`customer "${name}"`);
  }

  /** By its name, its id or its address. */
  arbiter(name: string): Known {
    const named = this.planned.arbiters.called(null, name)[0] ?? this.state.arbiters.called(null, name)[0];
    if (named) return named;
    const [found, another] = this.state.arbiters.all.filter(({ address }) => address === name.toLowerCase());
    if (another) throw this.refusal(`There are several arbiters at ${name}. Use the name of one.`);
    return found ?? this.missing(`arbiter "${name}"`);
  }

  /** What a window or a schedule is for. Without any, it is for everything that the caller has. */
  subject({ customer, cluster, arbiter }: NamedInFile): { readonly field: string; readonly record: Known | undefined } {
    if (cluster !== undefined) return { field: 'clusterId', record: this.cluster(cluster) };
    if (arbiter !== undefined) return { field: 'arbiterId', record: this.arbiter(arbiter) };
    return { field: 'customerId', record: this.owner(customer) };
  }

  missing(what: string, advice = 'Correct the name, or add it.'): never {
    throw this.refusal(`The ${what} is neither in the file nor in Umpire. ${advice}`);
  }

  private cluster(path: string): Known {
    const slash = path.lastIndexOf('/');
    const missing = (): never => this.missing(`cluster "${path}"`, 'Write it as customer/name.');
    if (slash < 0) return this.state.clusters.withId(path) ?? missing();
    const [{ id }, name] = [this.customer(path.slice(0, slash)), path.slice(slash + 1)];
    return this.planned.clusters.called(id, name)[0] ?? this.state.clusters.called(id, name)[0] ?? missing();
  }

  /** Checks the body now, so that a mistake at the end of the file stops the changes before it too. */
  private checked<Schema extends z.ZodType, Answer>(what: string, request: Request<Schema, Answer>) {
    const { schema, body, check, send } = request;
    const planned = this.parsed(what, schema, body());
    if (check) this.checks.push({ entry: this.entry, what, check: () => check(planned) });
    return () => send(this.parsed(what, schema, body()));
  }
}

/** Lets later entries refer to a record that does not exist yet. */
export const plan = (index: ByName<Named>, thing: Known, name: string, owner?: Known): void =>
  index.add(Object.assign(thing, { name, customerId: owner?.id }));

const shown = (value: unknown): string =>
  (Array.isArray(value) ? value.map(String).toSorted().join(' ') : String(value)).normalize() || 'none';

/** Describes the fields that the file gives and that differ. A field that the file leaves out stays as it is. */
export const differences = <Fields extends Record<string, unknown>>(
  wanted: Fields,
  present: { readonly [Field in keyof Fields]?: unknown },
): string[] =>
  Object.keys(wanted)
    .filter((field) => wanted[field] !== undefined && shown(wanted[field]) !== shown(present[field]))
    // A URL can be secret.
    .map((field) =>
      field === 'url' ? 'url' : `${field}: ${shown(present[field] ?? 'none')} → ${shown(wanted[field])}`,
    );

/** Describes the values of a new record. */
export const valuesText = (values: object): string =>
  Object.entries(values)
    .filter(([, value]) => value !== null)
    .map(([field, value]) => `${field}: ${shown(value)}`)
    .join(', ');
