package org.candour.domain.body;

import java.util.List;

/**
 * The conditions for an appointment to a post, a seat or any seat of a body.
 *
 * @param questions the ids of the facts that must be declared about the appointee
 * @param by the posts whose holders make the appointment; if empty, the framework does not specify
 *     and the business unit appoints
 */
public record Eligibility(List<Exclusion> notIf, List<String> questions, List<String> by) {
  public Eligibility {
    notIf = List.copyOf(notIf);
    questions = List.copyOf(questions);
    by = List.copyOf(by);
  }

  /** Returns an eligibility with no conditions. */
  public static Eligibility unrestricted() {
    return new Eligibility(List.of(), List.of(), List.of());
  }
}
