package org.candour.application.reporting.late;

import java.util.Optional;
import java.util.Set;
import org.candour.application.meetings.DueDuty;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;

/** A recurring task, dated from its oldest missed period. */
record LateDuty(DueDuty due) implements LateWork {
  @Override
  public LateItem.Kind kind() {
    return LateItem.Kind.RECURRING_TASK;
  }

  @Override
  public LateItem.Standing standing() {
    return LateItem.Standing.OVERDUE;
  }

  @Override
  public String id() {
    return due.duty().id();
  }

  @Override
  public String reference() {
    return "";
  }

  @Override
  public Optional<DueDates> dates() {
    return Optional.of(due.dates());
  }

  @Override
  public Set<String> groups(AnsweringGroups groups, LateSources sources) {
    return groups.ofDuty(due.duty());
  }

  @Override
  public Optional<Wording> wording(AnsweringGroups groups, LateSources sources) {
    return Optional.of(
        new Wording(
            Quote.fixed(due.duty().taskName()),
            Quote.fixed(""),
            Sentence.capitalise(due.duty().owner().name()),
            status(),
            Quote.NO_REASON,
            "",
            "duties/" + id()));
  }
}
