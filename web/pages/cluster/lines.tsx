import { Findings } from '../../parts/findings.tsx';
import { Section } from '../../parts/section.tsx';
import { Table } from '../../parts/table.tsx';
import type { Vote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const shown = (figure: number | null, unit = ''): string => (figure === null ? '–' : `${figure}${unit}`);

/** Appears some minutes after the onboarding, with the first figures. */
export const Lines = ({ of: lines }: { of: Vote['lines'] }) =>
  lines.every(({ roundTripMs }) => roundTripMs === null) ? null : (
    <Section title={t('Connections to the arbiter')} hint={t('Over the last hour')} class="screen">
      <Table
        items={lines}
        columns={[
          [t('Name'), ({ name }) => name],
          [t('Round trip'), ({ roundTripMs }) => shown(roundTripMs, ' ms')],
          [t('Retransmitted'), ({ retransmittedPercent }) => shown(retransmittedPercent, ' %')],
          [t('Reconnections'), ({ reconnections }) => shown(reconnections)],
        ]}
      />
      <Findings of={lines.flatMap(({ findings }) => findings)} />
    </Section>
  );
