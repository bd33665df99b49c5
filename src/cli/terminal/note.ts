/** An incident has one note. `take` writes its beginning, and `mute` its end. */
export interface NoteParts {
  readonly text?: string;
  readonly muteReason?: string;
}

const PARTS = /^(.*?)(?:(?:^| )\(muted: (.*)\))?$/s;

/** The note with these parts replaced; an empty part is removed. @returns undefined if it stays as it is */
export const noteWith = (note: string | null, parts: NoteParts): string | null | undefined => {
  const [, oldText, oldReason] = PARTS.exec(note ?? '') ?? [];
  const { text = oldText, muteReason = oldReason } = parts;
  const written = [text, muteReason && `(muted: ${muteReason})`].filter(Boolean).join(' ') || null;
  return written === note ? undefined : written;
};
