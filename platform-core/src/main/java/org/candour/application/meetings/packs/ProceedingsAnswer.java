package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.reports.ProceedingsUpdate;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * One answer about parallel proceedings: those that a pack's summary quotes, and a decision's.
 *
 * @param title the proceedings that an update is about, or the question of an answer that is not
 *     text; empty otherwise
 * @param date empty if it was not recorded
 */
public record ProceedingsAnswer(
    String title, String text, String contact, String telephone, String source, String date) {

  /** Returns those in the reviews that the reader reads in full, newest first. */
  public static List<ProceedingsAnswer> in(CaseView view) {
    List<ReviewStatus> reviews =
        view.assessment().reviews().stream().filter(review -> view.reads(review.review())).toList();
    if (reviews.isEmpty() || !view.toDeclare().isEmpty()) {
      return List.of();
    }
    Journal journal = Journal.of(view.withoutRestricted().history());
    PaperSubjects subjects =
        new PaperSubjects(
            SubjectView.all(view), DeclaredMeanings.current(view.frameworks()), false);
    List<QuotedAnswers.Quoted> all = new ArrayList<>();
    for (ReviewStatus review : reviews) {
      all.addAll(new QuotedAnswers(view, review, Instant.MAX, any -> true, subjects).proceedings());
      ofDecisions(review, journal, subjects.meanings()).forEach(all::add);
    }
    return all.stream()
        .filter(quoted -> !quoted.text().isBlank())
        .sorted(Comparator.comparingLong(QuotedAnswers.Quoted::sequence).reversed())
        .map(quoted -> of(quoted, journal))
        .distinct()
        .toList();
  }

  private static Stream<QuotedAnswers.Quoted> ofDecisions(
      ReviewStatus review, Journal journal, DeclaredMeanings meanings) {
    List<QuotedAnswers.Quoted> all = new ArrayList<>();
    for (StepStatus step : review.steps()) {
      Optional<KnownEntry> taken =
          step.sequence()
              .flatMap(journal::find)
              .filter(entry -> entry.isActive() && !(step.step() instanceof Step.Obligation));
      for (PathwayQuestion question : step.step().questions()) {
        Field field = question.field();
        taken
            .filter(entry -> meanings.of(field) == Meaning.PROCEEDINGS)
            .flatMap(
                entry -> QuotedAnswers.given(field, entry, step.step().name(), journal.known()))
            .ifPresent(all::add);
      }
    }
    return all.stream();
  }

  private static ProceedingsAnswer of(QuotedAnswers.Quoted quoted, Journal journal) {
    String source = quoted.source().source();
    String date = quoted.source().isDated() ? quoted.source().date() : "";
    Field question = quoted.question();
    String title = question.kind().is(Meaning.Shape.TEXT) ? "" : question.label();
    return journal
        .find(quoted.sequence())
        .flatMap(ProceedingsUpdate::of)
        .map(
            update ->
                new ProceedingsAnswer(
                    update.name(),
                    update.position(),
                    update.contact(),
                    update.telephone(),
                    source,
                    date))
        .orElse(new ProceedingsAnswer(title, quoted.text(), "", "", source, date));
  }
}
