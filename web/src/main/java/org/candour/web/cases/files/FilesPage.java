package org.candour.web.cases.files;

import java.util.List;
import org.candour.application.cases.files.FileSize;
import org.candour.application.cases.files.FileView;
import org.candour.application.meetings.files.FilesView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Question;

/**
 * View model of the files of a case or a meeting, with the upload form.
 *
 * @param heads the case header; empty for a meeting
 * @param meetingName the name of the meeting; empty for a case
 * @param address the URL of this page
 * @param targets what a file can be attached to; empty for a meeting
 * @param replaces the file being replaced by a new version, if any
 * @param maxSize the maximum file size, formatted
 * @param maxBytes the same limit in bytes, for the client-side check. That also applies it to the
 *     total, because the proxy's limit on a request is only a little higher
 * @param attached the names of the files that were accepted when others were rejected
 * @param publication the form of the publication that the upload is for; empty if there is none
 */
public record FilesPage(
    List<CaseHeader> heads,
    String meetingName,
    String address,
    List<Line> files,
    boolean canUpload,
    List<Question.Pick> targets,
    List<Line> replaces,
    String maxSize,
    long maxBytes,
    List<String> attached,
    String publication) {

  /**
   * One file.
   *
   * @param href the download URL; empty if it cannot be downloaded
   * @param state the reason why it cannot, or what the file hides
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
      String provenance,
      String version,
      String erase,
      List<Line> earlier,
      PackChoice packs) {}

  /**
   * Whether a file is left out of packs.
   *
   * @param action the URL that changes this; empty if the user cannot
   */
  public record PackChoice(String file, boolean leftOut, String action) {}

  /** Lists the files for another page, which links to this one. */
  public static FilesPage of(FilesView view) {
    return of(view, FilesPageLayout.of(view), "", "", List.of());
  }

  /**
   * Builds the page with its upload form.
   *
   * @param selected the target that is selected at first
   * @param replaces the sequence number of the file to replace, which is ignored unless the user
   *     may
   */
  static FilesPage of(
      FilesView view,
      FilesPageLayout layout,
      String selected,
      String replaces,
      List<String> attached) {
    List<Question.Pick> targets = new AttachmentTargetOptions(view, selected).all();
    List<Line> files = view.files().stream().map(file -> line(file, view, layout)).toList();
    List<Line> replaced =
        files.stream()
            .filter(
                file ->
                    Long.toString(file.sequence()).equals(replaces) && !file.version().isEmpty())
            .toList();
    boolean hasTarget = !targets.isEmpty() && !view.caller().closed();
    return new FilesPage(
        layout.heads(),
        layout.meetingName(),
        layout.address(),
        files,
        view.canAttach() || hasTarget || !replaced.isEmpty(),
        targets,
        replaced,
        FileSize.format(view.largest()),
        view.largest(),
        attached,
        AttachmentTargetOptions.publicationForm(view, selected).orElse(""));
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
        file.provenance(),
        view.canReplace(file) ? layout.address() + "?replaces=" + file.sequence() : "",
        view.canErase(file) ? layout.eraseUrl(file.sequence()) : "",
        file.earlier().stream().map(earlier -> line(earlier, view, layout)).toList(),
        new PackChoice(
            file.id(),
            view.isLeftOutOfPacks(file),
            view.inCase()
                .filter(inCase -> view.canChooseForPacks(file))
                .map(inCase -> CaseHeader.url(inCase) + "/pack-files")
                .orElse("")));
  }

  private static String state(FileView file) {
    return switch (file.state()) {
      case OPENS ->
          file.unreadable() && file.hidden().covered().isEmpty()
              ? "Candour could not read this file, so it has not been checked for hidden content, and search and packs may leave it out. You can still download it."
                  + " If it opens, save it again as a PDF and replace it."
              : file.hidden().notice();
      case BEING_CHECKED -> "This file is being checked for viruses. Try again in a few minutes.";
      case HARMFUL -> "This file cannot be opened because it contains a virus.";
      case ERASED -> "The file has been erased. The history still shows that it was attached.";
    };
  }
}
