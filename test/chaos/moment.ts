/** A point at which the service under test waits until the round lets it continue. */
export interface Moment {
  /** The step that began last. */
  readonly step: string;
  /** Such as `intended 10.77.1.1` or `before reload.sh 10.77.1.2`. */
  readonly detail: string;
}

/** The message of the service. It continues when it gets the number back. */
export interface Reached extends Moment {
  readonly number: number;
}
