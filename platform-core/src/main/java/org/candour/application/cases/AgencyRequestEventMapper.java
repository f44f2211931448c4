package org.candour.application.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.RequestMessage;

/** Maps requests and reminders to agencies to events. */
record AgencyRequestEventMapper(
    CommandContext context, String caseId, PartnershipData.StoredJournal journal) {

  List<JournalEvent> eventsFor(AgencyCommand command) {
    if (command instanceof AgencyCommand.AskAgencies askAgencies) {
      return request(askAgencies);
    }
    if (command instanceof AgencyCommand.NameAgencies nameAgencies) {
      return List.of(new AgencyEvent.AgenciesNamed(nameAgencies.review(), nameAgencies.agencies()));
    }
    if (command instanceof AgencyCommand.RemindAgencies remindAgencies) {
      return List.of(
          new AgencyEvent.AgenciesAsked(
              remindAgencies.review(),
              remindAgencies.step(),
              remindAgencies.agencies(),
              Optional.empty(),
              true,
              Map.of()));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  /**
   * The events are appended together, so that the new contacts are notified rather than their
   * stand-ins.
   */
  private List<JournalEvent> request(AgencyCommand.AskAgencies askAgencies) {
    List<JournalEvent> all = new ArrayList<>();
    Set<String> fresh = new TreeSet<>(askAgencies.agencies());
    fresh.removeAll(alreadyAsked(askAgencies));
    if (!fresh.isEmpty()) {
      all.add(new AgencyEvent.AgenciesNamed(askAgencies.review(), fresh));
    }
    askAgencies
        .contacts()
        .forEach(
            (agency, person) -> {
              context.requireKnownPerson(person);
              all.add(new AccessEvent.RepresentativeAdded(agency, person, true));
            });
    askAgencies
        .message()
        .ifPresent(
            text ->
                all.add(
                    asking(
                        askAgencies,
                        askAgencies.agencies().isEmpty()
                            ? alreadyAsked(askAgencies)
                            : askAgencies.agencies(),
                        Optional.empty(),
                        message(text, askAgencies))));
    askAgencies
        .days()
        .forEach(
            (agency, day) ->
                all.add(asking(askAgencies, Set.of(agency), Optional.of(day), Map.of())));
    if (all.isEmpty()) {
      throw RollbackException.refused(
          Reason.input("agencies", "Select at least one agency that has not already been asked."));
    }
    return all;
  }

  private Map<String, Value> message(String text, AgencyCommand.AskAgencies askAgencies) {
    Map<String, Value> answers = new HashMap<>(Map.of(AgenciesAsked.WORDS, new Value.Text(text)));
    review(askAgencies)
        .ifPresent(
            review ->
                answers.putAll(
                    RequestMessage.legalBasisFor(review, askAgencies.step(), journal.entries())));
    return answers;
  }

  private static AgenciesAsked asking(
      AgencyCommand.AskAgencies askAgencies,
      Set<String> agencies,
      Optional<LocalDate> day,
      Map<String, Value> answers) {
    return new AgenciesAsked(
        askAgencies.review(), askAgencies.step(), agencies, day, false, answers);
  }

  private Optional<ReviewStatus> review(AgencyCommand.AskAgencies askAgencies) {
    return context
        .data()
        .cases()
        .alreadyDerived(caseId, journal)
        .map(DerivedCase::assessment)
        .flatMap(assessment -> assessment.review(askAgencies.review()));
  }

  /** Returns the agencies that have already been asked. */
  private Set<String> alreadyAsked(AgencyCommand.AskAgencies askAgencies) {
    return review(askAgencies)
        .flatMap(review -> review.step(askAgencies.step()))
        .<Set<String>>map(StepStatus::agencies)
        .orElse(Set.of());
  }
}
