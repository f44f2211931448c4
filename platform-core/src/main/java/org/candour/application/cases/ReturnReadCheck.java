package org.candour.application.cases;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessLogRow;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Authority;

/**
 * Uses the access log to determine whether a body that decides in a review has read an agency's
 * return.
 */
public record ReturnReadCheck(
    RequestContext request, RequestContext.OpenedCase opened, String review) {
  /** The kinds of read that reveal a return's answers. */
  private static final Set<ReadKind> ANSWERS =
      Set.of(ReadKind.PAPER, ReadKind.HISTORY, ReadKind.JOURNAL, ReadKind.EXPORT, ReadKind.FILE);

  /** Refuses the withdrawal of a return that has been read. */
  public void requireUnread(JournalEntry sent, String agency) {
    Optional<Instant> read = firstReadSince(sent.metadata().recorded(), agency);
    if (read.isPresent()) {
      Reason reason =
          Reason.integrity(
                  "step",
                  "You cannot withdraw the return, because the decision-makers read it on "
                      + LondonTime.format(read.get())
                      + ".")
              .withRemedy(
                  "Correct it in the case history instead. Its readers will see the correction.");
      throw RollbackException.refused(reason);
    }
  }

  /** Returns when a member from another agency first read the return. */
  public Optional<Instant> firstReadSince(Instant sent, String agency) {
    // Repeated reads within a minute are logged once, with the time of the first.
    Instant from = sent.truncatedTo(ChronoUnit.MINUTES);
    return Stream.iterate(1, page -> page + 1)
        .map(page -> request.tx().requests().reads(request.partnership(), opened.row().id(), page))
        .takeWhile(rows -> !rows.isEmpty() && !rows.get(0).at().isBefore(from))
        .flatMap(List::stream)
        .filter(row -> !row.at().isBefore(from) && !row.refused() && ANSWERS.contains(row.kind()))
        .filter(row -> isDecisionMaker(row.person(), agency))
        .map(AccessLogRow::at)
        .min(Instant::compareTo);
  }

  private boolean isDecisionMaker(PersonId person, String agency) {
    Authority authority = opened.caseFile().authorityAt(request.now());
    return !authority.represents(person, agency)
        && !authority.isBusinessUnit(person)
        && opened
            .assessment()
            .review(review)
            .filter(review -> isDecisionMaker(review, person, authority))
            .isPresent();
  }

  private boolean isDecisionMaker(ReviewStatus review, PersonId person, Authority authority) {
    return opened
        .caseFile()
        .frameworkOf(review)
        .map(version -> authority.seats(version, opened.assessment().facts()))
        .filter(
            seats ->
                review.type().steps().stream()
                    .filter(Step.Decision.class::isInstance)
                    .map(Step::owner)
                    .anyMatch(
                        owner ->
                            owner instanceof Owner.OfBody
                                && owner.isHeldBy(person, authority.day(), seats)))
        .isPresent();
  }
}
