import type { ReportLanguage } from '../report-kind.ts';

interface ArchiveWords {
  readonly title: string;
  /** @param reports a line for each PDF */
  readonly page: (reports: string) => string;
}

export const ARCHIVE_WORDS: Readonly<Record<ReportLanguage, ArchiveWords>> = {
  en: {
    title: 'Archive for an auditor',
    page: (reports) => `What is in it

${reports}
  tables/                   Each table of the reports as CSV, with all its rows
  audit.ndjson              The audit log for the period, with its proofs
  checkpoint.txt, key.txt   The signed state of the log, and the public key
  SHA256SUMS (.sig)         The hash of every file, signed instead of each file

How to check it

1. Ask the provider for the key of its audit log. Do that in a way that you already trust, such as a call or your contract: whoever forges an archive can also replace key.txt. Keep the key for the next audit.
2. Unpack the archive, and run this in its folder, with that key as KEY. It needs only Python 3.8 or later, and no network.

   python3 verify-audit.py . KEY

"good" means that this key has signed every file and every event, and that no file was changed, removed or added. "TAMPERED" names the first fault. Without KEY, it uses key.txt and prints it for you to compare. The script could be forged too: read it, or take it from a release of Umpire. Edit only copies of the files.

What this does not prove

The provider holds the key. Only a checkpoint that somebody else has kept proves that the provider has not rewritten the whole log: add its file to the command. Events of other times and customers appear only as hashes, as do, in a customer's log, those that quote the provider's own notes. So the proofs cannot show that no event was left out.`,
  },
  de: {
    title: 'Archiv für Prüfer',
    page: (reports) => `Inhalt

${reports}
  tables/                   Jede Tabelle der Berichte als CSV, mit allen Zeilen
  audit.ndjson              Das Audit-Protokoll des Zeitraums mit seinen Nachweisen
  checkpoint.txt, key.txt   Der signierte Stand des Protokolls und der öffentliche Schlüssel
  SHA256SUMS (.sig)         Der Hash jeder Datei, signiert anstelle der einzelnen Dateien

So prüfen Sie das Archiv

1. Lassen Sie sich vom Anbieter den Schlüssel seines Audit-Protokolls geben, und zwar auf einem Weg, dem Sie schon vertrauen, etwa am Telefon oder im Vertrag: Wer ein Archiv fälscht, kann auch key.txt ersetzen. Bewahren Sie den Schlüssel für die nächste Prüfung auf.
2. Entpacken Sie das Archiv und führen Sie in seinem Ordner diesen Befehl aus, mit dem Schlüssel als KEY. Er braucht nur Python ab 3.8 und kein Netz.

   python3 verify-audit.py . KEY

„good“ heißt: Dieser Schlüssel hat jede Datei und jedes Ereignis signiert, und keine Datei wurde geändert, entfernt oder hinzugefügt. „TAMPERED“ nennt den ersten Fehler. Ohne KEY nimmt der Befehl key.txt und gibt den Schlüssel zum Vergleich aus. Auch das Skript könnte gefälscht sein: Lesen Sie es, oder nehmen Sie es aus einer veröffentlichten Version von Umpire. Bearbeiten Sie nur Kopien der Dateien.

Was damit nicht bewiesen ist

Der Anbieter besitzt den Schlüssel. Dass er nicht das ganze Protokoll neu geschrieben hat, beweist nur ein Prüfpunkt, den jemand anderes aufbewahrt hat: Hängen Sie dessen Datei an den Befehl an. Ereignisse anderer Zeiten und Kunden erscheinen nur als Hashes, im Protokoll eines Kunden auch solche mit internen Notizen des Anbieters. Die Nachweise zeigen daher nicht, dass kein Ereignis ausgelassen wurde.`,
  },
  fr: {
    title: 'Archive pour un auditeur',
    page: (reports) => `Contenu

${reports}
  tables/                   Chaque tableau des rapports en CSV, avec toutes ses lignes
  audit.ndjson              Le journal d’audit de la période, avec ses preuves
  checkpoint.txt, key.txt   L’état signé du journal et la clé publique
  SHA256SUMS (.sig)         L’empreinte de chaque fichier, signée à la place des fichiers

Comment la vérifier

1. Demandez au prestataire la clé de son journal d’audit, par un moyen auquel vous faites déjà confiance, comme un appel ou votre contrat\u00a0: qui falsifie une archive peut aussi remplacer key.txt. Gardez la clé pour le prochain audit.
2. Décompressez l’archive et lancez cette commande dans son dossier, avec cette clé à la place de KEY. Il suffit de Python 3.8 ou plus récent, sans réseau.

   python3 verify-audit.py . KEY

«\u00a0good\u00a0» signifie que cette clé a signé chaque fichier et chaque événement, et qu’aucun fichier n’a été modifié, retiré ou ajouté. «\u00a0TAMPERED\u00a0» indique la première anomalie. Sans KEY, la commande utilise key.txt et affiche la clé pour que vous la compariez. Le script aussi pourrait être falsifié\u00a0: lisez-le, ou prenez-le dans une version publiée d’Umpire. Ne modifiez que des copies des fichiers.

Ce que cela ne prouve pas

Le prestataire détient la clé. Seul un point de contrôle conservé par un tiers prouve qu’il n’a pas réécrit tout le journal\u00a0: ajoutez son fichier à la commande. Les événements d’autres périodes et d’autres clients n’apparaissent que sous forme d’empreintes, tout comme, dans le journal d’un client, ceux qui citent les notes internes du prestataire. Les preuves ne montrent donc pas qu’aucun événement n’a été omis.`,
  },
};
