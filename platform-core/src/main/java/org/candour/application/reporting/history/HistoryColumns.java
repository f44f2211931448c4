package org.candour.application.reporting.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.learning.Themes;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.summary.ActionSummary;

/**
 * The columns into which history is imported, with the headings that partnerships use for them.
 *
 * @param reviews the past reviews and other holders to which a finding, recommendation or action
 *     can belong
 */
record HistoryColumns(Framework framework, Themes allThemes, List<PastReview> reviews) {
  static final String REFERENCE = "reference";
  static final String TITLE = "title";
  static final String TYPE = "type";
  static final String RECEIVED = "received";
  static final String OUTCOME = "outcome";
  static final String DECIDED = "decided";
  static final String REPORTED = "reported";
  static final String SIGNED_OFF = "signed-off";
  static final String PUBLISHED = "published";
  static final String ENDED = "ended";
  static final String THEMES = "themes";
  static final String NOTES = "notes";
  static final String REVIEW = "review";
  static final String FINDING = "finding";
  static final String FINDING_NUMBER = "finding-number";
  static final String GOOD_PRACTICE = "good-practice";
  static final String RECOMMENDATION = "recommendation";
  static final String RECOMMENDATION_NUMBER = "recommendation-number";
  static final String ACTION = "action";
  static final String ACTION_NUMBER = "action-number";
  static final String AGENCY = "agency";
  static final String DUE = "due";
  static final String STATUS = "status";
  static final String DONE = "done";
  static final String PERSON = "named-person";
  static final String EFFECT = "effect";
  static final String CHECKED = "checked";

  /** The label of {@link #AGENCY}, under which an owner's own words are kept in the notes. */
  static final String AGENCY_LABEL = PastItem.OWNER_LABEL;

  /** The label of {@link #PERSON}, under which the name is kept in the notes. */
  static final String PERSON_LABEL = "Named person";

  /** The label of {@link #DONE}. Under any other heading, its dates may be targets. */
  static final String DONE_LABEL = "Date completed";

  /** Returns an enum constant's id as a value. */
  static String code(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  List<ImportColumn> of(HistoryContents contents) {
    return switch (contents) {
      case REVIEWS -> ofReviews();
      case FINDINGS ->
          List.of(
              review(),
              column(FINDING_NUMBER, "Finding number", "finding no, finding ref"),
              required(
                  column(
                      FINDING,
                      "Finding",
                      "findings, key finding, key findings, learning, learning point, learning points, key learning, lesson, lessons learned")),
              choice(
                  GOOD_PRACTICE,
                  "Good practice",
                  "type of finding",
                  List.of(
                      new ImportOption("yes", "Good practice"),
                      new ImportOption("no", "Something to improve"))),
              themes(),
              notes());
      case RECOMMENDATIONS ->
          List.of(review(), recommendationNumber(), required(recommendation()), themes(), notes());
      case ACTIONS -> ofActions();
    };
  }

  private List<ImportColumn> ofReviews() {
    return List.of(
        required(
            column(
                REFERENCE,
                "Reference",
                "ref, case reference, case ref, review reference, review ref, case number, case no, reference number, ref no, case id, id, *ref")),
        column(
            TITLE,
            "Title or pseudonym",
            "pseudonym, review name, review title, case name, known as"),
        choice(
            TYPE,
            "Type of review",
            "review type, kind, kind of review, case type",
            types().stream().map(type -> new ImportOption(type.id(), type.name())).toList()),
        required(
            column(
                RECEIVED,
                "Date referred",
                "referred, date received, referral date, date of referral, referral received, date notified, date of notification, notified, start date")),
        choice(
            OUTCOME,
            "Outcome",
            "decision, review decision, panel decision",
            withNone(
                "Not recorded",
                outcomes().stream().map(option -> new ImportOption(option.id(), option.label())))),
        column(
            DECIDED,
            "Date decided",
            "decision date, date of decision, decision made, panel date, date of panel"),
        column(
            REPORTED,
            "Date outcome sent",
            "outcome sent, date submitted, submitted, sent to *, date sent to *, submitted to *"),
        column(
            SIGNED_OFF,
            "Date signed off",
            "sign off, sign off date, report signed off, date approved"),
        column(PUBLISHED, "Date published", "publication date, date of publication, publication"),
        column(ENDED, "Date closed", "closed, end date, date ended, date completed, completed"),
        choice(
            STATUS,
            "Status",
            "state, stage, current stage, open closed, *status",
            withNone(
                "Go by the dates",
                Stream.of(
                    new ImportOption(code(PastReview.State.UNFINISHED), "Under way"),
                    new ImportOption(code(PastReview.State.FINISHED), "Finished")))),
        themes(),
        notes());
  }

  private List<ImportColumn> ofActions() {
    return List.of(
        review(),
        recommendationNumber(),
        recommendation(),
        column(ACTION_NUMBER, "Action number", "action no, action ref, action"),
        // Beside a column with this label, "Action" heads the number.
        required(
            column(
                ACTION,
                "Action to be taken",
                "actions, action to take, action required, actions required, agreed action, agreed actions, key actions, task, what we will do")),
        choice(
            AGENCY,
            AGENCY_LABEL,
            "lead agency, agencies, agencies concerned, responsible agency, owner, action owner, lead, responsible, who, by whom",
            withNone(
                "Several agencies, or another",
                framework.agencies().values().stream()
                    .map(agency -> new ImportOption(agency.id(), agency.name())))),
        // Shared headings rank no higher here than above, so a lone "Owner" is the agency.
        column(
            PERSON,
            PERSON_LABEL,
            "named owner, lead officer, responsible person, responsible officer, owner, action owner, lead, responsible, who, by whom"),
        column(
            DUE,
            "Due date",
            "target date, deadline, timescale, timescales, by when, when, expected completion*, target*"),
        choice(
            STATUS,
            "Status",
            "rag, rag status, rag rating, brag, brag status, brag rating, *status",
            Arrays.stream(ActionSummary.Status.values())
                .filter(
                    status -> status != ActionSummary.Status.COMPLETED && !status.awaitsSignOff())
                .map(status -> new ImportOption(code(status), status.label()))
                .toList()),
        column(
            DONE,
            DONE_LABEL,
            "completed on, completed, actual completion*, date of completion*, completion date*"),
        choice(
            EFFECT,
            "Effect",
            "impact, result, did it work",
            withNone(
                "Not checked",
                Arrays.stream(ActionPlanEvent.ImpactChecked.Result.values())
                    .map(result -> new ImportOption(code(result), result.label())))),
        column(CHECKED, "Date effect checked", "date checked, impact checked, date audited"),
        themes(),
        notes());
  }

  /** Returns the types of review, without matters. */
  List<ReviewType> types() {
    return framework.reviews().values().stream().filter(type -> !type.isMatter()).toList();
  }

  /** Returns the outcomes of all types, with the first of each id. */
  List<DecisionOption> outcomes() {
    Map<String, DecisionOption> byId = new LinkedHashMap<>();
    types().stream()
        .flatMap(type -> PastReviewSummariser.outcomes(type).stream())
        .forEach(option -> byId.putIfAbsent(option.id(), option));
    return List.copyOf(byId.values());
  }

  private ImportColumn review() {
    return choice(
        REVIEW,
        "Review",
        "reference, review reference, review ref, case reference, case ref, case, review name, pseudonym, source",
        reviews.stream()
            .map(
                review ->
                    new ImportOption(
                        review.id(),
                        review.reference()
                            + review.continuedIn().map(live -> " (case)").orElse("")
                            + (review.title().isEmpty()
                                ? ""
                                : ": " + ImportRow.excerpt(review.title()))))
            .toList());
  }

  private static ImportColumn recommendation() {
    return column(
        RECOMMENDATION,
        "Recommendation",
        "recommendations, review recommendation, report recommendation");
  }

  private static ImportColumn recommendationNumber() {
    return column(
        RECOMMENDATION_NUMBER,
        "Recommendation number",
        "recommendation no, rec no, rec number, rec ref");
  }

  private ImportColumn themes() {
    List<ImportOption> values =
        withNone(
            "No theme",
            allThemes.all().stream().map(theme -> new ImportOption(theme.id(), theme.name())));
    return new ImportColumn(
        THEMES,
        "Themes",
        false,
        aliases("theme, key themes, key theme, learning theme, learning themes, category"),
        true,
        values);
  }

  private static ImportColumn notes() {
    return new ImportColumn(
        NOTES,
        "Notes",
        false,
        aliases(
            "progress, update, updates, progress*, evidence*, comments, comment, running notes"),
        true,
        List.of());
  }

  /** Adds a last value that means none of them. No id in a policy can have a colon. */
  private static List<ImportOption> withNone(String label, Stream<ImportOption> values) {
    List<ImportOption> all = new ArrayList<>(values.toList());
    boolean taken = all.stream().anyMatch(value -> value.id().equals("none"));
    all.add(new ImportOption(taken ? "not:given" : "none", label));
    return all;
  }

  private static ImportColumn column(String id, String label, String aliases) {
    return choice(id, label, aliases, List.of());
  }

  private static ImportColumn choice(
      String id, String label, String aliases, List<ImportOption> values) {
    return new ImportColumn(id, label, false, aliases(aliases), false, values);
  }

  private static ImportColumn required(ImportColumn column) {
    return new ImportColumn(
        column.id(), column.label(), true, column.aliases(), false, column.values());
  }

  private static List<String> aliases(String list) {
    return List.of(list.split(", ", -1));
  }
}
