package org.candour.application.packs;

import java.util.ArrayList;
import java.util.List;
import org.candour.document.pdf.Passage;
import org.candour.domain.time.LondonTime;

/**
 * The cover of a pack, in both the web page and the PDF. It is the same for all readers.
 *
 * @param number the label that precedes each page number
 */
public record PackCover(String title, String marking, String number, List<Passage> says) {
  /** The protective marking on all case papers. */
  private static final String MARKING = "OFFICIAL-SENSITIVE";

  public PackCover {
    says = List.copyOf(says);
  }

  /** Returns the name of a pack, counting from 1. */
  public static String name(int number) {
    return number == 1 ? "The pack" : "Late papers " + (number - 1);
  }

  static PackCover of(PackContent about, PackRow pack, String by) {
    boolean first = pack.number() == 1;
    List<Passage> says = new ArrayList<>();
    says.add(new Passage.Answer("Partnership", about.caller().framework().name()));
    if (!first) {
      says.add(
          new Passage.Words(
              "These papers were added or corrected after the last pack was created. They have their own page numbers."));
    }
    says.addAll(about.about());
    says.add(new Passage.Answer("Created", LondonTime.format(pack.made()) + ", by " + by));
    says.add(
        new Passage.Answer(
            "Handling",
            "Do not forward this pack. Papers that you do not have access to are left blank in your copy."));
    says.add(
        new Passage.Answer(
            "If you use a screen reader",
            "Read the pack online, where you can open the attachments. In the PDF they are images without text."));
    return new PackCover(
        (first ? "Pack" : name(pack.number())) + " for " + about.title(),
        MARKING,
        first ? "Page" : name(pack.number()) + ", page",
        says);
  }
}
