/** Something that the visitor can make happen from the bar. */
export interface DemoEvent {
  /** Also identifies it, so a page that has grown old cannot cause another one. */
  readonly label: string;
  /** @returns the path of the page that shows it */
  cause(): string | Promise<string>;
}

export interface EventSource {
  readonly title: string;
  /** Those that are possible now. */
  events(): DemoEvent[];
}
