import type { Instant, Period } from '../../kernel/time.ts';
import type { Framework, ReportKind, ReportLanguage } from './report-kind.ts';

/**
 * Decides how a value is formatted. The value itself does not depend on the language: a `duration` is in milliseconds, a `time` is an
 * `Instant`, a `share` is between 0 and 1, and a `word` is a stable code that the column translates.
 */
export type CellKind = 'text' | 'word' | 'count' | 'share' | 'duration' | 'time';
export type Cell = string | number | null;

export interface Column {
  /** Stable: the name of the field in JSON. */
  readonly key: string;
  readonly kind: CellKind;
  /** In the report's language. */
  readonly title: string;
  /** Relative to the other columns of the table. */
  readonly width: number;
  /** Translations of a `word` into the report's language. A code without one is shown as it is. */
  readonly names?: Readonly<Record<string, string>>;
}

export type Row = readonly Cell[];

export interface Table {
  readonly key: string;
  readonly title: string;
  readonly about: string;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  /** The total number of rows if `rows` does not have them all. */
  readonly rowCount?: number;
  /** Shown if there are no rows. */
  readonly empty: string;
}

export interface Figure {
  readonly key: string;
  readonly kind: CellKind;
  readonly label: string;
  readonly value: Cell;
}

/** Stacked bars over time. */
export interface Chart {
  readonly title: string;
  readonly about: string;
  /** From the bottom up. */
  readonly series: readonly { readonly key: string; readonly label: string; readonly tone: Tone }[];
  /** One value for each series, in milliseconds. */
  readonly bars: readonly { readonly from: Instant; readonly to: Instant; readonly values: readonly number[] }[];
}

/** The renderer chooses the colours. */
export type Tone = 'good' | 'middling' | 'bad' | 'nothing';

export interface BriefRow {
  readonly when: string;
  readonly what: string;
}

export interface BriefParagraph {
  readonly title: string;
  readonly lines: readonly string[];
  /** The same as the lines, in columns. */
  readonly rows?: readonly BriefRow[];
}

/** A report in a few plain sentences. */
export interface Brief {
  readonly tone: Tone;
  readonly headline: string;
  readonly figures: readonly { readonly label: string; readonly text: string }[];
  readonly paragraphs: readonly BriefParagraph[];
}

/** The part of a report that depends on its kind. */
export interface Body {
  readonly summary: readonly Figure[];
  readonly chart: Chart | null;
  readonly tables: readonly Table[];
  readonly notes: readonly string[];
  /** Why the figures may still change. It is on the first page and in the mail. */
  readonly caveat?: string;
  /** Drawn with the brief: each day has a value only for the tone of its worst moment. */
  readonly days?: Pick<Chart, 'series' | 'bars'>;
  /** If there is one, the PDF is a single page, and the mail says the same. */
  readonly brief?: Brief;
}

/** The state of the audit log from which a report was made. */
export interface CheckpointInReport {
  /** A signed note, with its line breaks. */
  readonly text: string;
  readonly size: number;
  readonly rootHash: string;
}

/** The part that all kinds of report have in common. */
export interface ReportFrame {
  readonly id: string;
  readonly kind: ReportKind;
  readonly language: ReportLanguage;
  readonly frameworks: readonly Framework[];
  /** null: all customers. */
  readonly customer: { readonly id: string; readonly name: string } | null;
  /** From the configuration; null if it names nobody. */
  readonly issuer: string | null;
  /** The MSP's colour as `#rrggbb`, and its logo as PNG or JPEG. */
  readonly brand: { readonly color: string; readonly logo: Uint8Array | null };
  readonly period: Period;
  /** In which the sentences of the summary give dates and times. All else is in UTC. */
  readonly timeZone: string;
  readonly madeAt: Instant;
  readonly checkpoint: CheckpointInReport;
}

export interface ReportDocument extends Body, ReportFrame {
  readonly title: string;
  readonly about: string;
}
