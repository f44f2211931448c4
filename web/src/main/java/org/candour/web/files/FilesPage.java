package org.candour.web.files;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.candour.application.files.FileSize;
import org.candour.application.files.FileView;
import org.candour.application.files.FilesView;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;

/**
 * View model of the files of a case or a meeting, with the upload form.
 *
 * @param heads the case header; empty for a meeting
 * @param of the name of the meeting; empty for a case
 * @param address the URL of this page
 * @param places what a file can be attached to; empty for a meeting
 * @param replaces the file being replaced by a new version, if any
 * @param largest the maximum file size, formatted
 * @param bytes the same limit in bytes, for the client-side check
 * @param key the idempotency key
 */
public record FilesPage(
    List<CaseHeader> heads,
    String of,
    String address,
    List<Line> files,
    List<Target> places,
    List<Line> replaces,
    String largest,
    long bytes,
    String key,
    List<String> attached,
    ErrorSummary wrong) {

  /**
   * One file.
   *
   * @param href the download URL; empty if it cannot be downloaded
   * @param state the reason why it cannot; empty if it can
   * @param where what it is attached to, as text
   * @param to the same as a form value
   * @param erase the erasure URL; empty if the user may not erase it
   */
  public record Line(
      long place,
      String name,
      String href,
      String state,
      String size,
      String where,
      String to,
      String by,
      String when,
      String version,
      String erase,
      List<Line> earlier) {}

  /** Something that a file can be attached to. */
  public record Target(String value, String label, boolean picked) {}

  /** Returns a copy that replaces the file with the given sequence number, if there is one. */
  FilesPage replacing(String place) {
    return new FilesPage(
        heads,
        of,
        address,
        files,
        places,
        files.stream().filter(f -> Long.toString(f.place()).equals(place)).toList(),
        largest,
        bytes,
        key,
        attached,
        wrong);
  }

  /** Returns a copy that shows the result of an upload in which some files were rejected. */
  FilesPage withUploadResult(List<String> taken, List<FieldError> errors) {
    return new FilesPage(
        heads,
        of,
        address,
        files,
        places,
        replaces,
        largest,
        bytes,
        key,
        taken,
        ErrorSummary.of(errors));
  }

  static FilesPage of(FilesView view, FilesPageLayout frame, String picked) {
    List<Target> places = new AttachmentTargetOptions(view, picked).all();
    return new FilesPage(
        frame.heads(),
        frame.of(),
        frame.address(),
        view.files().stream().map(file -> line(file, view, frame)).toList(),
        places,
        List.of(),
        FileSize.format(view.largest()),
        view.largest(),
        UUID.randomUUID().toString(),
        List.of(),
        ErrorSummary.of(List.of()));
  }

  private static Line line(FileView file, FilesView view, FilesPageLayout frame) {
    List<Line> earlier = new ArrayList<>();
    file.earlier().forEach(before -> earlier.add(line(before, view, frame)));
    boolean opens = file.state() == FileView.State.OPENS;
    boolean erased = file.state() == FileView.State.ERASED;
    return new Line(
        file.place(),
        erased ? "A file that was erased" : file.name(),
        opens ? frame.address() + Urls.of(file.id()) : "",
        state(file.state()),
        erased ? "" : file.size(),
        new AttachmentTargetOptions(view, "").describe(file),
        AttachmentTargetOptions.value(file),
        file.by(),
        LondonTime.format(file.attached()),
        erased ? "" : frame.address() + "?replaces=" + file.place(),
        view.caller().runs() && !erased ? frame.eraseUrl(file.place()) : "",
        earlier);
  }

  private static String state(FileView.State state) {
    return switch (state) {
      case OPENS -> "";
      case BEING_CHECKED ->
          "It is being checked for viruses. It opens once that is done: look again in a few"
              + " minutes.";
      case HARMFUL -> "It does not open: the virus scanner found something harmful in it.";
      case ERASED -> "Nothing of it is kept. That there was one stays in the record.";
    };
  }
}
