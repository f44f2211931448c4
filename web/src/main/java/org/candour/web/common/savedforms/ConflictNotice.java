package org.candour.web.common.savedforms;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FormBaseline;
import org.candour.web.common.form.StaleFormMerge;
import org.candour.web.common.rendering.TemplateRenderer;

/** Shows the conflicts of a merge in the words of the page, with the user's answers in its form. */
public final class ConflictNotice {
  private ConflictNotice() {}

  /**
   * Adds the notice to a page that shows the stored values. The page has their baseline, so
   * submitting it again saves the user's own answers.
   */
  public static String addTo(
      String page, String path, StaleFormMerge merge, TemplateRenderer templates) {
    Optional<EditForm> found =
        EditForm.in(page).stream().filter(form -> form.sent(path, merge.fields())).findFirst();
    if (found.isEmpty()) {
      return withNotice(
          page, List.of(), RefilledForm.ofFields("", merge.fields()).left(), templates);
    }
    EditForm form = found.get();
    RefilledForm refilled =
        RefilledForm.ofFields(page.substring(form.start(), form.end()), merge.fields());
    String unfolded =
        DraftForm.unfold(
            page.substring(0, form.start()) + refilled.page(),
            form.start(),
            Set.of(FormBaseline.FIELD));
    return withNotice(
        unfolded + page.substring(form.end()),
        form.answers(merge.conflicts()),
        refilled.left(),
        templates);
  }

  private static String withNotice(
      String page, List<AnswerLine> conflicts, List<String> texts, TemplateRenderer templates) {
    return FormInputRestorer.withNotice(
        page.replaceFirst("<title>", "<title>Error: "),
        templates.render("common/changed.vm", Map.of("conflicts", conflicts, "texts", texts)));
  }
}
