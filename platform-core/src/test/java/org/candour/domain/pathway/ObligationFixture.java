package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Step.Obligation;
import org.candour.domain.rule.Rule;

/** Creates {@link Obligation} values for tests, with defaults for the other components. */
public final class ObligationFixture {
  private ObligationFixture() {}

  /** Creates a duty that the referral does not complete and that involves no further agencies. */
  public static Obligation of(
      String id,
      String name,
      Rule rule,
      StepGuard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<PathwayQuestion> questions,
      List<Option> answers,
      List<Owner> tells) {
    return new Obligation(
        id,
        name,
        rule,
        guard,
        limits,
        owner,
        questions,
        new Obligation.Responses(answers, Set.of(), false),
        tells,
        new Obligation.Completion(
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        StepLabels.NONE);
  }
}
