import { visible } from './visible.ts';

/*
 * ArcSight's Common Event Format ("Implementing ArcSight Common Event Format", version 26): `\` and `|` are escaped in the header, `\` and
 * `=` in the extension. An event is one line, so line ends and control characters are escaped too.
 */
export const cefHeader = (text: string): string => visible(text).replace(/[\\|]/g, (character) => `\\${character}`);
export const cefValue = (text: string): string => visible(text).replace(/[\\=]/g, (character) => `\\${character}`);

export interface CefEvent {
  readonly signatureId: string;
  readonly name: string;
  /** 0 to 10. */
  readonly severity: number;
  /** Keys of CEF's dictionary with their values. null values are left out. */
  readonly extension: Readonly<Record<string, string | null>>;
}

/** One line with its line end. */
export const cefLine = ({ signatureId, name, severity, extension }: CefEvent): string => {
  const header = `CEF:0|Umpire|umpire|1|${cefHeader(signatureId)}|${cefHeader(name)}|${severity}`;
  const fields = Object.entries(extension).flatMap(([key, value]) =>
    value === null ? [] : [`${key}=${cefValue(value)}`],
  );
  return `${header}|${fields.join(' ')}\n`;
};
