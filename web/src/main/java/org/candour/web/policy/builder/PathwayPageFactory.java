package org.candour.web.policy.builder;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.config.builder.StepPlace;
import org.candour.config.form.EditTarget;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.ParsedDraft;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.pathway.IdleSettings;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.SampleDates;
import org.candour.config.pathway.StepSummary;
import org.candour.config.review.Departure;
import org.candour.config.review.DraftComparison;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.WorkingCalendar;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.policy.diagram.Diagram;
import org.candour.web.policy.diagram.DiagramFactory;
import org.candour.web.policy.parts.OpenDraft;

/** Builds the pathway editor for one review type of a draft. */
record PathwayPageFactory(OpenDraft draft, Framework framework, ReviewType review) {
  private static final int SHOWN_CHANGES = 3;
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEE d MMM", Locale.ENGLISH);
  private static final DateTimeFormatter DAY_AND_YEAR =
      DateTimeFormatter.ofPattern("EEE d MMM yyyy", Locale.ENGLISH);

  /**
   * Builds the page.
   *
   * @param changesIn describes the changes that a revision made
   */
  PathwayPage page(
      String saved,
      LocalDate today,
      WorkingCalendar calendar,
      IntFunction<List<String>> changesIn) {
    String url = draft.pathwayUrl(path());
    Framework base = draft.base().lenientFramework().orElse(framework);
    List<RevisionRow> changes = new ArrayList<>(EditorHeader.changes(draft).toList());
    Collections.reverse(changes);
    Optional<DraftComparison> comparison = DraftComparison.of(draft.base(), draft.read());
    List<PathwayPage.Point> points = new ArrayList<>(points(url));
    comparison.stream()
        .flatMap(found -> found.mismatches().stream())
        .forEach(
            mismatch ->
                points.add(
                    new PathwayPage.Point(mismatch.message(), draft.url() + "/checks", false)));
    List<String> passed = passed();
    comparison
        .map(DraftComparison::departures)
        .ifPresent(
            departures -> {
              if (departures.stream().allMatch(Departure::ownerOnly)) {
                passed.add("No national rule is weakened");
              }
              departures.stream()
                  .sorted(Comparator.comparing(Departure::ownerOnly))
                  .limit(SHOWN_CHANGES)
                  .map(this::point)
                  .forEach(points::add);
            });
    return new PathwayPage(
        EditorHeader.of(
            draft,
            review.name(),
            EditorHeader.tabs(draft, Optional.of(review)),
            url,
            saved,
            changesIn),
        diagrams().diagram(),
        changes.stream()
            .limit(SHOWN_CHANGES)
            .map(row -> EditorHeader.Revision.of(draft, row, changesIn.apply(row.revision()), url))
            .toList(),
        changes.size(),
        points,
        passed,
        dates(base, today, calendar),
        assumption(),
        links(url),
        draft.url(),
        Urls.inPartnership(draft.caller(), "sandbox"));
  }

  DiagramFactory diagrams() {
    Framework base = draft.base().lenientFramework().orElse(framework);
    return new DiagramFactory(
        framework, review, base, this::changed, this::pageOf, this::insertUrl);
  }

  private PathwayPage.Point point(Departure departure) {
    String kind =
        departure.ownerOnly()
            ? "This draft changes who carries out a national rule. "
            : "This draft weakens or removes a national rule. ";
    return new PathwayPage.Point(
        kind + Sentence.withFullStop(departure.changes().get(0)), draft.url() + "/checks", false);
  }

  private String path() {
    return PathwayGraph.path(review);
  }

  private boolean changed(String at) {
    Function<ParsedDraft, Optional<String>> value =
        parsed -> parsed.text().flatMap(text -> text.layout().value(at)).map(Object::toString);
    return draft.base().text().isPresent()
        && !value.apply(draft.read()).equals(value.apply(draft.base()));
  }

  private String pageOf(String at) {
    return draft.builderUrl(at.equals(path() + ".referral") ? at + ".asks" : at);
  }

  private String insertUrl(PathwayLayout.Position position) {
    if (!position.after().stream()
        .filter(link -> !link.outcomes().isEmpty())
        .flatMap(link -> review.step(link.step()).stream())
        .allMatch(IdleSettings::canBranch)) {
      return "";
    }
    String query =
        Stream.concat(
                PathwayGraph.linkCodes(position.after()).stream()
                    .map(link -> StepPlace.FOLLOWS + "=" + Urls.encode(link)),
                position.before().stream()
                    .map(step -> StepPlace.PRECEDES + "=" + Urls.encode(step)))
            .collect(Collectors.joining("&"));
    return draft.builderUrl(PathwayGraph.stepsPath(review)) + (query.isEmpty() ? "" : "?" + query);
  }

  /**
   * Lists every error, because any of them stops the draft being sent, and this type's warnings.
   */
  private List<PathwayPage.Point> points(String url) {
    FormErrorFormatter formatter = draft.plainChecks();
    return Stream.concat(
            draft.read().draftErrors().stream(),
            draft.read().draftWarnings().stream()
                .filter(warning -> (warning.location().path() + ".").startsWith(path() + ".")))
        .map(
            problem ->
                new PathwayPage.Point(
                    formatter.message(problem),
                    !problem.stopsSending()
                        ? draft.url() + "/checks"
                        : draft.returningTo(
                            url, draft.sectionUrl(EditTarget.pathToFix(problem), "")),
                    problem.stopsSending()))
        .distinct()
        .toList();
  }

  private List<String> passed() {
    List<String> passed = new ArrayList<>();
    if (UnreachableSteps.in(review).isEmpty()) {
      passed.add("Every step can be reached");
    }
    if (draft.read().draftErrors().isEmpty()) {
      passed.add("The policy has no errors");
    }
    return passed;
  }

  private List<PathwayPage.DueDate> dates(
      Framework base, LocalDate today, WorkingCalendar calendar) {
    SampleDates now = new SampleDates(review, today, calendar);
    Optional<ReviewType> oldReview = base.pathway(review.id());
    Optional<SampleDates> before = oldReview.map(type -> new SampleDates(type, today, calendar));
    Function<LocalDate, String> format =
        day -> (day.isBefore(today.plusMonths(9)) ? DAY : DAY_AND_YEAR).format(day);
    return PathwayLayout.of(review).steps().stream()
        .filter(step -> now.due(step).isPresent())
        .sorted(Comparator.comparing(step -> now.due(step).orElseThrow()))
        .map(
            step ->
                new PathwayPage.DueDate(
                    new StepSummary(framework, review, step).name(),
                    now.due(step).map(format).orElseThrow(),
                    oldReview
                        .flatMap(type -> type.step(step.id()))
                        .flatMap(old -> before.orElseThrow().due(old))
                        .filter(day -> !now.due(step).equals(Optional.of(day)))
                        .map(format)
                        .orElse("")))
        .toList();
  }

  private String assumption() {
    boolean meets =
        review.steps().stream()
            .flatMap(step -> step.limits().stream())
            .flatMap(limit -> limit.shape().anchors().stream())
            .flatMap(DeadlineAnchor::parts)
            .anyMatch(DeadlineAnchor.NextMeeting.class::isInstance);
    return "These dates assume that each step is completed on the last working day that meets its deadline"
        + (meets
            ? ", and a wait of " + SampleDates.WEEKS_TO_MEETING + " weeks for a meeting."
            : ".")
        + " A deadline that counts from an undated step is left out.";
  }

  private List<Link> links(String url) {
    List<Link> links = new ArrayList<>();
    links.add(Link.to("Add a panel or group", draft.returningTo(url, draft.builderUrl("bodies"))));
    links.add(
        Link.to("Add an escalation route", draft.returningTo(url, draft.builderUrl("ladders"))));
    if (!review.isOfCase()) {
      links.addAll(draft.settingLinks(path()));
      links.add(Link.to("Remove this type of review", draft.removalUrl(path())));
    }
    return links;
  }

  /**
   * View model of the pathway editor.
   *
   * @param changes the draft's latest changes, newest first
   * @param changeCount the number of all its changes
   * @param points the errors and warnings in this review type
   * @param passed the checks that found nothing
   * @param assumption what the sample dates assume
   */
  public record PathwayPage(
      EditorHeader header,
      Diagram diagram,
      List<EditorHeader.Revision> changes,
      int changeCount,
      List<Point> points,
      List<String> passed,
      List<DueDate> dates,
      String assumption,
      List<Link> links,
      String draft,
      String sandbox) {

    /** An error or warning, with the page that fixes it. */
    public record Point(String text, String href, boolean error) {}

    /**
     * A step's due date in the sample case.
     *
     * @param was the date before the draft; empty if it is unchanged
     */
    public record DueDate(String step, String date, String was) {}
  }
}
