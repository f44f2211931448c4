package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Rule;
import org.candour.domain.pathway.Paper.Merge;
import org.candour.domain.pathway.Paper.Access;

/** Creates {@link Paper} values for tests, with defaults for the other components. */
public final class PaperFixture {
private PaperFixture() {}

/** Creates a paper that is never marked as a draft. */
public static Paper of(
      String id,
      String name,
      Rule rule,
      String review,
      List<String> drawnFrom,
      List<Access> seenBy) { return new Paper(id, name, rule, review, drawnFrom, seenBy, Optional.empty(), Optional.empty()); }
}
