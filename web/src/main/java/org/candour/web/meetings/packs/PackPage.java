package org.candour.web.meetings.packs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.candour.application.cases.files.FileView;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.application.meetings.packs.PackCover;
import org.candour.application.meetings.packs.PackFailure;
import org.candour.application.meetings.packs.PackView;
import org.candour.application.meetings.packs.PackView.Part;
import org.candour.application.meetings.packs.PackView.Progress;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.FrontSection;
import org.candour.document.write.pdf.Passage;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.Link;
import org.candour.web.common.SafeHtml;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;

/**
 * View model of a pack for reading online, with the page numbers of its PDF.
 *
 * @param marking the protective marking
 * @param address the URL of this pack
 * @param all the URL of the pack list
 * @param later the newest later supplement; empty if this is the last
 * @param progressOnly whether this is the progress page, which leaves out the parts
 * @param unsent whether the user has yet to send it to the members
 * @param declarations links to the declarations without which some papers are not shown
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
    List<FrontSection> frontSheet,
    List<Block> cover,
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
   * A block of text, a table or a picture.
   *
   * @param page the number of the page that starts with it; empty if none does
   */
  public record Block(
      String page, String question, String text, List<Table> table, List<SafeHtml> picture) {
    Block(String page, String question, String text, List<Table> table) {
      this(page, question, text, table, List.of());
    }
  }

  public record Table(String name, List<String> heads, List<Row> rows) {}

  /** A table row, with the number of the page that starts with it, or empty if none does. */
  public record Row(String page, List<String> cells) {}

  /**
   * One section of the pack.
   *
   * @param anchor the id of the first section about a case; otherwise empty
   * @param group its group heading; empty if it has none or it was already shown
   * @param pages its page range
   * @param href the download URL if it is an attached file; otherwise empty
   * @param unfit why an attached file is left out of the pack; empty if it is included
   * @param remarks how the printed pages of an attached file differ from it
   * @param notable whether the user can keep a private note on it
   */
  public record Section(
      int number,
      String key,
      String anchor,
      String group,
      String title,
      String from,
      String pages,
      boolean shown,
      boolean partly,
      String href,
      String unfit,
      String remarks,
      boolean notable,
      String note,
      List<Block> blocks) {}

  /** The progress page, if it is asked for and the PDF is still being built; otherwise the pack. */
  static PackPage of(PackView view, PackPageLayout layout, boolean progress, boolean unsent) {
    boolean waits = view.file().filter(file -> file.state() == State.WAITS).isPresent();
    boolean progressOnly = !view.readable() || (progress && waits);
    String number = view.cover().number();
    List<Section> sections = new ArrayList<>();
    String group = "";
    Set<String> cases = new HashSet<>(Set.of(""));
    for (Part part : progressOnly ? List.<Part>of() : view.parts()) {
      String groupHeading = part.group().equals(group) ? "" : part.group();
      group = part.group().isEmpty() ? group : part.group();
      if (part.shown() || part.place().pages() > 0) {
        String anchor = cases.add(part.caseReference()) ? anchor(part.caseReference()) : "";
        sections.add(section(sections.size() + 1, part, anchor, groupHeading, number, layout));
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
        view.cover().frontSheet(),
        blocks(view.cover().passages(), List.of(), 0, number),
        sections);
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
      int at, Part part, String anchor, String group, String number, PackPageLayout layout) {
    return new Section(
        at,
        part.key(),
        anchor,
        group,
        part.shown() ? part.title() : "Paper not available",
        part.from(),
        pages(part.place(), number),
        part.shown(),
        part.partly(),
        part.file().map(file -> href(part, file, layout)).orElse(""),
        part.place().unfit().map(UnprintableReason::displayText).orElse(""),
        part.place().remarksAndNotes(),
        part.shown() && !part.caseReference().isEmpty(),
        part.note(),
        blocks(part.passages(), part.place().marks(), part.place().first(), number));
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

  private static String pages(Place place, String number) {
    if (place.pages() == 0) {
      return "";
    }
    int last = place.first() + place.pages() - 1;
    return last == place.first()
        ? number + " " + place.first()
        : number.replaceFirst("age$", "ages") + " " + place.first() + " to " + last;
  }

  /** Converts passages to blocks without page numbers. */
  public static List<Block> blocks(List<Passage> passages) {
    return blocks(passages, List.of(), 0, "");
  }

  private static List<Block> blocks(
      List<Passage> passages, List<Integer> marks, int first, String number) {
    List<Block> blocks = new ArrayList<>();
    int at = 0;
    for (Passage passage : passages) {
      int from = at;
      if (passage instanceof Passage.Words words) {
        blocks.add(
            new Block(pageBreakLabel(marks, from, first, number), "", words.text(), List.of()));
      } else if (passage instanceof Passage.Heading heading) {
        blocks.add(
            new Block(pageBreakLabel(marks, from, first, number), heading.text(), "", List.of()));
      } else if (passage instanceof Passage.Points points) {
        String text = String.join("\n", points.texts());
        blocks.add(new Block(pageBreakLabel(marks, from, first, number), "", text, List.of()));
      } else if (passage instanceof Passage.Answer answer) {
        blocks.add(
            new Block(
                pageBreakLabel(marks, from, first, number),
                answer.question(),
                answer.text(),
                List.of()));
      } else if (passage instanceof Passage.Picture picture) {
        blocks.add(
            new Block(
                pageBreakLabel(marks, from, first, number),
                "",
                "",
                List.of(),
                List.of(new SafeHtml(picture.drawing().toSvg()))));
      } else if (passage instanceof Passage.Table table) {
        List<Row> rows =
            IntStream.range(0, table.rows().size())
                .mapToObj(
                    i ->
                        new Row(
                            pageBreakLabel(marks, from + i, first, number), table.rows().get(i)))
                .toList();
        blocks.add(
            new Block(
                "",
                "",
                "",
                List.of(
                    new Table(
                        table.name().isEmpty() ? "Table" : table.name(),
                        table.hasHeads() ? table.heads() : List.of(),
                        rows))));
      }
      at += passage.anchorCount();
    }
    return blocks;
  }

  /**
   * Returns the page label if a new page starts at this position, and otherwise empty. Answers may
   * have been erased since pagination.
   */
  private static String pageBreakLabel(List<Integer> marks, int at, int first, String number) {
    Optional<Integer> page = at < marks.size() ? Optional.of(marks.get(at)) : Optional.empty();
    int before = at == 0 || marks.isEmpty() ? first : marks.get(Math.min(at, marks.size()) - 1);
    return page.filter(pageNumber -> pageNumber > before)
        .map(pageNumber -> number + " " + pageNumber)
        .orElse("");
  }
}
