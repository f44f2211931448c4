package org.candour.domain.framework;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Post;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.EscalationPath;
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
        partnership,
        name,
        version,
        inForceFrom,
        changes,
        counting,
        assumedCounting,
        bankHolidays,
        words,
        agencies,
        posts,
        bodies,
        facts,
        reviews,
        ladders,
        rules,
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        List.of(),
        Optional.empty(),
        CaseAccessRules.notSet());
  }
}
