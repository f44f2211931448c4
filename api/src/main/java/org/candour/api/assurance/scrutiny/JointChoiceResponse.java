package org.candour.api.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.domain.pathway.ReviewType;

/** Where the caller could audit the cases of a figure. */
public record JointChoiceResponse(
    String joint,
    JointAuditResponse.Figure figure,
    boolean canBeBlind,
    List<Candidate> partnerships)
    implements JsonResponse {

  static JointChoiceResponse of(JointAuditChoice choice) {
    return new JointChoiceResponse(
        choice.id(),
        JointAuditResponse.Figure.of(choice.figure()),
        choice.canBeBlind(),
        choice.partnerships().stream().map(Candidate::of).toList());
  }

  /** One partnership's share of the figure. Its numbers are absent during a blind audit. */
  public record Candidate(
      String partnership,
      String name,
      Optional<Integer> count,
      Optional<Integer> outOf,
      Optional<Integer> eligible,
      String eligibility,
      boolean canChoose,
      List<String> auditTypes,
      List<String> unavailableTypes) {

    static Candidate of(JointAuditChoice.Candidate candidate) {
      Optional<JointAuditChoice.Candidate> shown =
          Optional.of(candidate).filter(each -> !each.hidden());
      return new Candidate(
          candidate.partnership(),
          candidate.name(),
          shown.map(JointAuditChoice.Candidate::count),
          shown.map(JointAuditChoice.Candidate::outOf),
          shown.map(JointAuditChoice.Candidate::eligible),
          candidate.eligibility(),
          candidate.canChoose(),
          candidate.types().stream().map(ReviewType::id).toList(),
          candidate.unavailable());
    }
  }
}
