package org.candour.web.assurance.learning;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.common.command.LearningCommand;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.CheckboxOptions;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;

/** Confirms the themes of a recommendation, with earlier learning beside it. */
record RecommendationThemesForm(LearningTarget target, LearningItem item, LearningService service) {
  static final String NAME = "themes";
  private static final Control<List<String>> THEMES = Control.checkboxes("themes");

  public record View(
      LearningTarget target, String text, CheckboxOptions themes, List<EarlierPanel> earlier) {}

  static Optional<RecommendationThemesForm> find(LearningTarget target, LearningService service) {
    return target
        .entry()
        .map(CaseLearning.Entry::item)
        .filter(LearningItem::recommendation)
        .map(item -> new RecommendationThemesForm(target, item, service));
  }

  LearningRoute route() {
    return new LearningRoute(
        FormFlow.of(this::page).controls(THEMES),
        FormData.empty().with(THEMES.name(), item.themes()),
        data ->
            new LearningCommand.ClassifyRecommendation(
                target.review().id(), item.id(), data.all(THEMES.name())),
        FlashMessage.RECORDED,
        data -> data.is("do", "search") ? Optional.of(data) : Optional.empty());
  }

  private FormPage page(FormView form) {
    Optional<EarlierLearning> earlier =
        target.earlier(service, item.text(), form.data().all(THEMES.name()));
    return new FormPage(
        "learning/themes.vm",
        target.layout(
            "Themes of recommendation "
                + target.learning().caseView().assessment().plan().numberOf(item.id())),
        new View(
            target,
            item.text(),
            CheckboxOptions.ofThemes(target.learning().themes(), item.themes()),
            earlier.map(target::panel).stream().toList()));
  }
}
