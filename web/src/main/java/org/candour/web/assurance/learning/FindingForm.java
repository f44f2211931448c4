package org.candour.web.assurance.learning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.learning.ReviewFinding;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.CheckboxOptions;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;

/**
 * Records a finding in two stages, so that earlier ones are seen before it is saved, or changes the
 * words of one and how it is filed.
 *
 * @param existing empty for a new finding
 */
record FindingForm(
    LearningTarget target, Optional<ReviewFinding> existing, LearningService service) {
  static final String NAME = "finding";

  /** The same form, opened from an audit's report. */
  static final String FROM_REPORT = "report-finding";

  private static final String COMPARED = "compared";
  private static final Control<String> TEXT =
      Control.text(LearningEvent.FINDING).required("Enter the finding");
  private static final Control<Boolean> GOOD_PRACTICE =
      Control.choice("kind", List.of("improve", "good"), "Select what kind of finding it is")
          .map("good"::equals);
  private static final Control<List<String>> THEMES = Control.checkboxes("themes");
  private static final Control<Boolean> REPEATED =
      Control.choice("repeated", List.of("no", "yes"), "Select whether it is new or repeated")
          .map("yes"::equals);
  private static final Control<List<String>> ADDRESSED_BY = Control.checkboxes("addressedBy");
  private static final Control<Boolean> SHARED = Control.checkbox("shared");

  /** The form is {@code compared} once earlier learning has been shown beside it. */
  public record View(
      LearningTarget target,
      Optional<ReviewFinding> existing,
      boolean asksText,
      boolean compared,
      CheckboxOptions themes,
      CheckboxOptions responses,
      List<EarlierPanel> earlier) {}

  static Optional<FindingForm> find(LearningTarget target, LearningService service) {
    Optional<ReviewFinding> existing = target.entry().flatMap(CaseLearning.Entry::finding);
    return target.item().isEmpty() || existing.isPresent()
        ? Optional.of(new FindingForm(target, existing, service))
        : Optional.empty();
  }

  LearningRoute route() {
    FormFlow flow =
        FormFlow.of(this::page)
            .controls(asksText() ? List.of(TEXT) : List.of())
            .controls(GOOD_PRACTICE, THEMES, REPEATED.onlyIf(this::isToBeSaved), ADDRESSED_BY)
            .controls(target.learning().canShareFindings() ? List.of(SHARED) : List.of());
    return new LearningRoute(
        flow,
        existing.map(FindingForm::stored).orElseGet(FormData::empty),
        this::command,
        FlashMessage.FINDING_RECORDED,
        this::nextStage);
  }

  /** Returns the section of an audit's report that lists such a finding. */
  static String reportSection(FormData data) {
    return data.is(GOOD_PRACTICE.name(), "good")
        ? AuditReportTemplate.GOOD_PRACTICE
        : AuditReportTemplate.FINDINGS;
  }

  private static FormData stored(ReviewFinding finding) {
    return FormData.empty()
        .with(TEXT.name(), finding.text())
        .with(THEMES.name(), finding.filed().themes())
        .with(ADDRESSED_BY.name(), finding.filed().addressedBy())
        .with(GOOD_PRACTICE.name(), finding.filed().goodPractice() ? "good" : "improve")
        .with(REPEATED.name(), finding.filed().repeated() ? "yes" : "no")
        .with(SHARED.name(), finding.filed().shared() ? "yes" : "");
  }

  /** Words that have been erased are not asked for again. */
  private boolean asksText() {
    return existing
        .map(
            finding ->
                !finding.text().isEmpty()
                    && (!finding.filed().shared() || target.learning().canShareFindings()))
        .orElse(true);
  }

  private boolean isCompared(FormData data) {
    return existing.isPresent() || data.is(COMPARED, "yes");
  }

  private boolean isToBeSaved(FormData data) {
    return isCompared(data) && !data.is("do", "search");
  }

  private FormPage page(FormView form) {
    boolean compared = isCompared(form.data());
    List<String> currentThemes =
        existing.map(finding -> finding.filed().themes()).orElse(List.of());
    return new FormPage(
        "learning/finding.vm",
        target.layout(existing.isPresent() ? "Change a finding" : "Record a finding"),
        new View(
            target,
            existing,
            asksText(),
            compared,
            CheckboxOptions.ofThemes(target.learning().themes(), currentThemes),
            responses(),
            compared ? earlier(form.data()).map(target::panel).stream().toList() : List.of()));
  }

  /**
   * Returns the review's recommendations, and the actions that belong to none or are already
   * linked.
   */
  private CheckboxOptions responses() {
    ActionPlan plan =
        target.learning().caseView().assessment().plan().ofReview(target.review().id());
    List<String> linked = existing.map(finding -> finding.filed().addressedBy()).orElse(List.of());
    List<Option> options = new ArrayList<>();
    for (ActionPlan.Recommendation made : plan.inNumberOrder()) {
      options.add(
          response(
              "Recommendation " + plan.numberOf(made.recommendation()),
              made.recommendation(),
              made.text()));
    }
    for (ActionStatus action : plan.actions()) {
      if (action.recommendation().isEmpty() || linked.contains(action.action())) {
        options.add(
            response(
                "Action " + ActionView.number(action.action()),
                action.action(),
                action.description()));
      }
    }
    return new CheckboxOptions(options);
  }

  private static Option response(String name, String id, Value text) {
    return new Option(id, name + ": " + text.displayText());
  }

  private Optional<EarlierLearning> earlier(FormData data) {
    String text = existing.map(ReviewFinding::text).orElse(data.text(TEXT.name()));
    return target.earlier(service, text, data.all(THEMES.name()));
  }

  /**
   * Earlier learning is shown before the finding is saved, and its author says if it is a repeat.
   */
  private Optional<FormData> nextStage(FormData data) {
    return isToBeSaved(data) ? Optional.empty() : Optional.of(data.with(COMPARED, "yes"));
  }

  private LearningCommand command(FormData data) {
    String review = target.review().id();
    List<String> themes = data.all(THEMES.name());
    List<String> addressedBy = data.all(ADDRESSED_BY.name());
    boolean good = GOOD_PRACTICE.get(data);
    boolean repeated = REPEATED.get(data);
    boolean shared =
        target.learning().canShareFindings()
            ? SHARED.find(data).isPresent()
            : existing.filter(finding -> finding.filed().shared()).isPresent();
    return existing.isPresent()
        ? new LearningCommand.ClassifyFinding(
            review,
            existing.get().id(),
            themes,
            good,
            repeated,
            shared,
            addressedBy,
            asksText() ? Optional.of(TEXT.get(data)) : Optional.empty())
        : new LearningCommand.RecordFinding(
            review, TEXT.get(data), themes, good, repeated, shared, addressedBy);
  }
}
