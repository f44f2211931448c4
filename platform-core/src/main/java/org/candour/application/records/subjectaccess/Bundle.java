package org.candour.application.records.subjectaccess;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.OpenedFile;
import org.candour.application.common.request.Caller;
import org.candour.document.pdf.DocxWriter;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Passage;
import org.candour.domain.time.LondonTime;

/**
 * A subject access bundle as a zip file: an index, a Word document for each record, and the
 * attachments. The redacted copy has no attachments.
 *
 * <p>One record at a time is held in memory, and attachments are streamed. Entry names are made of
 * numbers and case references, so those of the redacted copy cannot contain a name.
 */
public final class Bundle {
  /** The media type. */
  public static final String TYPE = "application/zip";

  private static final String MARKING = "OFFICIAL-SENSITIVE";

  private final BusinessUnitReader reader;
  private final AttachmentService attachments;
  private final Selection selection;
  private final Optional<NameRedactor> redactor;
  private final DocxWriter word = new DocxWriter();

  Bundle(
      BusinessUnitReader reader,
      AttachmentService attachments,
      Selection selection,
      Optional<NameRedactor> redactor) {
    this.reader = reader;
    this.attachments = attachments;
    this.selection = selection;
    this.redactor = redactor;
  }

  /** The download's name, which names no person. */
  public String fileName() {
    return "subject-access-"
        + LondonTime.dayOf(reader.queries().now())
        + (redactor.isPresent() ? "-redacted" : "-full")
        + ".zip";
  }

  /** Writes the zip file. After a failure it has no directory, so it cannot pass for complete. */
  public void writeTo(OutputStream out) throws IOException {
    String stage = redactor.isPresent() ? "redacted copy downloaded" : "bundle downloaded";
    Caller caller = reader.log(stage);
    BundleIndex index = new BundleIndex(redactor.isPresent());
    ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
    zip.setLevel(Deflater.BEST_SPEED);
    Set<String> filesSeen = new HashSet<>();
    int recordNumber = 0;
    for (RecordId id : selection.records().keySet()) {
      HeldRecord held = reader.load(id, selection, stage);
      String path = path(++recordNumber, id);
      write(zip, path, held.title(), passages(held));
      index.addRecord(held, selection.isWhole(id), path);
      index.addOtherSubjects(held.otherSubjects(selection.query()));
      for (HeldRecord.Attachment attachment : held.files()) {
        String fileId = attachment.file().id();
        if (selection.omittedFiles().contains(fileId)) {
          index.addOmittedFile(fileId);
        } else if (filesSeen.add(fileId)) {
          int number = filesSeen.size();
          index.addFile(number, attachment.file(), held, attach(zip, number, attachment));
        }
      }
    }
    write(
        zip,
        "00-index.docx",
        index.title(),
        index.passages(caller, selection.query(), reader.queries().now()));
    zip.finish();
  }

  private static String path(int number, RecordId id) {
    String name =
        switch (id.kind()) {
          case CASE -> "case-" + id.key().replaceAll("[^A-Za-z0-9-]", "-");
          case MEETING -> "meeting";
          case PERSON -> "person";
          case REFERRAL -> "referral";
          case HISTORY -> "past-review";
        };
    return String.format(Locale.ROOT, "%02d-%s.docx", number, name);
  }

  private List<Passage> passages(HeldRecord held) {
    List<Passage> passages = new ArrayList<>();
    if (!selection.isWhole(held.id())) {
      passages.add(
          new Passage.Words(
              held.sections().isEmpty()
                  ? "No passage of this record names the person."
                  : "Extracts: only the passages of this record that name the person."));
    }
    passages.addAll(held.passages());
    return passages;
  }

  /** Every document passes through here, so none can miss the redaction. */
  private void write(ZipOutputStream zip, String path, String title, List<Passage> passages)
      throws IOException {
    GeneratedPaper paper = new GeneratedPaper(title, MARKING, passages);
    zip.putNextEntry(new ZipEntry(path));
    word.write(redactor.map(names -> names.redact(paper)).orElse(paper), zip);
    zip.closeEntry();
  }

  /** Adds the file to a full bundle, and returns what the index says about it. */
  private String attach(ZipOutputStream zip, int number, HeldRecord.Attachment attachment)
      throws IOException {
    FileView file = attachment.file();
    if (file.state() != FileView.State.OPENS) {
      return "Not included: it has not passed the virus check";
    }
    if (redactor.isPresent()) {
      return "Left out: redact by hand";
    }
    Optional<OpenedFile> opened =
        attachment
            .where()
            .map(where -> attachments.open(reader.user(), where, file.id()))
            .orElseGet(() -> attachments.openChecked(reader.user(), file));
    if (opened.isEmpty()) {
      return "Not included: it is no longer available";
    }
    zip.putNextEntry(
        new ZipEntry(String.format(Locale.ROOT, "attachments/%02d-%s", number, file.name())));
    opened.get().writeTo(zip);
    zip.closeEntry();
    return "In the attachments folder";
  }
}
