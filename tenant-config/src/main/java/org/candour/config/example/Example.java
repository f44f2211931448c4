package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.SourceLocation;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Value;

/**
 * A given-when-then example that tests the framework rules it names.
 *
 * @param from the example whose final state this one starts from
 * @param people appointments in addition to the default ones
 * @param absent posts left vacant
 * @param review the review type under test
 * @param facts the facts known at referral
 */
public record Example(
    String id,
    String name,
    SourceLocation location,
    Set<String> rules,
    Optional<String> from,
    List<Appointment> people,
    Set<String> absent,
    Optional<String> review,
    Map<String, Value> facts,
    List<ExampleAction> given,
    ExampleAction when,
    ExampleExpectations then) {

  String requiredReview() {
    return review.orElseThrow(() -> new InvalidExampleException("The example names no review."));
  }
}
