package org.candour.web.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.assurance.scrutiny.SampleView;
import org.candour.application.assurance.scrutiny.SampleView.Drawn;
import org.candour.application.assurance.scrutiny.SampleView.Repeated;
import org.candour.application.common.request.Caller;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of one sample.
 *
 * @param method how it was drawn, described so that it can be verified manually
 * @param withheld a note that some figures are hidden from the user; empty if none are
 * @param repeatMatches whether redrawing it gives the same cases
 * @param repeatResult the result of redrawing it; empty if hidden
 * @param expectedOrder text that introduces the order that a manual check should give
 * @param populationSize the number of cases that the hash covers, as text
 * @param populationHash empty if hidden
 * @param history the URL of its entry in the partnership's journal
 */
public record SamplePage(
    String title,
    List<AnswerLine> lines,
    String method,
    String withheld,
    boolean repeatMatches,
    List<String> repeatResult,
    List<Row> rows,
    String command,
    String expectedOrder,
    String populationSize,
    String populationHash,
    String history) {

  /**
   * One case.
   *
   * @param number the hash by which it was drawn
   * @param notes the number of scrutiny notes, as text
   */
  public record Row(
      String reference,
      String href,
      String kinds,
      String received,
      String number,
      String notes,
      String notesHref) {}

  static SamplePage of(SampleView view, Caller caller) {
    SampleView.Row row = view.row();
    return new SamplePage(
        SampleList.title(row),
        lines(view),
        method(view),
        SampleList.withheld("this sample", List.of(row)),
        view.repeated().map(Repeated::same).orElse(false),
        view.repeated().map(again -> repeated(view, again)).orElse(List.of()),
        view.cases().stream().map(c -> row(c, caller)).toList(),
        view.cases().stream()
            .findFirst()
            .map(c -> "printf '%s %s' " + row.seed() + " " + c.reference() + " | sha256sum")
            .orElse(""),
        row.population().isPresent()
            ? "The sampled cases should come first:"
            : "The sampled cases that you can see should be in this order:",
        row.population().map(SampleList::cases).orElse(""),
        view.populationHash().orElse(""),
        "/p/" + caller.user().partnership().value() + "/people/history#entry-" + row.sequence());
  }

  private static List<AnswerLine> lines(SampleView view) {
    SampleView.Row row = view.row();
    List<AnswerLine> lines = new ArrayList<>();
    lines.add(new AnswerLine("Chosen by", row.by() + ", " + row.capacity()));
    lines.add(new AnswerLine("Chosen on", LondonTime.format(row.at())));
    lines.add(new AnswerLine("Chosen from", SampleList.from(row)));
    lines.add(
        new AnswerLine(
            "Size requested", row.size().map(s -> asked(s, view)).orElse(SampleList.NOT_SHOWN)));
    lines.add(new AnswerLine("Seed", row.seed()));
    if (view.repeated().isEmpty()) {
      lines.add(new AnswerLine("Repeat check", SampleList.NOT_SHOWN));
    }
    return lines;
  }

  private static String asked(int size, SampleView view) {
    return SampleList.cases(size)
        + (view.drawn().orElse(size) < size ? ", which is more than were available" : "");
  }

  private static String method(SampleView view) {
    return "Each of the "
        + view.row().population().map(SampleList::cases).orElse("cases")
        + " was given a number: the SHA-256 hash of the seed, a space and the case"
        + " reference. The sample is "
        + (view.drawn().equals(Optional.of(1))
            ? "the case with the lowest number."
            : "the "
                + view.drawn().map(d -> d + " ").orElse("")
                + "cases with the lowest numbers.");
  }

  private static List<String> repeated(SampleView view, Repeated again) {
    int then = view.row().population().orElseThrow();
    if (again.same()) {
      return List.of(
          "Repeating the selection with the same seed gives the same "
              + view.drawn().orElseThrow()
              + " of "
              + SampleList.cases(then)
              + ".");
    }
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "The eligible cases have changed: there were "
            + then
            + ", and you can now see "
            + again.population()
            + ". The selection cannot be repeated, so this page shows the sample chosen on "
            + LondonTime.format(LondonTime.dayOf(view.row().at()))
            + ".");
    if (again.added() > 0) {
      sentences.add(SampleList.cases(again.added()) + " added since.");
    }
    if (again.gone() > 0) {
      sentences.add(
          SampleList.cases(again.gone())
              + " no longer eligible, because of a correction or because the case was"
              + " opened by mistake.");
    }
    return sentences;
  }

  private static Row row(Drawn drawn, Caller caller) {
    String aCase = CaseHeader.url(caller, drawn.reference());
    return new Row(
        drawn.reference(),
        aCase,
        drawn.concepts().stream().map(Sentence::capitalise).collect(Collectors.joining(", ")),
        drawn.received().map(LondonTime::format).orElse("Not known"),
        drawn.number(),
        notes(drawn.notes()),
        aCase + "/scrutiny");
  }

  private static String notes(int notes) {
    return notes == 0 ? "No notes" : Plural.count(notes, "note");
  }
}
