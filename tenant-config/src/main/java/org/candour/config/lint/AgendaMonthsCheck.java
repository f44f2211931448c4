package org.candour.config.lint;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.frequency.InMonths;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;

/** Reports an agenda item scheduled only for months in which the body does not meet. */
final class AgendaMonthsCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return framework.bodies().values().stream().flatMap(AgendaMonthsCheck::of);
  }

  private static Stream<Violation> of(Constitution constitution) {
    Set<Month> meets =
        constitution.meetings().stream()
            .map(programme -> programme.frequency())
            .filter(InMonths.class::isInstance)
            .flatMap(frequency -> ((InMonths) frequency).months().stream())
            .collect(Collectors.toSet());
    return constitution.agenda().items().stream()
        .filter(item -> !meets.isEmpty() && !item.months().isEmpty())
        .filter(item -> item.months().stream().noneMatch(meets::contains))
        .map(item -> found(constitution, item));
  }

  private static Violation found(Constitution constitution, AgendaItem item) {
    String months =
        new TreeSet<>(item.months())
            .stream()
                .map(month -> month.getDisplayName(TextStyle.FULL, Locale.UK))
                .collect(Collectors.joining(", "));
    return Violation.at(
        "bodies." + constitution.body().id() + ".agenda." + item.id() + ".in",
        Kind.NEVER_TABLED,
        item.name(),
        months,
        constitution.body().name());
  }
}
