package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;

/**
 * A section under the heading that the paper gives it. One with nothing to print is left out and
 * has no number, so that the reader finds no gap.
 */
public record PrintedSection(ReportSection section, String heading) {

  public static List<PrintedSection> of(List<ReportSection> sections) {
    List<PrintedSection> printed = new ArrayList<>();
    int number = 0;
    for (ReportSection section : sections) {
      String name = section.template().name();
      printed.add(
          new PrintedSection(
              section, section.passages().isEmpty() ? name : ++number + ". " + name));
    }
    return printed;
  }

  public boolean isLeftOut() {
    return section.passages().isEmpty();
  }
}
