package org.candour.application.assurance.learning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.disclosure.SharedTexts;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.request.VisibleHistory;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.learning.LearningRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.ActionImpact;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.summary.ActionSummary;

/** Collects the findings and recommendations that the caller may see. It logs no access. */
record LearningItemReader(RequestContext request) {
  /** Returns those of every case, matter and imported review, newest first. */
  List<LearningItem> all() {
    AccessScope scope = scope();
    List<CaseRow> rows = casesWithFindings(scope);
    List<StoredCase> cases = request.data().cases().inBatches(rows);
    List<LearningItem> items = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      items.addAll(of(rows.get(i), cases.get(i).caseFile()));
    }
    if (scope.everyCase()) {
      new VisibleHistory(request).all().forEach(review -> items.addAll(of(review)));
    }
    items.removeIf(item -> item.text().isEmpty());
    items.sort(Comparator.comparing(LearningItem::day).reversed());
    return items;
  }

  private AccessScope scope() {
    return AccessScope.of(request.accessProfile());
  }

  private List<CaseRow> casesWithFindings(AccessScope scope) {
    return request
        .repository(LearningRepository.class)
        .casesWithFindings(request.partnership(), scope);
  }

  private List<LearningItem> of(CaseRow row, CaseFile file) {
    Assessment whole = Engine.assess(file, request.now(), request.now());
    if (whole.mistake().isPresent()
        || AccessEngine.access(file).excluded().containsKey(request.person())) {
      return List.of();
    }
    List<LearningItem> items = new ArrayList<>();
    if (AccessEngine.checkAccess(file, whole, request.person()).open()) {
      VisibleCase visible = AccessEngine.visibleTo(file, whole, whole, request.person());
      ActionPlan plan = AccessEngine.visibility(file, whole, request.person()).shareablePlan();
      items.addAll(
          of(
              row,
              visible.assessment().withPlan(plan),
              RestrictedContent.in(visible.journal()).withoutQuotations(visible.journal())));
    }
    // A reviewer is appointed to one review, and is not part of the partnership.
    if (request.caller().role() != PrimaryRole.REVIEWER) {
      for (ReviewFinding finding :
          new LearningJournal(RestrictedContent.shareable(file.journal())).findings()) {
        if (finding.filed().shared()
            && items.stream().noneMatch(item -> item.id().equals(finding.id()))
            && !new SharedTexts(request, Optional.of(row), file.journal()).withholds(finding)) {
          items.add(item(finding, true, Optional.empty(), List.of(), List.of()));
        }
      }
    }
    return items;
  }

  /** Returns those in the caller's view of one case. */
  List<LearningItem> of(CaseRow row, Assessment assessment, List<JournalEntry> visible) {
    LearningJournal journal = new LearningJournal(visible);
    ActionPlan plan = assessment.plan();
    Function<String, Optional<LearningItem.Source>> source =
        review ->
            Optional.of(
                new LearningItem.Source(
                    row.id(),
                    row.reference(),
                    review,
                    assessment.review(review).map(ReviewName::of).orElse(""),
                    false));
    List<LearningItem> items = new ArrayList<>();
    for (ReviewFinding finding : journal.findings()) {
      items.add(
          item(
              finding,
              isShared(row, assessment, visible, finding),
              source.apply(finding.review()),
              responses(plan, finding.filed().addressedBy()),
              actions(plan, finding.filed().addressedBy())));
    }
    Set<Long> sequences = visible.stream().map(JournalEntry::sequence).collect(Collectors.toSet());
    for (ActionPlan.Recommendation made : plan.latestWordings()) {
      List<String> id = List.of(made.recommendation());
      if (sequences.contains(made.sequence())) {
        items.add(
            new LearningItem(
                made.recommendation(),
                true,
                text(Optional.of(made.text())),
                journal.dayOf(
                    sequences.contains(made.firstMade()) ? made.firstMade() : made.sequence()),
                journal.themesOf(made.recommendation()),
                false,
                false,
                false,
                source.apply(made.review()),
                responses(plan, id),
                actions(plan, id)));
      }
    }
    return items;
  }

  /**
   * A case's readers see that a finding is withheld. A matter's do not, because it may match a case
   * that is closed to them.
   */
  private boolean isShared(
      CaseRow row, Assessment assessment, List<JournalEntry> visible, ReviewFinding finding) {
    return finding.filed().shared()
        && (assessment.matter().isPresent()
            || !new SharedTexts(request, Optional.of(row), visible).withholds(finding)
            // The reader may not see the confirmation.

            || !new SharedTexts(request, Optional.of(row), request.load(row).journal().entries())
                .withholds(finding));
  }

  private static LearningItem item(
      ReviewFinding finding,
      boolean shared,
      Optional<LearningItem.Source> source,
      List<String> responses,
      List<LearningItem.Action> actions) {
    LearningEvent.FindingClassified filed = finding.filed();
    return new LearningItem(
        finding.id(),
        false,
        finding.text(),
        finding.day(),
        filed.themes(),
        filed.goodPractice(),
        filed.repeated(),
        shared,
        source,
        responses,
        actions);
  }

  private static List<String> responses(ActionPlan plan, List<String> ids) {
    return plan.recommendations().stream()
        .filter(made -> ids.contains(made.recommendation()) && made.needsNoAction())
        .map(
            made ->
                (plan.response(made).orElseThrow().label() + ". " + text(made.reason())).strip())
        .toList();
  }

  private List<LearningItem.Action> actions(ActionPlan plan, List<String> ids) {
    return plan.actions().stream()
        .filter(
            action ->
                ids.contains(action.action())
                    || action.recommendation().filter(ids::contains).isPresent())
        .map(
            action ->
                new LearningItem.Action(
                    action.description().displayText(),
                    action.ownerIn(request.framework().register()),
                    action.state().displayText(),
                    action.state() == ActionStatus.State.ACCEPTED,
                    text(action.outcome().or(action::progress).flatMap(ActionStatus.Update::text)),
                    action.latestCheck().map(ActionImpact.Check::result),
                    text(action.latestCheck().map(ActionImpact.Check::evidence))))
        .toList();
  }

  /** An imported item without themes of its own has those of its review. */
  private List<LearningItem> of(PastReview review) {
    String type =
        request
            .framework()
            .pathway(review.type())
            .map(ReviewType::name)
            .orElse(Sentence.ofId(review.type()));
    Optional<LearningItem.Source> source =
        Optional.of(new LearningItem.Source(review.id(), review.reference(), "", type, true));
    return review.items().stream()
        .filter(item -> item.kind() != PastItem.Kind.ACTION && item.tracked().isEmpty())
        .map(
            item ->
                new LearningItem(
                    item.id(),
                    item.kind() == PastItem.Kind.RECOMMENDATION,
                    item.text(),
                    review.dates().learned(),
                    item.themes().isEmpty() ? review.themes() : item.themes(),
                    item.goodPractice(),
                    false,
                    false,
                    source,
                    List.of(),
                    actions(review, item)))
        .toList();
  }

  /**
   * Imported plans do not link findings, so a finding gets the actions of recommendations on its
   * themes.
   */
  private List<LearningItem.Action> actions(PastReview review, PastItem item) {
    Stream<PastItem> answered =
        item.kind() == PastItem.Kind.RECOMMENDATION
            ? Stream.of(item)
            : review.items(PastItem.Kind.RECOMMENDATION).stream()
                .filter(
                    made ->
                        !item.goodPractice()
                            && !Collections.disjoint(made.themes(), item.themes()));
    return answered
        .flatMap(made -> review.actionsFor(made.id()).stream())
        .flatMap(
            action ->
                action
                    .tracked()
                    .map(this::asItIsNow)
                    .orElseGet(() -> Stream.of(asImported(action))))
        .toList();
  }

  private Stream<LearningItem.Action> asItIsNow(PastItem.Tracked tracked) {
    return request.open(tracked.in().reference()).stream()
        .flatMap(
            opened ->
                actions(
                    AccessEngine.visibleTo(opened.caseFile(), opened.assessment(), request.person())
                        .assessment()
                        .plan(),
                    List.of(tracked.action()))
                    .stream());
  }

  private LearningItem.Action asImported(PastItem action) {
    return new LearningItem.Action(
        action.text(),
        action.progress().agency().isEmpty() ? "" : agency(action.progress().agency()),
        action.progress().status().label(),
        action.progress().status() == ActionSummary.Status.REPORTED_DONE,
        action.notes(),
        action.progress().effect(),
        "");
  }

  private String agency(String id) {
    return request.framework().register().agencyName(id);
  }

  private static String text(Optional<Value> value) {
    return value.flatMap(Value::asText).orElse("");
  }
}
