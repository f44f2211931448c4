package org.candour.engine.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.EntryFactory;
import org.candour.engine.validation.EventTimeRule;
import org.candour.engine.validation.OverrideContext;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a proposal for a partnership's own journal: its people and appointments.
 *
 * <p>An appointment that breaks a rule is refused even as a report, because an ineligible person
 * must not hold the role. Who actually sat at a meeting is recorded with the meeting.
 */
public record PeopleProposalValidator(PeopleFile peopleFile, Proposal proposal) {

  public Ruling validate() {
    List<Reason> refused = new ArrayList<>(EventTimeRule.check(proposal));
    PeopleFile current = peopleFile;
    List<JournalEntry> entries = new ArrayList<>();
    for (JournalEvent event : proposal.events()) {
      Optional<Framework> framework = peopleFile.frameworks().on(dayOf(event));
      Optional<Framework> today = peopleFile.frameworks().on(LondonTime.dayOf(proposal.now()));
      if (framework.isEmpty() || today.isEmpty()) {
        refused.add(noFramework(event));
        break;
      }
      ValidationResult result = new ValidationResult(proposal);
      PeopleContext context =
          new PeopleContext(peopleFile, current, framework.get(), today.get(), proposal);
      new PeopleEventValidator(context, result).validate(event);
      OverrideContext override = OverrideContext.of(proposal, context.authority());
      refused.addAll(result.refusals(override.asAct()));
      JournalEntry entry =
          new EntryFactory(proposal, override, framework.get(), peopleFile.calendar())
              .entry(peopleFile.subject(), current.journal(), event, result);
      entries.add(entry);
      current = current.plus(entry);
    }
    return Ruling.of(entries, refused);
  }

  /** An appointment uses the version in force on its first day; all other events use today's. */
  private LocalDate dayOf(JournalEvent event) {
    return event instanceof Appointed appointed
        ? appointed.from()
        : LondonTime.dayOf(proposal.now());
  }

  private static Reason noFramework(JournalEvent event) {
    return Reason.integrity(
            event instanceof Appointed ? "from" : "happened",
            "No version of the partnership’s policy is in force on that date.")
        .withRemedy("Enter a date when the policy is in force.");
  }
}
