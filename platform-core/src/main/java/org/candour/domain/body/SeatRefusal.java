package org.candour.domain.body;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.rule.Sentence;

/** Explains why a person may not take a seat for which they nearly qualify in a case. */
record SeatRefusal(Seat seat, Register register) {

  /**
   * Returns the reason for a seat that the person has a claim on or that belongs to their agency.
   * Empty for other seats.
   */
  Optional<String> reason(Facts facts, List<SeatClaim> claims, Set<String> agencies) {
    boolean own = seat.agency().map(agencies::contains).orElse(false);
    if (claims.isEmpty() && !own) {
      return Optional.empty();
    }
    return switch (seat.exists(facts)) {
      case NOT_KNOWN ->
          Optional.of(
              name()
                  + " depends on information that has not been recorded: "
                  + subConditions(facts, Answer.NOT_KNOWN));
      case NO -> claims.isEmpty() ? Optional.empty() : Optional.of(notInThisCase(facts));
      case YES ->
          Optional.of(
              refused(claims)
                  .orElseGet(() -> name() + " is" + holderClause() + sinceClause(facts)));
    };
  }

  /** Names the seat by its agency, falling back to the seat's own name. */
  String name() {
    return seat.agency()
        .map(agency -> "the " + register.agencyName(agency).replaceFirst("^[Tt]he ", "") + " place")
        .orElse("the place for " + seat.name());
  }

  private Optional<String> refused(List<SeatClaim> claims) {
    return claims.stream().flatMap(claim -> claim.refusal(name()).stream()).findFirst();
  }

  private String notInThisCase(Facts facts) {
    return name()
        + holderClause()
        + " does not apply to this case, because this condition is not met: "
        + subConditions(facts, Answer.NO);
  }

  private String holderClause() {
    List<String> posts = seat.posts().stream().map(register::postName).toList();
    return posts.isEmpty() ? " for its named member" : " for the " + Sentence.or(posts);
  }

  private String sinceClause(Facts facts) {
    String metConditions = subConditions(facts, Answer.YES);
    return metConditions.isEmpty() ? "" : ", because " + metConditions;
  }

  private String subConditions(Facts facts, Answer answer) {
    return seat.condition(facts).map(f -> Sentence.and(f.because(answer))).orElse("");
  }
}
