package org.candour.application.reporting.late;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;

/** A policy does not say which body is its board, but the board approves the annual report. */
public final class Boards {
  private Boards() {}

  /** Returns the ids of the bodies that act as the board. */
  public static Set<String> of(Framework framework) {
    return approvers(framework).flatMap(AnsweringGroups::bodyOf).collect(Collectors.toSet());
  }

  /** Returns the codes of the owners that act as the board. */
  public static Set<String> ownerCodes(Framework framework) {
    return approvers(framework).map(Owner::code).collect(Collectors.toSet());
  }

  public static Stream<Owner> approvers(Framework framework) {
    return framework.matterTypes().stream()
        .filter(
            type -> type.steps().stream().anyMatch(step -> PublicationRules.of(step).isPresent()))
        .flatMap(
            type ->
                PeriodReportTemplate.of(type)
                    .flatMap(report -> ReviewDocument.find(type, report.document()))
                    .stream())
        .flatMap(document -> document.signOffs().stream())
        .map(Step::owner);
  }
}
