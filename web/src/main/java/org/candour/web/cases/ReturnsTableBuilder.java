package org.candour.web.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.common.Urls;

/**
 * Builds the tables of a review's returns.
 *
 * @param contacts whom to ring at each agency, by agency id
 */
record ReturnsTableBuilder(
    CaseView view, ReviewStatus review, String base, Map<String, String> contacts) {

  /** Returns the URL at which the business unit requests a review's returns. */
  static String requestUrl(String base, ReviewStatus review) {
    return base + Urls.of("reviews", review.review(), "agencies");
  }

  /** Returns the URL at which the business unit chases outstanding returns. */
  static String chaseUrl(String base, ReviewStatus review, StepStatus step, List<String> agencies) {
    return requestUrl(base, review);
  }

  List<ReturnsTable> tables(List<StepStatus> steps) {
    List<KnownEntry> entries =
        steps.isEmpty()
            ? List.of()
            : KnownEntry.upTo(Instant.MAX, view.history()).stream()
                .filter(KnownEntry::isActive)
                .toList();
    return steps.stream().map(step -> table(step, steps.size() == 1, entries)).toList();
  }

  private ReturnsTable table(StepStatus step, boolean only, List<KnownEntry> entries) {
    Stream<ReturnsTable.Row> outstanding =
        step.agencies().stream()
            .filter(agency -> !step.byAgency().containsKey(agency))
            .sorted(
                Comparator.comparing(
                    agency ->
                        deadline(step, agency)
                            .flatMap(StepDeadline::dueBefore)
                            .orElse(Instant.MAX)))
            .map(agency -> outstanding(step, agency, entries));
    Stream<ReturnsTable.Row> received =
        step.agencies().stream()
            .filter(step.byAgency()::containsKey)
            .map(agency -> received(step, agency, entries));
    boolean mayAsk =
        view.caller().runs() && step.step().owner() instanceof Owner.EachInvolvedAgency;
    return new ReturnsTable(
        "returns-" + step.step().id(),
        (only ? "Agency returns" : step.step().name()) + ": " + ReturnsTable.count(step),
        mayAsk ? requestUrl(base, review) : "",
        Stream.concat(outstanding, received).toList());
  }

  private static Optional<StepDeadline> deadline(StepStatus step, String agency) {
    return step.owedBy(Optional.of(agency)).due().stream()
        .filter(StepDeadline::isOpen)
        .min(StepDeadline.SOONEST);
  }

  private ReturnsTable.Row outstanding(StepStatus step, String agency, List<KnownEntry> entries) {
    Optional<StepDeadline> due = deadline(step, agency);
    boolean overdue = due.filter(d -> d.state() == StepDeadline.State.OVERDUE).isPresent();
    Optional<String> reminded =
        entries.stream()
            .filter(
                entry ->
                    entry.what() instanceof AgencyEvent.AgenciesAsked asked
                        && asked.again()
                        && isFor(step, asked.review(), asked.step())
                        && asked.agencies().contains(agency))
            .reduce((earlier, later) -> later)
            .map(entry -> "Reminder sent " + CaseDates.brief(entry.happened().day(), today()));
    return new ReturnsTable.Row(
        FrameworkNames.agency(view.framework(), agency),
        contacts.getOrDefault(agency, ""),
        overdue ? "Overdue" : "Outstanding",
        overdue ? "red" : "grey",
        due.flatMap(StepDeadline::day)
            .map(day -> CaseDates.due(day, today()))
            .orElse("No due date"),
        reminded
            .or(() -> due.flatMap(StepDeadline::extendedFrom).map(day -> "Deadline changed"))
            .orElse(""),
        true,
        !view.caller().runs() ? "" : overdue ? "Chase" : "Remind",
        chaseUrl(base, review, step, List.of(agency)));
  }

  private ReturnsTable.Row received(StepStatus step, String agency, List<KnownEntry> entries) {
    Optional<KnownEntry> sent =
        entries.stream()
            .filter(
                entry ->
                    entry.what() instanceof ProgressEvent.StepDone done
                        && isFor(step, done.review(), done.step())
                        && done.agency().equals(Optional.of(agency)))
            .reduce((earlier, later) -> later);
    Optional<String> answer =
        sent.flatMap(entry -> ((ProgressEvent.StepDone) entry.what()).answer());
    boolean nil =
        step.step() instanceof Step.Obligation duty
            && !duty.answers().isEmpty()
            && answer.filter(duty::needsNoDetails).isPresent();
    return new ReturnsTable.Row(
        FrameworkNames.agency(view.framework(), agency),
        sent.map(
                entry -> view.names().getOrDefault(entry.entry().stamp().by().person().value(), ""))
            .filter(name -> !name.isEmpty())
            .map(name -> "Entered by " + name)
            .orElse(""),
        nil ? "Nil return" : "Received",
        "green",
        sent.map(entry -> CaseDates.brief(entry.happened().day(), today())).orElse(""),
        answer.isPresent() ? step.byAgency().getOrDefault(agency, "") : "",
        false,
        sent.isPresent() ? "Read return" : "",
        sent.map(entry -> base + "/history#entry-" + entry.place()).orElse(""));
  }

  private boolean isFor(StepStatus step, String reviewId, String stepId) {
    return reviewId.equals(review.review()) && stepId.equals(step.step().id());
  }

  private LocalDate today() {
    return LondonTime.dayOf(view.assessment().about());
  }
}
