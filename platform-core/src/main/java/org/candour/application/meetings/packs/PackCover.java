package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.document.write.pdf.FrontSection;
import org.candour.document.write.pdf.FrontSection.Line;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.time.LondonTime;

/**
 * The start of a pack, in both the web page and the PDF. The title has no personal name, because it
 * also names the page and the file.
 *
 * @param number the label that precedes each page number
 * @param passages the handling instructions, or the whole cover of a pack that has no front sheet
 */
public record PackCover(
    String title,
    String marking,
    String number,
    List<Passage> passages,
    List<FrontSection> frontSheet) {
  /** The protective marking on all case papers. */
  private static final String MARKING = "OFFICIAL-SENSITIVE";

  public PackCover {
    passages = List.copyOf(passages);
    frontSheet = List.copyOf(frontSheet);
  }

  /** Returns the name of a pack, counting from 1. */
  public static String name(int number) {
    return number == 1 ? "The pack" : "Late papers " + (number - 1);
  }

  /** Returns the cover, which has a front sheet once the pack is laid out. */
  static PackCover of(PackContent content, PackRow pack, String by, Optional<PackLayout> layout) {
    boolean first = pack.number() == 1;
    boolean coverOnly = layout.filter(laidOut -> !laidOut.hasFrontSheet()).isPresent();
    String partnership = content.caller().framework().name();
    String created = LondonTime.format(pack.made()) + ", by " + by;
    List<Passage> passages = new ArrayList<>();
    List<FrontSection> sheet = new ArrayList<>();
    if (coverOnly) {
      passages.add(new Passage.Answer("Partnership", partnership));
      passages.addAll(content.about());
      passages.add(new Passage.Answer("Created", created));
    } else {
      List<Line> lines =
          List.of(
              new Line("Partnership", partnership),
              new Line(
                  "Version",
                  (first ? "First pack" : name(pack.number())) + ", created " + created));
      sheet.add(new FrontSection("", false, lines));
      layout.ifPresent(laidOut -> sheet.addAll(content.frontSheet().sections(laidOut)));
    }
    if (!first) {
      passages.add(
          new Passage.Answer(
              "Late papers",
              "These papers were added or corrected after the last pack was created. They have their own page numbers."));
    }
    passages.add(
        new Passage.Answer(
            "Handling",
            "Do not forward this pack. Papers that you do not have access to are left blank in your copy."
                + " If you use a screen reader, read the pack online, where you can open the attachments."));
    return new PackCover(
        (first ? "Pack" : name(pack.number())) + " for " + content.title(),
        MARKING,
        first ? "Page" : name(pack.number()) + ", page",
        passages,
        sheet);
  }
}
