package org.candour.web.cases.files;

import java.util.List;
import java.util.UUID;
import org.candour.application.cases.files.FileSize;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.FilesView;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;

/**
 * View model of the files of a case or a meeting, with the upload form.
 *
 * @param heads the case header; empty for a meeting
 * @param meetingName the name of the meeting; empty for a case
 * @param address the URL of this page
 * @param targets what a file can be attached to; empty for a meeting
 * @param replaces the file being replaced by a new version, if any
 * @param maxSize the maximum file size, formatted
 * @param maxBytes the same limit in bytes, for the client-side check
 * @param key the idempotency key
 * @param attached the names of the files that were accepted when others were rejected
 */
public record FilesPage(
    List<CaseHeader> heads,
    String meetingName,
    String address,
    List<Line> files,
    boolean canUpload,
    List<Target> targets,
    List<Line> replaces,
    String maxSize,
    long maxBytes,
    String key,
    List<String> attached,
    ErrorSummary errors) {

  /**
   * One file.
   *
   * @param href the download URL; empty if it cannot be downloaded
   * @param state the reason why it cannot; empty if it can
   * @param where what it is attached to, as text
   * @param to the same as a form value
   * @param version the URL for attaching a new version; empty if the user may not
   * @param erase the erasure URL; empty if the user may not erase it
   */
  public record Line(
      long sequence,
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
  public record Target(String value, String label, boolean selected) {}

  /** Returns a copy that replaces the file with the given sequence number, if the user may. */
  FilesPage replacing(String place) {
    List<Line> replaced =
        files.stream()
            .filter(
                file -> Long.toString(file.sequence()).equals(place) && !file.version().isEmpty())
            .toList();
    return new FilesPage(
        heads,
        meetingName,
        address,
        files,
        canUpload || !replaced.isEmpty(),
        targets,
        replaced,
        maxSize,
        maxBytes,
        key,
        attached,
        errors);
  }

  /** Returns a copy that shows the result of an upload in which some files were rejected. */
  FilesPage withUploadResult(List<String> accepted, List<FieldError> rejections) {
    return new FilesPage(
        heads,
        meetingName,
        address,
        files,
        canUpload,
        targets,
        replaces,
        maxSize,
        maxBytes,
        key,
        accepted,
        ErrorSummary.of(rejections));
  }

  /** Lists the files for another page, which links to this one. */
  public static FilesPage of(FilesView view) {
    return of(view, FilesPageLayout.of(view), "");
  }

  static FilesPage of(FilesView view, FilesPageLayout layout, String selected) {
    List<Target> targets = new AttachmentTargetOptions(view, selected).all();
    return new FilesPage(
        layout.heads(),
        layout.of(),
        layout.address(),
        view.files().stream().map(file -> line(file, view, layout)).toList(),
        view.canAttach() || (!targets.isEmpty() && !view.caller().closed()),
        targets,
        List.of(),
        FileSize.format(view.largest()),
        view.largest(),
        UUID.randomUUID().toString(),
        List.of(),
        ErrorSummary.of(List.of()));
  }

  private static Line line(FileView file, FilesView view, FilesPageLayout layout) {
    boolean erased = file.state() == FileView.State.ERASED;
    return new Line(
        file.sequence(),
        erased ? "Erased file" : file.name(),
        file.state() == FileView.State.OPENS ? layout.address() + Urls.of(file.id()) : "",
        state(file),
        erased ? "" : file.size(),
        new AttachmentTargetOptions(view, "").describe(file),
        AttachmentTargetOptions.value(file),
        file.by(),
        LondonTime.format(file.attached()),
        !erased && view.replaceable().contains(file.sequence())
            ? layout.address() + "?replaces=" + file.sequence()
            : "",
        view.caller().inBusinessUnit() && !erased ? layout.eraseUrl(file.sequence()) : "",
        file.earlier().stream().map(earlier -> line(earlier, view, layout)).toList());
  }

  private static String state(FileView file) {
    return switch (file.state()) {
      case OPENS ->
          file.unreadable()
              ? "Candour could not read this file, so search and packs may leave it out. You can still download it."
                  + " If it opens, save it again as a PDF and replace it."
              : "";
      case BEING_CHECKED -> "This file is being checked for viruses. Try again in a few minutes.";
      case HARMFUL -> "This file cannot be opened because it contains a virus.";
      case ERASED -> "The file has been erased. The history still shows that it was attached.";
    };
  }
}
