package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Rule;
import org.candour.domain.pathway.Step.Obligation;
import org.candour.domain.pathway.Step.Decision;
import org.candour.domain.pathway.Step.Endorsement;

/** Creates {@link Endorsement} values for tests, with defaults for the other components. */
public final class EndorsementFixture {
private EndorsementFixture() {}

/** Creates an endorsement that may return the decision any number of times. */
public static Endorsement of(
        String id,
        String name,
        Rule rule,
        StepGuard guard,
        List<TimeLimit> limits,
        Owner owner,
        List<PathwayQuestion> asks,
        String of,
        List<EndorsementOutcome> outcomes,
        NoResponseRule silence) { return new Endorsement(
          id,
          name,
          rule,
          guard,
          limits,
          owner,
          asks,
          of,
          outcomes,
          silence,
          Optional.empty(),
          StepLabels.NONE); }
}
