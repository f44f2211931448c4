package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.ReturnUrls;

/**
 * An agency's request for more time or another contact, as the business unit decides it.
 *
 * @param detail who asked and why, and what bears on the answer
 * @param agree the label of the button that agrees; empty if the day asked for has passed
 */
public record ProposalCard(
    String heading,
    String detail,
    String warning,
    String agree,
    String decline,
    String action,
    boolean moreTime) {

  static ProposalCard of(CaseView view, ReturnProposal proposal) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    ReturnEvent event = proposal.event();
    String agency = FrameworkNames.agency(view.framework(), event.agency());
    String by = PersonNames.nameOf(view.names(), proposal.by());
    String reason =
        event
            .text(ReturnEvent.REASON)
            .map(text -> by + ": “" + text + "”")
            .orElse("Asked by " + by + ".");
    String action = ReturnUrls.of(view, proposal.of()) + "/proposals/" + proposal.sequence();
    if (proposal.until().isPresent()) {
      String day = CaseDates.full(proposal.until().get(), today);
      boolean passed = proposal.isOutOfDate(today);
      String pack =
          packDue(proposal.of().review())
              .map(due -> " The pack is due on " + CaseDates.full(due, today) + ".")
              .orElse("");
      return new ProposalCard(
          agency + " asks for more time, until " + day,
          reason + (passed ? " That date has passed." : "") + pack,
          MoreTimeWarning.of(view, proposal.of()).forDate(proposal.until().get()),
          passed ? "" : "Agree to " + day,
          "Decline or give another date",
          action,
          true);
    }
    String colleague = event.text(ReturnEvent.ColleagueProposed.COLLEAGUE).orElse("a colleague");
    String address =
        event
            .text(ReturnEvent.ColleagueProposed.EMAIL)
            .map(text -> " If you agree, " + text + " will be able to see who the case is about.")
            .orElse("");
    return new ProposalCard(
        agency + " proposes " + colleague + " as its contact",
        reason + address,
        "",
        "Agree to " + colleague,
        "Decline",
        action,
        false);
  }

  private static Optional<LocalDate> packDue(ReviewStatus review) {
    return review.steps().stream()
        .filter(
            step ->
                step.step() instanceof Step.Obligation duty
                    && duty.completedBy(MeetingTask.Kind.PAPERS).isPresent())
        .flatMap(step -> step.due().stream())
        .filter(StepDeadline::isOpen)
        .flatMap(due -> due.day().stream())
        .min(Comparator.naturalOrder());
  }
}
