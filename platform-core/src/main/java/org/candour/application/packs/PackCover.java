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

  static PackCover of(PackContent about, PackRow pack, String by) {
    boolean first = pack.number() == 1;
    List<Passage> says = new ArrayList<>();
    if (!first) {
      says.add(
          new Passage.Words(
              "New: what has come, or was corrected, since the last pack. It has page numbers of"
                  + " its own. The pages of the packs before it stay as they are."));
    }
    says.addAll(about.about());
    says.add(new Passage.Answer("Put together", LondonTime.format(pack.made()) + ", by " + by));
    says.add(
        new Passage.Answer(
            "Who may read it",
            "Each part is for those who may read it in the case. What is not for you is left out"
                + " of your copy, and its pages say so."));
    says.add(
        new Passage.Answer(
            "If you use a screen reader",
            "Read the same pack as a page in Candour. It has the same page numbers, and the"
                + " attached files themselves. In the PDF attached files are pictures without"
                + " text."));
    return new PackCover(
        (first ? "Pack for " : "Supplement " + (pack.number() - 1) + " to the pack for ")
            + about.title(),
        MARKING,
        first ? "Page" : "Supplement " + (pack.number() - 1) + ", page",
        says);
  }
}
