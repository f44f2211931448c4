package org.candour.web.assurance.learning;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.learning.Themes;
import org.candour.web.common.form.CheckboxGroup;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** Confirms the themes of a recommendation, with earlier learning beside it. */
record RecommendationThemesForm(
    Themes themes,
    String review,
    LearningItem item,
    BiFunction<String, List<String>, Optional<EarlierLearning>> search)
    implements LearningForm {
  static final String NAME = "themes";

  @Override
  public String heading() {
    return "Themes of recommendation " + ActionView.number(item.id());
  }

  @Override
  public List<String> notes() {
    return List.of(item.text());
  }

  @Override
  public FormData initial() {
    return LearningForm.selected("themes", item.themes());
  }

  @Override
  public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
    return List.of(
        LearningFormPage.Control.of(
            CheckboxGroup.ofThemes(themes, item.themes(), "Select all that apply", form, errors)));
  }

  @Override
  public Optional<EarlierLearning> earlier(FormData form) {
    return search.apply(item.text(), form.all("themes"));
  }

  @Override
  public Optional<FormData> nextStage(FormData form) {
    return Optional.of(form).filter(sent -> sent.is("do", "search"));
  }

  @Override
  public LearningCommand command(FormData form) {
    return new LearningCommand.ClassifyRecommendation(review, item.id(), form.all("themes"));
  }
}
