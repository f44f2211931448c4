package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.summary.ExceptionItem.Settlement;
import org.candour.engine.summary.ExceptionItem.Timing;
import org.candour.engine.summary.ReviewExceptions.TimelyReturn;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the returns that agencies sent late or never sent. Each agency counts once for each step. A
 * date that had passed before the agency was asked, or that was moved in time, was not missed.
 */
final class ReturnExceptions {

  private static final String UNREACHED = "The request reached no one";

  private final ReviewWork work;
  private final Optional<LocalDate> ended;
  private final List<ExceptionItem> items = new ArrayList<>();
  private final List<TimelyReturn> timely = new ArrayList<>();

  ReturnExceptions(ReviewWork work, Optional<LocalDate> ended) {
    this.work = work;
    this.ended = ended;
    for (ReviewStatus pathway : work.pathways()) {
      Set<List<String>> counted = new HashSet<>();
      readAnswered(pathway, counted);
      readUnanswered(pathway, counted);
    }
  }

  List<ExceptionItem> items() {
    return items;
  }

  List<TimelyReturn> timely() {
    return timely;
  }

  private static boolean isReturn(ReviewStatus pathway, String step) {
    return ReviewWork.step(pathway, step).filter(pathway.type()::asksForReturn).isPresent();
  }

  /** An agency has no deadline once it has answered, so this reads the one that it had then. */
  private void readAnswered(ReviewStatus pathway, Set<List<String>> counted) {
    for (KnownEntry entry : work.entriesOf(pathway).filter(KnownEntry::isActive).toList()) {
      if (entry.event() instanceof StepDone done
          && done.agency().isPresent()
          && !entry.isOutside()
          && isReturn(pathway, done.step())
          && counted.add(List.of(done.step(), done.agency().get()))) {
        Optional<ExceptionItem> late =
            mayBeLate(pathway, entry, done) ? late(pathway, entry, done) : Optional.empty();
        late.ifPresentOrElse(
            items::add,
            () -> timely.add(new TimelyReturn(party(done.agency().get()), entry.happened().day())));
      }
    }
  }

  /** An entry's flag holds unless a date has changed, which saves assessing most cases again. */
  private boolean mayBeLate(ReviewStatus pathway, KnownEntry entry, StepDone done) {
    return entry.entry().verdict().has(EntryFlag.Kind.LATE)
        || work.journal().activeEntries(CorrectionEvent.Corrected.class).findAny().isPresent()
        || extension(pathway, done.step()).isPresent()
        || work.journal()
            .active(AgenciesAsked.class)
            .anyMatch(asked -> asked.step().equals(done.step()) && asked.dueOn().isPresent())
        || pathway.step(done.step()).filter(StepStatus::overtaken).isPresent();
  }

  private Optional<ExceptionItem> late(ReviewStatus pathway, KnownEntry entry, StepDone done) {
    return work.assessor().before(pathway.review(), entry).stream()
        .flatMap(
            was ->
                was.step(done.step()).stream()
                    .flatMap(step -> step.owedBy(done.agency()).due().stream())
                    .sorted(StepDeadline.SOONEST)
                    .flatMap(due -> missed(was, due, Optional.of(entry.happened())).stream()))
        .findFirst()
        .map(
            timing ->
                item(
                    pathway,
                    done.step(),
                    done.agency().orElseThrow(),
                    timing,
                    Optional.of(Settlement.by(entry))));
  }

  private void readUnanswered(ReviewStatus pathway, Set<List<String>> counted) {
    Stream.concat(ReviewWork.deadlinesOf(pathway), overdueAtClosing(pathway))
        .filter(due -> due.agency().isPresent() && isReturn(pathway, due.step()))
        .sorted(StepDeadline.SOONEST)
        .forEachOrdered(
            due -> {
              String agency = due.agency().orElseThrow();
              missed(pathway, due, Optional.empty())
                  .filter(timing -> counted.add(List.of(due.step(), agency)))
                  .map(
                      timing ->
                          item(
                              pathway,
                              due.step(),
                              agency,
                              timing,
                              settlement(pathway, due, timing)))
                  .ifPresent(items::add);
            });
    for (StepStatus step : pathway.steps()) {
      for (AgencyReturn asked : AgencyReturn.of(pathway, step)) {
        if (isReturn(pathway, step.step().id()) && step.closed().contains(asked.agency())) {
          asked
              .closure(work.journal())
              .filter(closure -> !counted.contains(List.of(step.step().id(), asked.agency())))
              .flatMap(closure -> closed(asked, closure))
              .ifPresent(items::add);
        }
      }
    }
  }

  private Stream<StepDeadline> overdueAtClosing(ReviewStatus pathway) {
    return pathway.steps().stream()
            .filter(step -> step.state() == StepStatus.State.NOT_ASKED)
            .anyMatch(step -> isReturn(pathway, step.step().id()))
        ? Stream.concat(work.overdueAtClosing(pathway), work.overdueAtSending(pathway))
        : Stream.empty();
  }

  /**
   * A return that is closed before its date is no longer wanted, which is not the agency's doing.
   * It counts only if it had no date, or had missed one before it was given more time.
   */
  private Optional<ExceptionItem> closed(AgencyReturn asked, KnownEntry closure) {
    String step = asked.duty().id();
    Optional<ReviewStatus> before = work.assessor().before(asked.review().review(), closure);
    Optional<StepStatus> open =
        before.flatMap(was -> was.step(step)).filter(was -> was.state() == StepStatus.State.OPEN);
    if (open.isEmpty()) {
      return Optional.empty();
    }
    List<StepDeadline> dated =
        open.get().owedBy(Optional.of(asked.agency())).due().stream()
            .filter(due -> !due.target() && due.dueBefore().isPresent())
            .toList();
    if (dated.isEmpty()) {
      return Optional.of(neverSent(asked, closure));
    }
    Optional<Settlement> settled = Optional.of(Settlement.by(closure));
    return dated.stream()
        .sorted(StepDeadline.SOONEST)
        .flatMap(due -> missed(before.orElseThrow(), due, Optional.empty()).stream())
        .filter(timing -> closure.happened().day().isAfter(timing.firstDue()))
        .findFirst()
        .map(timing -> item(asked.review(), step, asked.agency(), timing, settled));
  }

  private ExceptionItem neverSent(AgencyReturn asked, KnownEntry closure) {
    boolean unreached =
        isUnreached(asked.review(), asked.duty().id(), asked.agency(), closure.happened().day());
    return new ExceptionItem(
        Detail.RETURN_NOT_SENT,
        asked.duty().id(),
        unreached ? UNREACHED : asked.duty().taskName(),
        unreached ? OwingParty.BUSINESS_UNIT : party(asked.agency()),
        closure.happened().day(),
        Optional.empty(),
        Optional.of(Settlement.by(closure)));
  }

  private Optional<Settlement> settlement(ReviewStatus pathway, StepDeadline due, Timing timing) {
    boolean owed =
        due.isOpen()
            && work.assessment().closure().isEmpty()
            && pathway.step(due.step()).filter(step -> !step.isDone()).isPresent();
    return owed
        ? Optional.empty()
        : Optional.of(Settlement.on(ended.orElse(timing.firstDue().plusDays(1))));
  }

  /** Returns the dates of a return if its agency missed one, given when it was sent. */
  private Optional<Timing> missed(
      ReviewStatus pathway, StepDeadline due, Optional<EventTime> sent) {
    if (due.target() || due.dueBefore().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> lateBy = sent.flatMap(due::lateAt);
    boolean passed =
        sent.map(when -> !when.start().isBefore(due.dueBefore().orElseThrow()))
            .orElse(due.wasLate() || due.state() == StepDeadline.State.OVERDUE);
    Optional<LocalDate> beforeExtension =
        due.extendedFrom()
            .filter(
                day ->
                    extension(pathway, due.step())
                        .filter(entry -> entry.happened().day().isAfter(day))
                        .isPresent());
    Optional<LocalDate> asked = askedOn(pathway, due);
    return Stream.of(due.basis().missed(), beforeExtension, due.day().filter(any -> passed))
        .flatMap(Optional::stream)
        .filter(day -> sent.filter(when -> !passed && !when.day().isAfter(day)).isEmpty())
        .filter(day -> asked.filter(on -> !on.isAfter(day)).isPresent())
        .findFirst()
        .map(day -> new Timing(day, due.day().orElseThrow(), sent.map(EventTime::day), lateBy));
  }

  private Optional<KnownEntry> extension(ReviewStatus pathway, String step) {
    return work.journal()
        .activeEntries(DeadlineExtended.class)
        .filter(
            entry ->
                ReviewStepKey.from(entry.event())
                    .equals(Optional.of(new ReviewStepKey(pathway.review(), step))))
        .findFirst();
  }

  /** Returns when an agency was asked; empty if it has yet to be, or the request was never sent. */
  private static Optional<LocalDate> askedOn(ReviewStatus pathway, StepDeadline due) {
    List<StepStatus> requests = pathway.statusesOf(pathway.type().requestsFor(due.step()));
    boolean neverSent =
        requests.stream().allMatch(request -> request.met().isEmpty())
            && requests.stream().anyMatch(StepStatus::overtaken);
    return neverSent ? Optional.empty() : due.basis().requested();
  }

  /** A request that had reached no one by its date counts against the business unit. */
  private ExceptionItem item(
      ReviewStatus pathway,
      String step,
      String agency,
      Timing timing,
      Optional<Settlement> settlement) {
    LocalDate dayAfter = timing.firstDue().plusDays(1);
    boolean unreached = isUnreached(pathway, step, agency, timing.firstDue());
    return new ExceptionItem(
        timing.done().isPresent() ? Detail.RETURN_LATE : Detail.RETURN_NOT_SENT,
        step,
        unreached ? UNREACHED : ReviewWork.step(pathway, step).orElseThrow().taskName(),
        unreached ? OwingParty.BUSINESS_UNIT : party(agency),
        timing.done().filter(dayAfter::isAfter).orElse(dayAfter),
        Optional.of(timing),
        settlement);
  }

  private boolean isUnreached(ReviewStatus pathway, String step, String agency, LocalDate day) {
    return new UnreachedAgencies(work.caseFile(), work.journal())
        .includes(new ReviewStepKey(pathway.review(), step), agency, day);
  }

  private static OwingParty party(String agency) {
    return new OwingParty("agency:" + agency, "");
  }
}
