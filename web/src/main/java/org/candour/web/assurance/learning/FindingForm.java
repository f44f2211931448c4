package org.candour.web.assurance.learning;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.LearningEvent;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.learning.ReviewFinding;
import org.candour.web.cases.CommandForm;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.CheckboxGroup;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * Records a finding in two stages, so that earlier ones are seen before it is saved, or changes how
 * one is filed.
 *
 * @param existing empty for a new finding
 * @param search finds what came before a text with some themes
 */
record FindingForm(
    CaseLearning learning,
    CaseLearning.OfReview review,
    Optional<ReviewFinding> existing,
    BiFunction<String, List<String>, Optional<EarlierLearning>> search)
    implements LearningForm {
  static final String NAME = "finding";

  private static final String COMPARED = "compared";
  private static final String ADDRESSED_BY = "addressedBy";
  private static final Field TEXT =
      CommandForm.field(
          LearningEvent.FINDING,
          "What was found?",
          "One or two sentences. Do not name or describe anyone.",
          FieldKind.NARRATIVE);
  private static final Field KIND =
      CommandForm.choice(
          "kind",
          "What kind of finding is it?",
          List.of(
              new Option("improve", "Something to improve"), new Option("good", "Good practice")));
  private static final Field REPEATED =
      CommandForm.choice(
          "repeated",
          "Is it new or repeated?",
          List.of(
              new Option("no", "New, as far as we know"),
              new Option("yes", "Repeated from an earlier review")));

  @Override
  public String heading() {
    return existing.isPresent() ? "Change a finding" : "Record a finding";
  }

  @Override
  public List<String> notes() {
    return existing.map(ReviewFinding::text).stream().toList();
  }

  @Override
  public FormData initial() {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    existing
        .map(ReviewFinding::filed)
        .ifPresent(
            filed -> {
              fields.put("themes", filed.themes());
              fields.put(ADDRESSED_BY, filed.addressedBy());
              fields.putSingle(KIND.id(), filed.goodPractice() ? "good" : "improve");
              fields.putSingle(REPEATED.id(), filed.repeated() ? "yes" : "no");
              fields.putSingle("shared", filed.shared() ? "yes" : "no");
            });
    return new FormData(fields);
  }

  private boolean isCompared(FormData form) {
    return existing.isPresent() || form.is(COMPARED, "yes");
  }

  @Override
  public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
    List<LearningFormPage.Control> controls = new ArrayList<>();
    if (existing.isEmpty()) {
      controls.add(LearningFormPage.Control.of(TEXT, form, errors));
    }
    controls.add(LearningFormPage.Control.of(KIND, form, errors));
    controls.add(
        LearningFormPage.Control.of(
            CheckboxGroup.ofThemes(
                learning.themes(),
                existing.map(finding -> finding.filed().themes()).orElse(List.of()),
                "Select all that apply",
                form,
                errors)));
    if (isCompared(form)) {
      controls.add(LearningFormPage.Control.of(REPEATED, form, errors));
      if (!responses().isEmpty()) {
        controls.add(
            LearningFormPage.Control.of(
                CheckboxGroup.of(
                    ADDRESSED_BY,
                    "What responds to it? (optional)",
                    "",
                    responses(),
                    form,
                    errors)));
      }
      if (learning.caseView().caller().inBusinessUnit()) {
        controls.add(
            LearningFormPage.Control.of(
                CheckboxGroup.of(
                    "shared",
                    "Sharing (optional)",
                    "Everyone with a role in the partnership will see its text, themes and date, but not where it came from.",
                    List.of(new Option("yes", "Share this finding with the whole partnership now")),
                    form,
                    errors)));
      }
    }
    return controls;
  }

  /** Returns the review's recommendations, and the actions that belong to none. */
  private List<Option> responses() {
    ActionPlan plan = learning.caseView().assessment().plan().ofReview(review.id());
    return Stream.concat(
            plan.recommendations().stream()
                .map(
                    made ->
                        new Option(
                            made.recommendation(),
                            "Recommendation "
                                + ActionView.number(made.recommendation())
                                + ": "
                                + made.text().displayText())),
            plan.actions().stream()
                .filter(
                    action ->
                        action.recommendation().isEmpty()
                            || existing
                                .filter(
                                    finding ->
                                        finding.filed().addressedBy().contains(action.action()))
                                .isPresent())
                .map(
                    action ->
                        new Option(
                            action.action(),
                            "Action "
                                + ActionView.number(action.action())
                                + ": "
                                + action.description().displayText())))
        .toList();
  }

  @Override
  public List<FieldError> validate(FormData form) {
    List<FieldError> errors = new ArrayList<>();
    if (existing.isEmpty() && form.text(TEXT.id()).isEmpty()) {
      errors.add(FieldError.input(TEXT.id(), "Enter the finding"));
    }
    if (!form.is(KIND.id(), "good") && !form.is(KIND.id(), "improve")) {
      errors.add(FieldError.input(KIND.id(), "Select what kind of finding it is"));
    }
    if (isCompared(form)
        && !form.is("do", "search")
        && !form.is(REPEATED.id(), "yes")
        && !form.is(REPEATED.id(), "no")) {
      errors.add(FieldError.input(REPEATED.id(), "Select whether it is new or repeated"));
    }
    return errors;
  }

  @Override
  public Optional<EarlierLearning> earlier(FormData form) {
    return isCompared(form)
        ? search.apply(
            existing.map(ReviewFinding::text).orElse(form.text(TEXT.id())), form.all("themes"))
        : Optional.empty();
  }

  /** If an earlier finding has the same theme, "repeated" is offered for the user to confirm. */
  @Override
  public Optional<FormData> nextStage(FormData form) {
    if (isCompared(form) && !form.is("do", "search")) {
      return Optional.empty();
    }
    FormData next = new FormData(new MultivaluedHashMap<>(form.fields()));
    next.fields().putSingle(COMPARED, "yes");
    if (form.text(REPEATED.id()).isEmpty()
        && earlier(next).filter(EarlierLearning::suggestsRepeat).isPresent()) {
      next.fields().putSingle(REPEATED.id(), "yes");
    }
    return Optional.of(next);
  }

  @Override
  public String button(FormData form) {
    return isCompared(form) ? "Save the finding" : "Continue";
  }

  @Override
  public LearningCommand command(FormData form) {
    boolean good = form.is(KIND.id(), "good");
    boolean repeated = form.is(REPEATED.id(), "yes");
    boolean shared =
        learning.caseView().caller().inBusinessUnit()
            ? form.is("shared", "yes")
            : existing.filter(finding -> finding.filed().shared()).isPresent();
    return existing.isPresent()
        ? new LearningCommand.ClassifyFinding(
            review.id(),
            existing.get().id(),
            form.all("themes"),
            good,
            repeated,
            shared,
            form.all(ADDRESSED_BY))
        : new LearningCommand.RecordFinding(
            review.id(),
            form.text(TEXT.id()),
            form.all("themes"),
            good,
            repeated,
            shared,
            form.all(ADDRESSED_BY),
            false);
  }

  @Override
  public FlashMessage done() {
    return FlashMessage.FINDING_RECORDED;
  }
}
