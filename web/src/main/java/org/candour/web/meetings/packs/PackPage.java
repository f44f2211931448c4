package org.candour.web.meetings.packs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.cases.files.FileView;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.application.meetings.packs.PackCover;
import org.candour.application.meetings.packs.PackFailure;
import org.candour.application.meetings.packs.PackView;
import org.candour.application.meetings.packs.PackView.Part;
import org.candour.application.meetings.packs.PackView.Progress;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.Passage;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.sections.PassageView;

/**
 * View model of a pack for reading online.
 *
 * @param marking the protective marking
 * @param address the URL of this pack
 * @param all the URL of the pack list
 * @param later the newest later supplement; empty if this is the last
 * @param progressOnly whether this is the progress page, which leaves out the parts
 * @param unsent whether the user has yet to send it to the members
 * @param declarations links to the declarations without which some papers are not shown
 * @param takenOff a sentence for each item that is no longer on the agenda
 */
public record PackPage(
    String title,
    String marking,
    String address,
    String all,
    String later,
    boolean readable,
    String pages,
    Pdf pdf,
    boolean progressOnly,
    boolean unsent,
    List<Link> declarations,
    List<String> takenOff,
    List<PassageView> cover,
    List<Section> sections) {

  /**
   * The progress of the pack's PDF.
   *
   * @param state none, waits, made or failed
   * @param percent how much of the file is ready; 0 while it is queued
   * @param failure why the file could not be created; empty if it did not fail
   */
  public record Pdf(String state, int percent, String failure) {
    static final Pdf NONE = new Pdf("none", 0, "");
  }

  /**
   * One section of the pack.
   *
   * @param anchor the id of the first section about a case; otherwise empty
   * @param number its position in the pack, to which the agenda links
   * @param open whether it starts unfolded
   * @param href the download URL if it is an attached file; otherwise empty
   * @param unfit why an attached file is left out of the pack; empty if it is included
   * @param remarks how the printed pages of an attached file differ from it
   * @param replacedBy names the version in a later pack; empty if there is none
   * @param notable whether the user can keep a private note on it
   * @param enclosures links to the sections that hold a return's events and files
   */
  public record Section(
      int number,
      String key,
      String anchor,
      String heading,
      String from,
      boolean open,
      boolean shown,
      boolean partly,
      String href,
      String unfit,
      String remarks,
      String replacedBy,
      boolean notable,
      String note,
      List<PassageView> passages,
      List<Link> enclosures) {}

  /** The progress page, if it is asked for and the PDF is still being built; otherwise the pack. */
  static PackPage of(PackView view, PackPageLayout layout, boolean progress, boolean unsent) {
    boolean waits = view.file().filter(file -> file.state() == State.WAITS).isPresent();
    boolean progressOnly = !view.readable() || (progress && waits);
    List<Section> sections = new ArrayList<>();
    Set<String> cases = new HashSet<>(Set.of(""));
    List<Part> parts = progressOnly ? List.of() : view.parts();
    boolean alone = parts.stream().filter(PackPage::hasSection).count() == 1;
    for (int index = 0; index < parts.size(); index++) {
      Part part = parts.get(index);
      if (hasSection(part)) {
        String anchor = cases.add(part.caseReference()) ? anchor(part.caseReference()) : "";
        String replacedBy = view.changes().replacedBy().getOrDefault(part.key(), "");
        sections.add(section(index + 1, part, anchor, alone, replacedBy, layout));
      }
    }
    return new PackPage(
        view.cover().title(),
        view.cover().marking(),
        layout.address() + "/" + view.number(),
        layout.address(),
        view.last() > view.number() ? PackCover.name(view.last()) : "",
        view.readable(),
        PacksPage.pages(view.pages()),
        view.file().map(PackPage::toPdf).orElse(Pdf.NONE),
        progressOnly,
        unsent,
        DeclarationLinks.forCases(
            view.caller(), layout.undeclared(), layout.address() + "/" + view.number()),
        view.changes().takenOff(),
        PassageView.of(view.cover().onScreen()),
        sections);
  }

  /** Page 1 has the agenda, and a case's summary says who sent a nil return. */
  private static boolean hasSection(Part part) {
    boolean saidElsewhere =
        part.place().pages() == 0
            && part.file().isEmpty()
            && !part.caseReference().isEmpty()
            && !part.isSummary();
    return part.shown() ? !part.isAgenda() && !saidElsewhere : part.place().pages() > 0;
  }

  /** Returns the user's note on a section, as its form shows it. */
  public FormData storedNote(String key) {
    return FormData.empty()
        .with(
            "note",
            sections.stream()
                .filter(section -> section.key().equals(key))
                .map(Section::note)
                .limit(1)
                .toList());
  }

  /** Returns the id of the place where the papers for a case start. */
  public static String anchor(String reference) {
    return "case-" + reference;
  }

  private static Pdf toPdf(Progress file) {
    return new Pdf(
        state(file.state()), file.percent(), file.failure().map(PackFailure::message).orElse(""));
  }

  private static String state(State state) {
    return switch (state) {
      case WAITS -> "waits";
      case MADE -> "made";
      case FAILED -> "failed";
    };
  }

  private static Section section(
      int at, Part part, String anchor, boolean alone, String replacedBy, PackPageLayout layout) {
    return new Section(
        at,
        part.key(),
        anchor,
        part.shown() ? part.title() : "Paper not available",
        part.fromOnScreen(),
        alone || part.isSummary() || !part.note().isEmpty() || differsInPdf(part),
        part.shown(),
        part.partly(),
        part.file().map(file -> href(part, file, layout)).orElse(""),
        part.place().unfit().map(UnprintableReason::displayText).orElse(""),
        part.place().remarksAndNotes(),
        replacedBy,
        part.shown() && !part.caseReference().isEmpty(),
        part.note(),
        PassageView.of(part.onScreen().stream().map(PackPage::withoutHeading).toList()),
        part.enclosures().stream()
            .map(other -> Link.to(other.text(), "#part-" + (other.part() + 1)))
            .toList());
  }

  /** Returns the download URL of the original file in its case or meeting. */
  private static String href(Part part, FileView file, PackPageLayout layout) {
    String base =
        part.caseReference().isEmpty()
            ? layout.above()
            : layout.above().replaceFirst("^(/p/[^/]+)/.*$", "$1")
                + Urls.of("cases", part.caseReference());
    return base + Urls.of("files", file.id());
  }

  /** Whoever sends the pack must see, without unfolding anything, that the PDF lacks something. */
  private static boolean differsInPdf(Part part) {
    return part.place().unfit().isPresent() || !part.place().remarksAndNotes().isEmpty();
  }

  /** The section has the heading. */
  private static Passage withoutHeading(Passage passage) {
    return passage instanceof Passage.Labelled labelled
        ? new Passage.Labelled(labelled.rows())
        : passage;
  }
}
