package org.candour.domain.body;

import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** Creates {@link ChairRotates} values for tests, with defaults for the other components. */
public final class ChairRotatesFixture {
private ChairRotatesFixture() {}

/** Creates a rotation among agencies in which each turn has a hard end. */
public static ChairRotates of(List<String> agencies, Period period, LocalDate since) { return new ChairRotates(
        agencies.stream().map(ChairTurn::ofAgency).toList(),
        period,
        since,
        ChairTerm.Ends.HARD,
        false); }
}
