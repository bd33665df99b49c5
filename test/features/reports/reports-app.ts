import { createPublicKey, verify } from 'node:crypto';
import { expect } from 'vitest';
import type { ReportSource } from '../../../src/reports/report-source.ts';
import { Sources } from '../../../src/reports/sources.ts';
import type { Agent, TestApp } from '../app.ts';
import { eventually } from '../changes/jobs-app.ts';

export const PATH = '/v1/reports';

/** The fields of a report in the API that tests use. */
export interface ShownReport {
  readonly id: string;
  readonly kind: string;
  readonly state: string;
  readonly finding: { readonly code: string } | null;
  readonly customerId: string | null;
  readonly fileName: string;
  readonly bytes: number | null;
  readonly sha256: string | null;
  readonly scheduleId: string | null;
  readonly from: string;
  readonly to: string;
}

export interface Signature {
  readonly signature: string;
  readonly publicKey: string;
  readonly sha256: string;
  readonly checkpoint: { readonly text: string; readonly size: number };
}

/** Makes every changes report run this instead of gathering its data. */
export const instead = (app: TestApp, gather: ReportSource['gather']): (() => void) => {
  const source = app.umpire.app.get(Sources, { strict: false }).of('changes');
  const real = source.gather.bind(source);
  source.gather = gather;
  return () => (source.gather = real);
};

/** The fields of a report's JSON file that tests use. */
export interface JsonReport {
  readonly checkpoint: { readonly text: string };
  readonly customer: { readonly name: string } | null;
  readonly summary: Readonly<Record<string, number | null>>;
  readonly tables: Readonly<Record<string, readonly Readonly<Record<string, unknown>>[]>>;
  readonly notes: readonly string[];
  readonly caveat?: string;
  readonly brief?: { readonly headline: string; readonly paragraphs: readonly { readonly lines: readonly string[] }[] };
}

/** Requests a report. @returns its path */
export const ask = async (agent: Agent, body: object): Promise<string> => {
  const answer = await agent.post(PATH).send(body).expect(202);
  const { id, state } = answer.body as ShownReport;
  expect(state).toBe('queued');
  expect(answer.headers['location']).toBe(`${PATH}/${id}`);
  return `${PATH}/${id}`;
};

export const shown = async (agent: Agent, path: string): Promise<ShownReport> =>
  (await agent.get(path).expect(200)).body as ShownReport;

/** Waits until the report is done or has failed. */
export const ended = (agent: Agent, path: string): Promise<ShownReport> =>
  eventually(
    () => shown(agent, path),
    ({ state }) => state === 'done' || state === 'failed',
  );

/** The bytes of a file, with the response headers. */
export const fileOf = async (agent: Agent, path: string) => {
  const answer = await agent
    .get(`${path}/file`)
    .buffer(true)
    .parse((response, done) => {
      const pieces: Buffer[] = [];
      response.on('data', (piece: Buffer) => pieces.push(piece));
      response.on('end', () => done(null, Buffer.concat(pieces)));
    })
    .expect(200);
  return { bytes: answer.body as Buffer, headers: answer.headers };
};

/** Whether the detached signature matches these bytes, checked with Node's own Ed25519. */
export const isSigned = (bytes: Buffer, { signature, publicKey }: Signature): boolean => {
  const key = createPublicKey(publicKey);
  return verify(null, bytes, key, Buffer.from(signature, 'base64'));
};

/** Requests a report, waits for it, and reads its file. */
export const readJson = async (agent: Agent, body: object): Promise<JsonReport> => {
  const path = await ask(agent, { format: 'json', ...body });
  expect(await ended(agent, path)).toMatchObject({ state: 'done', finding: null });
  return JSON.parse((await fileOf(agent, path)).bytes.toString()) as JsonReport;
};
