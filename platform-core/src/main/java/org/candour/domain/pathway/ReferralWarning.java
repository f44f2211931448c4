package org.candour.domain.pathway;

import java.util.Optional;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.rule.Rule;

/**
 * Advice about a referral, such as that another area normally leads. It never refuses one.
 *
 * @param onlyWhen the cases it applies to; empty means all
 */
public record ReferralWarning(Rule rule, String advice, Optional<Criterion> onlyWhen) {
  boolean appliesTo(Facts facts) {
    return onlyWhen.map(condition -> condition.evaluate(facts).answer() == Answer.YES).orElse(true);
  }
}
