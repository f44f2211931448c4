package org.candour.application.reviews.reports;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.engine.reports.Attribution;
import org.candour.engine.reports.LaterReply;
import org.candour.engine.reports.ReviewAnswer;

/**
 * A passage of the record that the writer of a report can quote.
 *
 * @param id identifies it until the record changes
 * @param from the agency or step that gave it
 * @param about its question, or the date of an event
 * @param date when it was given, or when the event happened
 * @param question the id of the question that it answers; empty for an event
 * @param quotation the passage with its source, as it is added to a section
 * @param sections the ids of the sections that are drafted from it
 */
public record ReportSource(
    String id,
    String from,
    String about,
    String date,
    String question,
    String text,
    String quotation,
    boolean keyEvent,
    List<String> sections) {

  /**
   * Returns the narrative answers, the agencies' later replies and then the key events, as far as
   * the record's reader may see them.
   */
  static List<ReportSource> in(ReviewRecord record, ReportTemplate template) {
    Stream<ReportSource> answers =
        record
            .answers()
            .quotable(template)
            .filter(ReportSource::hasWords)
            .map(
                answer ->
                    of(
                        answer,
                        record,
                        template,
                        section -> section.answers().contains(answer.field().id())));
    Stream<ReportSource> replies =
        record.answers().laterReplies(template).stream()
            .map(LaterReply::answer)
            .filter(ReportSource::hasWords)
            .map(
                answer ->
                    of(
                        answer,
                        record,
                        template,
                        section -> section.shows().contains(ReportTemplate.Listing.AGENCIES)));
    return Stream.of(answers, replies, record.keyEvents(template).stream().map(ReportSource::of))
        .flatMap(sources -> sources)
        .distinct()
        .toList();
  }

  private static boolean hasWords(ReviewAnswer answer) {
    return answer.isNarrative() && !(answer.value().open() instanceof Value.Erased);
  }

  private static ReportSource of(
      ReviewAnswer answer,
      ReviewRecord record,
      ReportTemplate template,
      Predicate<ReportTemplate.Section> drafted) {
    Attribution attribution = record.answers().attribution(answer);
    String question = answer.field().id();
    return new ReportSource(
        answer.sequence() + "-" + question,
        answer.source(),
        answer.field().label(),
        attribution.date(),
        question,
        answer.text(),
        Markdown.escape(attribution.before(answer.text())),
        false,
        template.sections().stream().filter(drafted).map(ReportTemplate.Section::id).toList());
  }

  private static ReportSource of(ChronologyEvent event) {
    String day = event.text(Chronology.DAY);
    String text = ReportText.normalise(event.text(Chronology.EVENT));
    String quotation = Markdown.escape(event.agencyName() + ", " + day + ": " + text);
    return new ReportSource(
        "event-" + Integer.toHexString(quotation.hashCode()),
        event.agencyName(),
        day,
        day,
        "",
        text,
        quotation,
        true,
        List.of());
  }

  /** Whether it is offered beside a section, rather than among the rest of the record. */
  public boolean suits(String section) {
    return keyEvent || (sections.contains(section) && SuggestedRecommendations.isSomething(text));
  }
}
