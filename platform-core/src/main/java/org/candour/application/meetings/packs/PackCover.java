package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/**
 * Page 1 of a pack, in both the web page and the PDF. It names no subject.
 *
 * @param title names the web page and the file
 * @param number the label that precedes each page number
 * @param heading the group that meets, or the kind of review
 * @param onScreen the passages for the web page, which say nothing about printed pages
 */
public record PackCover(
    String title,
    String marking,
    String number,
    String heading,
    String subtitle,
    List<Passage> passages,
    List<Passage> onScreen) {

  /** The protective marking on all case papers. */
  private static final String MARKING = "OFFICIAL-SENSITIVE";

  public PackCover {
    passages = List.copyOf(passages);
    onScreen = List.copyOf(onScreen);
  }

  /** Returns the name of a pack, counting from 1. */
  public static String name(int number) {
    return number == 1 ? "The pack" : "Late papers " + (number - 1);
  }

  /** Returns the titles alone, for a pack that has no pages yet. */
  static PackCover of(PackContent content, PackRow pack) {
    boolean first = pack.number() == 1;
    String papers = first ? "papers" : "late papers";
    return new PackCover(
        (first ? "Pack" : name(pack.number())) + " for " + content.title(),
        MARKING,
        first ? "Page" : name(pack.number()) + ", page",
        content
            .meeting()
            .map(PackMeeting::group)
            .orElseGet(() -> content.reviews().get(0).reviewName()),
        content
            .meeting()
            .map(
                meeting ->
                    "Agenda and " + papers + " for " + meeting.weekday() + " " + meeting.day())
            .orElseGet(
                () -> Sentence.capitalise(papers) + " for " + content.reviews().get(0).reference()),
        List.of(),
        List.of());
  }

  /**
   * Returns the whole page.
   *
   * @param repaged whether the pack had other page numbers in an earlier release
   */
  static PackCover of(
      PackParts papers, List<Place> places, PackRow pack, String by, boolean repaged) {
    PackCover titles = of(papers.content(), pack);
    return new PackCover(
        titles.title,
        MARKING,
        titles.number,
        titles.heading,
        titles.subtitle,
        passages(new PackAgenda(papers, places), repaged, closing(pack, by, false)),
        passages(new PackAgenda(papers, places, true), false, closing(pack, by, true)));
  }

  private static List<Passage> passages(PackAgenda contents, boolean repaged, String closing) {
    Optional<PackMeeting> meeting = contents.papers().content().meeting();
    List<Passage> passages = new ArrayList<>();
    meeting.map(PackCover::panel).ifPresent(passages::add);
    if (repaged) {
      passages.add(
          new Passage.RunIn(
              "This pack has been given new page numbers. ",
              "Its papers are the same, but an earlier copy has them on other pages."));
    }
    Passage.Table agenda = contents.table();
    passages.add(new Passage.Heading(agenda.name()));
    passages.add(agenda);
    if (meeting.isPresent() && !meeting.get().invited().isEmpty()) {
      passages.add(new Passage.Heading("Invited"));
      passages.add(new Passage.Labelled(meeting.get().invited()));
    }
    passages.add(new Passage.ClosingNote(new Passage.RunIn("", closing)));
    return passages;
  }

  private static Passage panel(PackMeeting meeting) {
    List<Row> rows = new ArrayList<>(meeting.arrangements());
    List<Passage> decisions =
        meeting.items().stream()
            .filter(item -> !item.toDecide().isEmpty())
            .<Passage>map(
                item -> new Passage.RunIn("Item " + item.number() + ". " + item.toDecide(), ""))
            .toList();
    if (!decisions.isEmpty()) {
      rows.add(new Row("To decide", true, "", decisions));
    }
    return Passage.Panel.of(rows);
  }

  private static String closing(PackRow pack, String by, boolean onScreen) {
    String late =
        " Its papers were added or corrected after the last pack"
            + (onScreen ? "." : ", and have their own page numbers.");
    String printed =
        " Papers that you do not have access to are left blank in your copy."
            + " If you use a screen reader, read the pack online, where you can open the attachments.";
    return Sentence.capitalise(by)
        + " created this pack on "
        + LondonTime.format(LondonTime.dayOf(pack.made()))
        + "."
        + (pack.number() == 1 ? "" : late)
        + " Do not forward it."
        + (onScreen ? "" : printed);
  }
}
