package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.meetings.minutes.MinutesView.State;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/** Renders minutes as a printable paper, limited to what the caller may read. */
public final class MinutesPaper {
  private static final String MARKING = "OFFICIAL-SENSITIVE";

  private MinutesPaper() {}

  public static GeneratedPaper of(MinutesView view) {
    List<Passage> passages = new ArrayList<>();
    passages.add(new Passage.Words(view.caller().framework().name()));
    passages.add(
        new Passage.Words((view.state() == State.CONFIRMED ? "" : "Draft. ") + status(view)));
    view.sent()
        .filter(sent -> sent.confirmed().isPresent())
        .ifPresent(
            sent ->
                passages.add(
                    new Passage.Answer(
                        "Audit trail reference", "Entry " + sent.sequence() + ", " + sent.hash())));
    if (view.leftOut() > 0) {
      passages.add(new Passage.Words(leftOut(view)));
    }
    for (MinutesPart part : view.parts()) {
      if (!part.passages().isEmpty() || !part.text().isEmpty()) {
        passages.add(new Passage.Heading(part.title()));
        passages.addAll(part.passages());
      }
      if (!part.now().isEmpty()) {
        passages.add(new Passage.Words("The record has since been corrected to:"));
        passages.addAll(part.now());
      }
      if (!part.text().isEmpty()) {
        passages.add(new Passage.Answer("Notes", part.text()));
      }
    }
    return new GeneratedPaper(title(view), MARKING, passages);
  }

  public static String title(MinutesView view) {
    return "Minutes of the " + view.bodyName() + ", " + view.startsAt().displayText();
  }

  /** Describes the version, and who confirmed it or has yet to. */
  public static String status(MinutesView view) {
    String version = view.version() > 1 ? "Version " + view.version() + ". " : "";
    return version
        + view.sent()
            .filter(sent -> view.state() != State.DRAFT)
            .map(
                sent ->
                    sent.confirmed()
                        .map(
                            at ->
                                "Confirmed by "
                                    + sent.chair()
                                    + " on "
                                    + LondonTime.format(at)
                                    + ".")
                        .orElse("Waiting for " + sent.chair() + " to confirm."))
            .orElse("Not yet sent for confirmation.");
  }

  /** Returns the note that some items have been omitted. */
  public static String leftOut(MinutesView view) {
    return Plural.count(view.leftOut(), "item is", "items are")
        + " not shown because you "
        + (view.omissions().undeclared().isEmpty()
            ? "do not have access."
            : "have not declared your interests.");
  }
}
