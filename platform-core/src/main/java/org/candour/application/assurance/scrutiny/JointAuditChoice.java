package org.candour.application.assurance.scrutiny;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.FigureWords;
import org.candour.domain.journal.AuditFigure;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * Where a scrutineer could audit the cases of a figure.
 *
 * @param id a new id for the audit. Sending it with the choice makes that safe to repeat
 */
public record JointAuditChoice(String id, AuditFigure figure, List<Candidate> partnerships) {
  private static final int USUAL_SIZE = 5;

  /** Why a counted review cannot be sampled. */
  public enum Unauditable {
    IMPORTED("was imported", "were imported"),
    UNDECIDED("awaits a final decision", "await a final decision"),
    UNREADABLE("is closed to you or was erased", "are closed to you or were erased"),
    SAME_CASE("is in the same case as another", "are in the same case as another");

    private final String singular;
    private final String plural;

    Unauditable(String singular, String plural) {
      this.singular = singular;
      this.plural = plural;
    }

    String phrase(int count) {
      return Plural.count(count, singular, plural);
    }
  }

  /**
   * One partnership's share of the figure.
   *
   * @param hidden whether the numbers are withheld, and so 0, because of a blind audit
   * @param outOf the number of decisions, or of referrals that met or missed their limit
   * @param eligible the number of cases that the scrutineer can audit
   * @param types the types of audit that they can begin
   * @param unavailable for each of their other types, why they cannot
   * @param obstacle why they cannot begin one, whatever the cases
   * @param toSubmit the references of their audits that must be submitted before another of the
   *     same type
   */
  public record Candidate(
      Caller caller,
      boolean hidden,
      int count,
      int outOf,
      int eligible,
      Map<Unauditable, Integer> others,
      List<ReviewType> types,
      List<String> unavailable,
      Optional<String> obstacle,
      List<String> toSubmit) {

    /** Whether the scrutineer must say which type they want, even if only one is free. */
    public boolean needsType() {
      return types.size() + unavailable.size() > 1;
    }

    public String partnership() {
      return caller.user().partnership().value();
    }

    public String name() {
      return caller.framework().name();
    }

    public boolean canChoose() {
      return eligible > 0 && obstacle.isEmpty();
    }

    /**
     * Says how many cases can be audited and why no more, as in "4 cases. The other 2 were
     * imported".
     */
    public String eligibility() {
      if (obstacle.isPresent()) {
        return obstacle.get();
      }
      String number = eligible == 0 ? "None" : Plural.count(eligible, "case");
      if (others.isEmpty()) {
        return number;
      }
      List<String> reasons =
          others.entrySet().stream().map(each -> each.getKey().phrase(each.getValue())).toList();
      if (reasons.size() > 1) {
        return number
            + (eligible == 0 ? ". Of these, " : ". Of the others, ")
            + Sentence.and(reasons);
      }
      String all = count == 1 ? ". The only " : ". All ";
      return number + (eligible == 0 ? all : ". The other ") + reasons.get(0);
    }
  }

  /** Returns the usual size of a sample, or fewer if no partnership has that many cases. */
  public int suggestedSize() {
    int most =
        partnerships.stream()
            .filter(Candidate::canChoose)
            .mapToInt(Candidate::eligible)
            .max()
            .orElse(USUAL_SIZE);
    return Math.min(most, USUAL_SIZE);
  }

  public FigureWords words() {
    return new FigureWords(figure);
  }

  /** An audit cannot be blind if the figure gives away the outcome. */
  public boolean canBeBlind() {
    return !FigurePopulation.revealsOutcome(figure);
  }
}
