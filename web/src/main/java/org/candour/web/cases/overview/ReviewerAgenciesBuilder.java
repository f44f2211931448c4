package org.candour.web.cases.overview;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.work.overview.ReviewerPapers;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.FactCheckSummary;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.overview.ReviewerAgencies.Cell;
import org.candour.web.cases.overview.ReviewerAgencies.Row;
import org.candour.web.common.Link;
import org.candour.web.reviews.documents.DocumentUrls;

/** Builds the table of agencies on a reviewer's overview. */
record ReviewerAgenciesBuilder(
    ReviewStatus review, CaseQuestions questions, List<ReviewerPapers.Draft> drafts) {

  ReviewerAgencies build() {
    Map<String, AgencyReturn> returns = managementReviews();
    Set<String> agencies = new HashSet<>(returns.keySet());
    questions.all().stream()
        .map(AgencyQuestion::agency)
        .filter(agency -> questions.mostUrgent(agency).isPresent())
        .forEach(agencies::add);
    drafts.forEach(draft -> agencies.addAll(factChecks(draft).keySet()));
    int events = CaseChronology.of(view()).events().size();
    return new ReviewerAgencies(
        agencies.stream()
            .map(agency -> row(agency, Optional.ofNullable(returns.get(agency))))
            .sorted(
                Comparator.comparing((Row row) -> !row.has("late"))
                    .thenComparing(row -> !row.has("soon"))
                    .thenComparing(Row::name, NameComparator.UK))
            .toList(),
        events == 0
            ? List.of()
            : List.of(
                Link.to(
                    "Read the merged chronology (" + Plural.groupedCount(events, "event") + ")",
                    CaseHeader.url(view()) + "/family#chronology")),
        questions.canAsk() ? ReturnUrls.ask(view()) : "");
  }

  /** Returns each agency's latest return of those asked for after the decision to hold a review. */
  private Map<String, AgencyReturn> managementReviews() {
    Optional<String> decision =
        ReviewOutcome.of(review).map(outcome -> outcome.decision().step().id());
    Map<String, AgencyReturn> returns = new HashMap<>();
    review.steps().stream()
        .filter(step -> review.type().asksForReturn(step.step()))
        .filter(
            step -> decision.map(id -> review.type().precedes(id, step.step().id())).orElse(true))
        .flatMap(step -> AgencyReturn.of(review, step).stream())
        .filter(asked -> asked.status() != AgencyReturn.Status.NOT_REQUESTED)
        .forEach(asked -> returns.put(asked.agency(), asked));
    return returns;
  }

  private Row row(String agency, Optional<AgencyReturn> asked) {
    Optional<ReceivedReturn> received =
        asked.flatMap(found -> ReceivedReturn.of(view(), found, List.of()));
    return new Row(
        FrameworkNames.agency(view().framework(), agency),
        received
            .map(sent -> sent.entry().entry().metadata())
            .filter(metadata -> metadata.basis() == EntryBasis.ACT)
            .map(metadata -> PersonNames.nameOf(view().names(), metadata.by().person()))
            .orElse(""),
        received.map(this::received).or(() -> asked.map(this::awaited)).stream().toList(),
        questions.mostUrgent(agency).map(this::question).stream().toList(),
        drafts.stream()
            .flatMap(
                draft ->
                    Stream.ofNullable(factChecks(draft).get(agency))
                        .map(check -> factCheck(check, draft)))
            .toList());
  }

  private Cell received(ReceivedReturn sent) {
    int events = sent.answers().stream().mapToInt(answer -> answer.events().size()).sum();
    String label = sent.of().isNil() ? sent.of().status().label() : "Read";
    return Cell.of(
        sent.hasFoundInformation() ? AgencyReturn.FOUND_LATER_LABEL : label,
        ReturnUrls.of(view(), sent.of()),
        events == 0 ? "" : Plural.groupedCount(events, "event"));
  }

  private Cell awaited(AgencyReturn asked) {
    return new Cell(
        asked
            .deadline()
            .flatMap(
                due ->
                    due.dueBefore()
                        .map(before -> DueLabel.of(before, false, due.late(now()), now())))
            .orElse(new DueLabel(asked.status().label(), "")),
        "",
        "",
        "");
  }

  private Cell question(AgencyQuestion question) {
    String text = question.text().orElse("");
    String href = ReturnUrls.question(view(), question.id());
    if (question.status().isOwed()) {
      boolean late = question.status() == AgencyQuestion.Status.LATE;
      return new Cell(
          due(question.dueOn()), "", text, late && questions.canChase(question) ? href : "");
    }
    return Cell.of(
        question
            .repliedOn()
            .map(day -> "Replied " + CaseDates.brief(day, today()))
            .orElse("No reply"),
        href,
        text);
  }

  private static Map<String, FactCheckSummary.AgencyCheck> factChecks(ReviewerPapers.Draft draft) {
    return draft.factCheck().map(FactCheckSummary::agencies).orElse(Map.of());
  }

  private Cell factCheck(FactCheckSummary.AgencyCheck check, ReviewerPapers.Draft draft) {
    ReviewDocument document = draft.document().document();
    String name = drafts.size() > 1 ? document.name() : "";
    return switch (check.state()) {
      case DUE, LATE -> new Cell(due(check.dueOn()), "", name, "");
      case COMMENTED ->
          Cell.of(
              Plural.count(check.comments(), "comment"),
              DocumentUrls.page(view(), review.review(), document.id()) + "#comments",
              name);
      case NO_COMMENTS -> Cell.of("No comments", "", name);
      case NO_REPLY -> Cell.of("No reply", "", name);
    };
  }

  private DueLabel due(LocalDate day) {
    long late = ChronoUnit.DAYS.between(day, today());
    return DueLabel.of(
        LondonTime.endOf(day),
        false,
        Optional.of(Plural.count(late, "day")).filter(text -> late > 0),
        now());
  }

  private CaseView view() {
    return questions.view();
  }

  private Instant now() {
    return view().assessment().about();
  }

  private LocalDate today() {
    return LondonTime.dayOf(now());
  }
}
