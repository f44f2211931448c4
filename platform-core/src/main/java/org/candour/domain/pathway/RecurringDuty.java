package org.candour.domain.pathway;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.frequency.Frequency;
import org.candour.domain.rule.Rule;

/**
 * A recurring duty outside any one review.
 *
 * @param body the body it belongs to, if any
 * @param since the day it is counted from; if empty, the framework's effective date
 * @param tells who receives the result, as text
 * @param opens the type of matter in which the work is done; finishing one meets the duty
 */
public record RecurringDuty(
    String id,
    String name,
    Rule rule,
    Owner owner,
    List<String> tells,
    List<Frequency> frequencies,
    Optional<LocalDate> since,
    Optional<String> body,
    Optional<String> opens) {
  public RecurringDuty {
    tells = List.copyOf(tells);
    frequencies = List.copyOf(frequencies);
  }

  /** Returns the name for task lists. */
  public String taskName() {
    return TaskNames.of(name);
  }

  public String frequencyText() {
    return String.join("; ", frequencies.stream().map(Frequency::displayText).toList());
  }
}
