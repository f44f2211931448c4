package org.candour.application.assurance.scrutiny;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.application.reporting.comparison.FigureWords;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.text.FrameworkNames;

/** An audit's matter that the caller can open, with the rules on who sees its unsubmitted parts. */
public record ScrutinyAudit(
    RequestContext request, RequestContext.OpenedCase opened, ReviewStatus review) {

  static Optional<ScrutinyAudit> of(RequestContext request, RequestContext.OpenedCase opened) {
    return opened
        .assessment()
        .matter()
        .filter(review -> ScrutinyRules.reportStep(review.type()).isPresent())
        .map(review -> new ScrutinyAudit(request, opened, review));
  }

  /** Returns the audits that the caller can open, newest first, without any opened by mistake. */
  public static List<ScrutinyAudit> all(RequestContext request) {
    return newestFirst(request).toList();
  }

  /** Returns the same, loading each audit only when it is reached. */
  static Stream<ScrutinyAudit> newestFirst(RequestContext request) {
    return request.data().history().versions().stream()
        .flatMap(framework -> framework.matterTypes().stream())
        .filter(type -> ScrutinyRules.reportStep(type).isPresent())
        .map(ReviewType::id)
        .distinct()
        .flatMap(
            type ->
                request
                    .repository(MatterRepository.class)
                    .ofType(request.partnership(), type)
                    .stream())
        .filter(row -> !row.status().equals(JournalWriter.MISTAKE))
        .sorted(
            Comparator.comparing(CaseRow::openedAt).thenComparing(CaseRow::reference).reversed())
        .flatMap(row -> request.open(row).flatMap(opened -> of(request, opened)).stream());
  }

  String reference() {
    return opened.row().reference();
  }

  Step reportStep() {
    return ScrutinyRules.reportStep(review.type()).orElseThrow();
  }

  private Optional<JournalEntry> latest(Class<? extends ScrutinyAuditEvent> kind) {
    return opened.journal().entries().stream()
        .filter(entry -> kind.isInstance(entry.event()))
        .reduce((earlier, later) -> later);
  }

  /**
   * Returns the references in the latest sample, whoever drew it. Its report names some of them.
   */
  List<String> drawn() {
    return latest(ScrutinyAuditEvent.ScrutinySampleTaken.class)
        .map(entry -> ((ScrutinyAuditEvent.ScrutinySampleTaken) entry.event()).drawn())
        .orElse(List.of());
  }

  Optional<JournalEntry> submission() {
    return latest(ScrutinyAuditEvent.ScrutinyReportSubmitted.class);
  }

  /** Returns who must answer the report. */
  String recipient() {
    return review.type().steps().stream()
        .filter(step -> step.items().fills(StepItems.Makes.ACTIONS))
        .map(step -> step.owner().displayText())
        .findFirst()
        .orElse("the partnership");
  }

  Optional<Instant> sampledAt() {
    return latest(ScrutinyAuditEvent.ScrutinySampleTaken.class)
        .map(entry -> entry.metadata().recorded());
  }

  private Optional<PersonId> author() {
    return latest(ScrutinyAuditEvent.ScrutinySampleTaken.class)
        .map(entry -> entry.metadata().by().person());
  }

  private boolean holdsPost(PersonId person) {
    return request.authority().audits(person, review.type());
  }

  /** Returns the sample if the caller drew it and still holds the post. */
  Optional<ScrutinyAuditEvent.ScrutinySampleTaken> ownSample() {
    return latest(ScrutinyAuditEvent.ScrutinySampleTaken.class)
        .filter(
            entry ->
                entry.metadata().by().person().equals(request.person())
                    && holdsPost(request.person()))
        .map(entry -> (ScrutinyAuditEvent.ScrutinySampleTaken) entry.event());
  }

  /** Returns the joint audit that its sample belongs to. A successor's sample starts afresh. */
  Optional<ScrutinyAuditEvent.JointAuditJoined> joint() {
    return latest(ScrutinyAuditEvent.ScrutinySampleTaken.class)
        .flatMap(sample -> FigureWords.jointOf(opened.journal().entries(), sample));
  }

  private boolean isAbandoned() {
    return submission().isEmpty() && author().filter(author -> !holdsPost(author)).isPresent();
  }

  /** A sample is final, so that no one can draw until they like the result, unless it is empty. */
  boolean canSample() {
    return holdsPost(request.person())
        && submission().isEmpty()
        && !request.caller().closed()
        && (author().isEmpty()
            || isAbandoned()
            || ownSample().filter(sample -> sample.drawn().isEmpty()).isPresent());
  }

  /** Returns the case at a position in the caller's sample, counted from 1. */
  Optional<SampledCase> sampled(int position) {
    return ownSample()
        .filter(sample -> position >= 1 && position <= sample.drawn().size())
        .flatMap(
            sample ->
                SampledCase.load(
                    request,
                    reference(),
                    sample.drawn().get(position - 1),
                    sample.reviews().get(position - 1),
                    joint().isPresent()));
  }

  /** Returns the caller's sample in draw order, with an empty element for each case left out. */
  List<Optional<SampledCase>> cases() {
    return IntStream.rangeClosed(1, ownSample().map(sample -> sample.drawn().size()).orElse(0))
        .mapToObj(this::sampled)
        .toList();
  }

  /** Returns the view without the recommendations of earlier audits. */
  public ScrutinyAuditView summary() {
    return view(List.of());
  }

  ScrutinyAuditView view() {
    return view(
        request.caller().scrutinises()
            ? all(request).stream()
                .dropWhile(audit -> !audit.reference().equals(reference()))
                .skip(1)
                .filter(audit -> audit.review().type().id().equals(review.type().id()))
                .flatMap(earlier -> earlier.recommendations().stream())
                .toList()
            : List.of());
  }

  /** A report that was submitted keeps the names of that day. */
  private Map<String, String> names() {
    return submission()
        .map(entry -> request.data().namesAt(entry.metadata().recorded()))
        .orElseGet(request.data()::names);
  }

  private ScrutinyAuditView view(List<ScrutinyAuditView.Recommendation> previous) {
    return new ScrutinyAuditView(
        request.caller(),
        reference(),
        review.type(),
        review.opened().day(),
        author().map(author -> PersonNames.nameOf(names(), author, "A former user")),
        isAbandoned(),
        canSample(),
        ownSample().map(this::work),
        submission().map(entry -> entry.metadata().happened().day()),
        recipient(),
        recommendations(),
        previous,
        joint().filter(joint -> ownSample().isPresent() || readsReport()));
  }

  private ScrutinyAuditView.Work work(ScrutinyAuditEvent.ScrutinySampleTaken sample) {
    List<ScrutinyAuditView.Case> cases = new ArrayList<>();
    List<String> points = new ArrayList<>();
    for (Optional<SampledCase> sampled : cases()) {
      cases.add(
          new ScrutinyAuditView.Case(
              cases.size() + 1,
              sampled.map(found -> found.row().reference()),
              sampled
                  .map(found -> found.state(review.type()))
                  .orElse(ScrutinyAuditView.CaseState.LEFT_OUT),
              sampled
                  .filter(found -> submission().isPresent() && !found.isBlind())
                  .flatMap(SampledCase::raised)
                  .map(
                      raised ->
                          raised
                              .answerLabel()
                              .map("Answer: "::concat)
                              .orElse("Not answered yet"))));
      sampled
          .filter(found -> !found.isBlind())
          .map(found -> text(found.answers(), ScrutinyRules.POINT_ID))
          .filter(point -> !point.isEmpty())
          .ifPresent(points::add);
    }
    Optional<JournalEntry> draft =
        latest(ScrutinyAuditEvent.ScrutinyReportDrafted.class)
            .filter(entry -> entry.metadata().by().person().equals(request.person()));
    Map<String, Value> answers = draft.map(entry -> entry.event().answers()).orElse(Map.of());
    return new ScrutinyAuditView.Work(
        sample,
        cases,
        // Sorted, because the order of the draw would tell the business unit which case is meant.
        points.stream().distinct().sorted().collect(Collectors.joining("\n\n")),
        ReportText.stored(text(answers, ScrutinyAuditEvent.FINDINGS), answers),
        ReportText.stored(text(answers, ScrutinyAuditEvent.CONCLUSIONS), answers),
        IntStream.rangeClosed(1, answers.size())
            .mapToObj(number -> text(answers, ScrutinyAuditEvent.RECOMMENDATION + number))
            .filter(text -> !text.isEmpty())
            .toList(),
        draft.map(JournalEntry::sequence).orElse(0L));
  }

  /** Returns an answer's text, or an empty string if it is missing or erased. */
  public static String text(Map<String, Value> answers, String key) {
    return answers.getOrDefault(key, new Value.Nil()).open() instanceof Value.Text text
        ? text.text()
        : "";
  }

  /** Whether the caller may read the submitted report. An action's owner alone may not. */
  boolean readsReport() {
    return submission().isPresent() && request.reads(opened.row().id(), review.review());
  }

  List<ScrutinyAuditView.Recommendation> recommendations() {
    if (!readsReport()) {
      return List.of();
    }
    ActionPlan plan = opened.assessment().plan();
    LocalDate made = submission().orElseThrow().metadata().happened().day();
    return plan.recommendations().stream()
        .filter(recommendation -> recommendation.step().equals(Optional.of(reportStep().id())))
        .map(
            recommendation ->
                new ScrutinyAuditView.Recommendation(
                    reference(),
                    made,
                    recommendation.text().displayText(),
                    answer(recommendation, plan),
                    plan.actionsFor(Optional.of(recommendation.recommendation())).stream()
                        .map(this::describe)
                        .toList()))
        .toList();
  }

  private static Optional<String> answer(
      ActionPlan.Recommendation recommendation, ActionPlan plan) {
    if (recommendation.rewordedAs().isPresent()) {
      return plan.latestWording(recommendation.recommendation())
          .map(latest -> "Reworded as: " + latest.text().displayText());
    }
    return plan.unanswered().contains(recommendation)
        ? Optional.empty()
        : Optional.of(
            plan.response(recommendation).map(response -> response.label()).orElse("Action agreed")
                + recommendation.reason().map(reason -> ": " + reason.displayText()).orElse(""));
  }

  private String describe(ActionStatus action) {
    return action.description().displayText()
        + " ("
        + FrameworkNames.agency(request.framework(), action.agency())
        + ", "
        + progress(action)
        + ")";
  }

  private String progress(ActionStatus action) {
    if (action.state().isOutstanding()) {
      boolean overdue = action.isOverdue(request.today());
      return (overdue ? "overdue since " : "due ")
          + LondonTime.format(action.dates().binding())
          + (action.state().waits() ? ", awaiting sign-off" : "");
    }

    return action.state() == ActionStatus.State.GIVEN_UP ? "not completed" : "completed";
  }
}
