package org.candour.domain.framework;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Post;
import org.candour.domain.form.Field;
import org.candour.domain.learning.LearningRules;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.CountingConvention;

/** Creates {@link Framework} values for tests, with defaults for the other components. */
public final class FrameworkFixture {
  private FrameworkFixture() {}

  /** Creates a framework with no appointment questions and no duties outside reviews. */
  public static Framework of(
      PartnershipId partnership,
      String name,
      int version,
      LocalDate inForceFrom,
      String changes,
      CountingConvention counting,
      Optional<String> assumedCounting,
      String bankHolidays,
      Map<String, String> words,
      Map<String, Agency> agencies,
      Map<String, Post> posts,
      Map<String, Constitution> bodies,
      Map<String, Field> facts,
      Map<String, ReviewType> reviews,
      Map<String, EscalationPath> ladders,
      Map<String, Rule> rules) {
    return new Framework(
        new Framework.Edition(
            partnership, name, version, inForceFrom, changes, OldestReader.RELEASE_1_0),
        new Framework.DayCounting(counting, assumedCounting, bankHolidays),
        new Framework.Glossary(words, Map.of()),
        new Framework.Structure(agencies, posts, bodies, Map.of()),
        new Framework.Procedures(facts, reviews, Optional.empty(), ladders, Map.of()),
        new Framework.Rulebook(rules, List.of(), Map.of(), Map.of()),
        new Framework.Administration(
            CaseAccessRules.notSet(),
            Set.of(),
            ReminderSchedule.defaults(),
            RetentionRules.notSet(),
            LearningRules.DEFAULT));
  }
}
