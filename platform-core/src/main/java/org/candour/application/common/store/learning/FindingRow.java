package org.candour.application.common.store.learning;

import java.time.LocalDate;
import java.util.List;

/**
 * A finding or recommendation in the projection. It holds no text.
 *
 * @param id its id within the case
 * @param themes the ids of the themes that a person confirmed
 * @param shared whether the whole partnership may read it
 */
public record FindingRow(
    String caseId,
    String id,
    String review,
    boolean recommendation,
    LocalDate foundOn,
    List<String> themes,
    boolean goodPractice,
    boolean repeated,
    boolean shared) {
  public FindingRow {
    themes = List.copyOf(themes);
  }
}
