package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;

/**
 * What makes a review type a matter: work that is about no person, such as a risk or an audit.
 *
 * @param prefix the start of each reference, such as "RISK"
 * @param register the name of the list of these matters
 * @param columns the questions whose latest answers the register shows
 * @param score the questions with a list of answers whose positions multiply to the score; empty if
 *     the matter is not scored
 * @param nextAgenda the decisions that go on their body's next agenda as soon as they are open
 * @param holdsMeetingActions whether one is opened for each body and year, to hold the actions from
 *     its meetings
 * @param periodReport the report on a year or quarter that it produces
 * @param audit present if it is an audit
 */
public record MatterType(
    String prefix,
    String register,
    List<String> columns,
    List<String> score,
    List<String> nextAgenda,
    boolean holdsMeetingActions,
    Optional<PeriodReportTemplate> periodReport,
    ScrutinyRules scrutiny,
    Optional<AuditRules> audit) {
  /** The id of the question that every matter is opened with. */
  public static final String TITLE = "title";

  /** The id of the question that names the body whose meeting actions a matter holds. */
  public static final String GROUP = "meeting-group";

  /** The id of the question that gives the year of those meetings. */
  public static final String YEAR = "meeting-year";

  public MatterType {
    columns = List.copyOf(columns);
    score = List.copyOf(score);
    nextAgenda = List.copyOf(nextAgenda);
  }
}
