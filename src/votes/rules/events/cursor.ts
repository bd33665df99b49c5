export interface NodeCursor {
  readonly bootId: string;
}
