package org.candour.application.reporting.late;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.body.Register;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** Says whose an action is. */
public final class ActionOwnership {
  private ActionOwnership() {}

  /** Returns the policy's name for the agency that owns it. */
  public static String name(ActionSummary action, Register register) {
    return name(action.agency(), register);
  }

  static String name(String agency, Register register) {
    return agency.isEmpty() ? "No single agency" : register.policyAgencyName(agency);
  }

  /**
   * Agencies own actions, so a group reports only those on which the policy has it receive
   * progress, and those that were agreed at its own meetings.
   */
  public static boolean isOverseenBy(String body, ReviewSummary holder, RequestContext request) {
    return receivesProgress(body, holder, request.framework()) || isLogOf(body, holder, request);
  }

  /** An imported plan need not say what type of review it came from. */
  private static boolean receivesProgress(String body, ReviewSummary holder, Framework framework) {
    List<ReviewType> types =
        framework
            .pathway(holder.type())
            .map(List::of)
            .orElseGet(() -> holder.imported() ? framework.caseTypes() : List.of());
    return types.stream()
        .flatMap(type -> type.steps().stream())
        .filter(step -> step.items().reportsOnActions())
        .flatMap(
            step ->
                step instanceof Step.Obligation duty ? duty.recipients().stream() : Stream.empty())
        .flatMap(Boards::bodyOf)
        .anyMatch(body::equals);
  }

  private static boolean isLogOf(String body, ReviewSummary holder, RequestContext request) {
    if (holder.imported()
        || request
            .framework()
            .pathway(holder.type())
            .flatMap(ReviewType::matter)
            .filter(MatterType::holdsMeetingActions)
            .isEmpty()) {
      return false;
    }
    List<JournalEntry> journal = request.load(holder.subject()).journal().entries();
    return new MatterAnswers(journal, request.now()).group().equals(Optional.of(body));
  }
}
