package org.candour.application.assurance.evidence;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.candour.application.cases.files.AttachmentContents;
import org.candour.application.cases.files.FileKind;
import org.candour.application.cases.files.OpenedFile;
import org.candour.document.write.pdf.DocxWriter;
import org.candour.document.write.pdf.Letterhead;

/**
 * The evidence as a zip file: a folder of the actions' files, and the Word document. The files are
 * streamed one at a time, and nothing is stored. The document comes last, so that it says what the
 * folder really holds.
 */
public final class EvidenceArchive {
  /** The media type. */
  public static final String TYPE = "application/zip";

  static final String FOLDER = "Evidence files";

  private final Evidence evidence;
  private final Map<String, FileReason> reasons;
  private final Letterhead letterhead;
  private final AttachmentContents contents;
  private final EvidenceProgress progress;

  /**
   * What became of one file.
   *
   * @param name its name in the folder or, if it is left out, in the list
   * @param note why it is left out, or what the inspector should know about it; may be empty
   */
  record Entry(int number, String name, boolean included, String note) {}

  EvidenceArchive(
      Evidence evidence,
      Map<String, FileReason> reasons,
      Letterhead letterhead,
      AttachmentContents contents,
      EvidenceProgress progress) {
    this.evidence = evidence;
    this.reasons = Map.copyOf(reasons);
    this.letterhead = letterhead;
    this.contents = contents;
    this.progress = progress;
  }

  static boolean includes(EvidenceFile file, Map<String, FileReason> reasons) {
    return file.check() == EvidenceFile.Check.PASSED
        || (file.check().needsReason() && reasons.containsKey(file.id()));
  }

  /** The download's name, which names no person. */
  public String fileName() {
    return "evidence-" + evidence.selection().from() + "-to-" + evidence.selection().to() + ".zip";
  }

  /** Writes the zip file. After a failure it has no directory, so it cannot pass for complete. */
  public void writeTo(OutputStream out) throws IOException {
    try (progress) {
      progress.save(EvidenceProgress.CHECKED);
      write(new ZipOutputStream(out, StandardCharsets.UTF_8));
    }
  }

  private void write(ZipOutputStream zip) throws IOException {
    zip.setLevel(Deflater.BEST_SPEED);
    List<EvidenceFile> files = evidence.files();
    Map<String, Entry> entries = new HashMap<>();
    for (EvidenceFile file : files) {
      progress.report(
          EvidenceProgress.CHECKED, EvidenceProgress.FILES_WRITTEN, entries.size(), files.size());
      entries.put(file.id(), add(zip, entries.size() + 1, file));
    }
    progress.save(EvidenceProgress.FILES_WRITTEN);
    zip.putNextEntry(new ZipEntry(EvidencePaper.TITLE + ".docx"));
    zip.flush();
    new DocxWriter().write(new EvidencePaper(evidence, entries).paper(letterhead), zip);
    zip.closeEntry();
    zip.finish();
  }

  /** Each name starts with the file's number, so two files with one name stay apart. */
  private Entry add(ZipOutputStream zip, int number, EvidenceFile file) throws IOException {
    String listed = file.name().orElse("Name left out");
    if (!includes(file, reasons)) {
      return new Entry(number, listed, false, file.check().explanation());
    }
    String extension = FileKind.knownEnding(file.file().name());
    Optional<OpenedFile> opened =
        contents.open(
            evidence.caller().user(), file.file().named(file.name().orElse("File" + extension)));
    if (opened.isEmpty()) {
      return new Entry(number, listed, false, EvidenceFile.Check.UNAVAILABLE.explanation());
    }
    String name = String.format(Locale.ROOT, "%03d %s", number, opened.get().view().name());
    zip.putNextEntry(new ZipEntry(FOLDER + "/" + name));
    opened.get().writeTo(zip);
    zip.closeEntry();
    List<String> notes = new ArrayList<>();
    if (file.check().needsReason()) {
      notes.add(file.check().explanation() + ". " + evidence.caller().name() + " chose to send it");
    }
    if (opened.get().isCopy()) {
      notes.add("It is a copy without the original’s hidden content");
    }
    return new Entry(number, name, true, String.join(". ", notes));
  }
}
