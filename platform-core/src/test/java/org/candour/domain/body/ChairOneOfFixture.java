package org.candour.domain.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** Creates {@link ChairOneOf} values for tests, with defaults for the other components. */
public final class ChairOneOfFixture {
private ChairOneOfFixture() {}

/** Creates the rule without a term. */
public static ChairOneOf of(List<String> posts) { return new ChairOneOf(posts, Optional.empty()); }
}
