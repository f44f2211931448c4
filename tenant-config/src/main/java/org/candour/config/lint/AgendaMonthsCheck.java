package org.candour.config.lint;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Body;
import org.candour.domain.body.frequency.InMonths;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;

/** Reports an agenda item scheduled only for months in which the body does not meet. */
final class AgendaMonthsCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Constitution constitution : framework.bodies().values()) {
      Body body = constitution.body();
      Set<Month> meets =
          constitution.meetings().stream()
              .map(programme -> programme.frequency())
              .filter(InMonths.class::isInstance)
              .flatMap(frequency -> ((InMonths) frequency).months().stream())
              .collect(Collectors.toSet());
      for (AgendaItem item : constitution.agenda().items()) {
        if (!meets.isEmpty()
            && !item.months().isEmpty()
            && Collections.disjoint(item.months(), meets)) {
          String path = "bodies." + body.id() + ".agenda." + item.id() + ".in";
          found.in(path).add(Kind.NEVER_TABLED, item.name(), months(item), body.name());
        }
      }
    }
  }

  private static String months(AgendaItem item) {
    return item.months().stream()
        .sorted()
        .distinct()
        .map(month -> month.getDisplayName(TextStyle.FULL, Locale.UK))
        .collect(Collectors.joining(", "));
  }
}
