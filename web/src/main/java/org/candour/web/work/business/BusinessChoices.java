package org.candour.web.work.business;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.work.business.OpenBusinessService.Startable;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;

/**
 * View model of the question of what business to add.
 *
 * @param meetings the URL of the meetings, where a general paper is added to an agenda
 * @param leading the everyday types, or every type if none is of an everyday kind
 * @param others the remaining types by group, which are folded away
 */
public record BusinessChoices(
    String action, String meetings, List<Choice> leading, List<Startable> others) {
  private static final String ANNUAL_REPORT = "annual report";
  private static final int MONTHS_IN_YEAR = 12;

  /** The everyday kinds, in the order shown, as a policy declares them under "concept". */
  private static final List<String> EVERYDAY = List.of("risk", "audit", ANNUAL_REPORT, "bulletin");

  /** A type of business, with the name of the group that has it. */
  public record Choice(ReviewType type, String group) {}

  static BusinessChoices of(String base, List<Startable> groups) {
    List<Choice> all =
        groups.stream()
            .flatMap(
                group -> group.types().stream().map(type -> new Choice(type, group.group().name())))
            .toList();
    List<Choice> everyday =
        all.stream()
            .filter(choice -> rank(choice.type()).isPresent())
            .sorted(Comparator.comparing(choice -> rank(choice.type()).orElseThrow()))
            .toList();
    List<Startable> others =
        groups.stream()
            .map(
                group ->
                    new Startable(
                        group.group(),
                        group.types().stream().filter(type -> rank(type).isEmpty()).toList()))
            .filter(group -> !everyday.isEmpty() && !group.types().isEmpty())
            .toList();
    return new BusinessChoices(
        base + "/add-business", base + "/meetings", everyday.isEmpty() ? all : everyday, others);
  }

  /** A report that is drafted for each year is an annual report, whatever its concept. */
  private static Optional<Integer> rank(ReviewType type) {
    boolean yearly =
        PeriodReportTemplate.of(type)
            .filter(report -> report.months() == MONTHS_IN_YEAR)
            .isPresent();
    return Optional.of(EVERYDAY.indexOf(yearly ? ANNUAL_REPORT : type.concept()))
        .filter(place -> place >= 0);
  }
}
