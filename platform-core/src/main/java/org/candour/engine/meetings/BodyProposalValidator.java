package org.candour.engine.meetings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.EntryFactory;
import org.candour.engine.validation.EventTimeRule;
import org.candour.engine.validation.OverrideContext;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.engine.validation.ValidationResult;

/** Validates a proposal for a body's journal: meetings, agendas and attendance. */
public record BodyProposalValidator(BodyFile bodyFile, Proposal proposal) {

  public Ruling validate() {
    Optional<Framework> framework = bodyFile.frameworks().on(proposal.happened().day());
    if (framework.filter(this::hasBody).isEmpty()) {
      return new Ruling.Refused(
          List.of(Reason.integrity("body", "That group is not in the partnership’s policy.")));
    }
    List<Reason> refused = new ArrayList<>(EventTimeRule.check(proposal));
    List<JournalEntry> entries = new ArrayList<>();
    BodyFile current = bodyFile;
    Authority authority =
        Authority.at(proposal.now(), bodyFile.frameworks(), bodyFile.appointments());
    OverrideContext override = OverrideContext.of(proposal, authority);
    for (JournalEvent event : proposal.events()) {
      ValidationResult result = new ValidationResult(proposal);
      new BodyEventValidator(current, framework.get(), authority, proposal, result).validate(event);
      refused.addAll(result.refusals(override));
      JournalEntry entry =
          new EntryFactory(proposal, override, framework.get(), bodyFile.calendar())
              .entry(JournalSubject.ofBody(bodyFile.body()), current.journal(), event, result);
      entries.add(entry);
      current = current.plus(entry);
    }
    return Ruling.of(entries, refused);
  }

  /** Duties that belong to no body are stored in a body journal with no body. */
  private boolean hasBody(Framework framework) {
    return bodyFile.body().equals(BodyFile.NO_BODY)
        ? proposal.events().stream().allMatch(DutyValidator::isAboutDuties)
        : framework.body(bodyFile.body()).isPresent() || isRetentionOnly();
  }

  /** Retention and erasure still apply to the meetings of a body that no longer exists. */
  private boolean isRetentionOnly() {
    return !bodyFile.journal().isEmpty()
        && proposal.events().stream()
            .allMatch(event -> event instanceof RetentionEvent || event instanceof ValuesErased);
  }
}
