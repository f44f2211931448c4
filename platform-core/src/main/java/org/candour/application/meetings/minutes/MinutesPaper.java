package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.meetings.minutes.MinutesView.State;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/** Renders minutes as a printable paper, limited to what the caller may read. */
public final class MinutesPaper {
  private static final String MARKING = "OFFICIAL-SENSITIVE";

  private MinutesPaper() {}

  public static GeneratedPaper of(MinutesView view) {
    return switch (view.layout()) {
      case FIRST -> inFirstLayout(view);
      case NUMBERED, GUEST_CHAIRS -> numbered(view);
    };
  }

  private static GeneratedPaper numbered(MinutesView view) {
    List<Passage> passages = new ArrayList<>();
    String subtitle = view.version() > 1 ? " · Version " + view.version() : "";
    for (MinutesPart part : view.parts()) {
      for (String number : part.position().withheldBefore()) {
        passages.add(new Passage.Heading(withheldHeading(number)));
        passages.add(
            new Passage.Labelled(
                List.of(
                    Passage.Labelled.Row.named("Withheld", new Passage.Words(withheld(view))))));
      }
      List<Passage> body = body(part, view.layout());
      if (part.id().equals(MinutesPart.MEETING)) {
        subtitle = words(part) + subtitle;
        passages.addAll(body.subList(1, body.size()));
        passages.addAll(correction(part, view.layout()));
      } else if (part.id().equals(MinutesPart.NEXT)) {
        if (!part.text().isEmpty()) {
          passages.add(new Passage.Heading(part.heading()));
          passages.add(new Passage.Words(part.text()));
        }
        passages.add(new Passage.Closing(signOff(view) + " " + words(part)));
      } else if (!body.isEmpty()) {
        if (!part.id().equals(MinutesPart.ATTENDANCE)) {
          passages.add(new Passage.Heading(part.heading()));
        }
        passages.addAll(body);
        passages.addAll(correction(part, view.layout()));
      }
    }
    String partnership = view.caller().framework().name();
    String name = "Minutes of the " + view.bodyName();
    ReportStyle style =
        ReportStyle.paper(
            subtitle,
            partnership
                + ": "
                + Sentence.uncapitalise(name)
                + ", "
                + LondonTime.format(view.startsAt().day()));
    return new GeneratedPaper(
            /* title= */ name,
            MARKING,
            passages,
            /* fileName= */ title(view),
            Optional.of(new Letterhead(partnership, List.of(), Optional.empty())),
            List.of())
        .styled(view.state() == State.CONFIRMED ? style : style.asDraft("Draft: not confirmed"));
  }

  /** Returns what was recorded in a part, with its notes. */
  public static List<Passage> body(MinutesPart part, MinutesLayout layout) {
    if (layout == MinutesLayout.FIRST && !part.text().isEmpty()) {
      return Stream.concat(
              part.passages().stream(), Stream.of(new Passage.Answer("Notes", part.text())))
          .toList();
    }
    return ItemPassages.withNotes(part.passages(), part.text());
  }

  /** The earlier layouts repeat the whole part, and their words must not change. */
  private static List<Passage> correction(MinutesPart part, MinutesLayout layout) {
    boolean whole = layout.isBefore(MinutesLayout.GUEST_CHAIRS);
    List<Passage> corrected = whole ? part.now() : MinutesCorrection.of(part);
    if (corrected.isEmpty()) {
      return List.of();
    }
    String opening =
        whole
            ? "The record has since been corrected to:"
            : "The record has since been corrected. Only the changes are shown.";
    Passage.Labelled.Row row = Passage.Labelled.Row.named("Correction", new Passage.Words(opening));
    return Stream.concat(Stream.of(new Passage.Labelled(List.of(row))), corrected.stream())
        .toList();
  }

  private static String words(MinutesPart part) {
    return part.passages().stream().flatMap(PlainPassages::texts).collect(Collectors.joining(" "));
  }

  private static String signOff(MinutesView view) {
    return view.sent()
        .flatMap(
            sent ->
                sent.confirmed()
                    .map(
                        at ->
                            sent.chair()
                                + " confirmed these minutes on "
                                + LondonTime.format(LondonTime.dayOf(at))
                                + "."))
        .orElse("These minutes have not been confirmed.");
  }

  /** Returns the heading of an item that the reader is not shown. */
  public static String withheldHeading(String number) {
    return number + ". Item not shown";
  }

  /** Returns why the reader is not shown an item. */
  public static String withheld(MinutesView view) {
    return view.omissions().undeclared().isEmpty()
        ? "You do not have access to this item."
        : "You do not have access to this item, or have not declared your interests in it.";
  }

  /** Confirmed minutes keep these words. */
  private static GeneratedPaper inFirstLayout(MinutesView view) {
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
